import { AsyncResource } from 'node:async_hooks';
import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { createEvent, EmitsEvent, OutboxService } from 'nestjs-transactional-outbox';
import { Column, DataSource, Entity, PrimaryGeneratedColumn, QueryFailedError, Repository } from 'typeorm';
import { User, UserSignedUp } from './listeners.js';

// The methods that docs/guides/transaction-rules.md quotes.

@Entity('audit')
export class AuditEntry {
  @PrimaryGeneratedColumn() id: number;
  @Column('text') email: string;
}

@Injectable()
export class Accounts {
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    @InjectRepository(User) private readonly users: Repository<User>,
    @InjectRepository(AuditEntry) private readonly audit: Repository<AuditEntry>,
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  @EmitsEvent(UserSignedUp, (user: User) => ({ userId: user.id }))
  signUp(email: string): Promise<User> {
    return this.users.save({ email });
  }

  async signUpWithRunner(email: string): Promise<void> {
    const queryRunner = this.dataSource.createQueryRunner();
    await queryRunner.startTransaction();
    try {
      const user = await queryRunner.manager.save(User, { email });
      await this.outbox.emit(queryRunner.manager, createEvent(UserSignedUp, { userId: user.id }));
      await queryRunner.commitTransaction();
    } catch (error) {
      await queryRunner.rollbackTransaction();
      throw error;
    } finally {
      await queryRunner.release();
    }
  }

  async importAll(emails: string[]): Promise<void> {
    await this.outbox.transaction(async () => {
      for (const email of emails) await this.signUp(email);
    });
  }

  async importNew(emails: string[]): Promise<void> {
    await this.outbox.transaction(async () => {
      for (const email of emails) {
        try {
          await this.outbox.transaction(() => this.signUp(email));
        } catch (error) {
          const isDuplicate = error instanceof QueryFailedError && error.driverError.code === '23505';
          if (!isDuplicate) throw error;
        }
      }
    });
  }

  async signUpLimited(email: string): Promise<void> {
    await this.outbox.transaction(async () => {
      const user = await this.limit(AsyncResource.bind(() => this.users.save({ email })));
      await this.outbox.emit(createEvent(UserSignedUp, { userId: user.id }));
    });
  }

  async signUpAudited(email: string): Promise<void> {
    try {
      await this.outbox.transaction(() => this.signUp(email));
    } catch (error) {
      await this.audit.insert({ email });
      throw error;
    }
  }

  private limit<T>(job: () => Promise<T>): Promise<T> {
    const result = this.queue.then(job);
    this.queue = result.catch(() => undefined); // the job's caller gets its error
    return result;
  }
}

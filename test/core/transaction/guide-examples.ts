import { createHash, randomUUID } from 'node:crypto';
import { Inject, Injectable, UnauthorizedException } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { Transactional as ClsTransactional, TransactionHost } from '@nestjs-cls/transactional';
import type { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import {
  AggregateId,
  afterCommit,
  createEvent,
  EmitsEvent,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
} from 'nestjs-transactional-outbox';
import {
  Column,
  DataSource,
  Entity,
  type EntityManager,
  PrimaryColumn,
  PrimaryGeneratedColumn,
  Repository,
} from 'typeorm';
import { Transactional } from 'typeorm-transactional';

// The methods that docs/guides/existing-applications.md and emitting.md quote or describe.

@Entity('users')
export class User {
  @PrimaryGeneratedColumn('uuid') id: string;
  @Column('text', { unique: true }) email: string;
  @Column('text', { default: '' }) passwordHash: string;
  @Column('int', { default: 0 }) failures: number;
  @Column('boolean', { default: false }) verified: boolean;
}

@Entity('reset_tokens')
export class ResetToken {
  @PrimaryColumn('text') hash: string;
  @Column('uuid') userId: string;
}

@OutboxEvent('user.registered', { aggregate: 'user' })
export class UserRegistered {
  @AggregateId() userId: string;
}

@OutboxEvent('user.changed', { aggregate: 'user' })
export class UserChanged {
  @AggregateId() userId: string;
}

@OutboxEvent('user.welcomed', { aggregate: 'user' })
export class UserWelcomed {
  @AggregateId() userId: string;
}

@OutboxEvent('user.reset-requested', { aggregate: 'user', ordered: false })
export class ResetRequested {
  @AggregateId() userId: string;
}

export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

/** What the examples use besides the database. The tests replace its members. */
export class Services {
  hash = async (password: string): Promise<string> => sha256(password);
  cache = { delete: async (_key: string): Promise<unknown> => undefined };
  locks = { run: <T>(_key: string, work: () => Promise<T>): Promise<T> => work() };
  mailer = {
    sendResetLink: async (_email: string, _token: string): Promise<unknown> => undefined,
    /** Returns its error, as some clients do. */
    sendWelcome: async (userId: string): Promise<{ error?: object }> => {
      const { ok, status } = await fetch(this.mailUrl, { method: 'POST', body: userId });
      return ok ? {} : { error: { statusCode: status } };
    },
  };
  mailUrl = '';
}

/** A framework's wrapper, which hides its query runner in a context object. */
class FrameworkDatabase {
  constructor(private readonly dataSource: DataSource) {}

  async withTransaction<T>(work: (context: { manager: EntityManager }) => Promise<T>): Promise<T> {
    const runner = this.dataSource.createQueryRunner();
    await runner.startTransaction();
    try {
      const result = await work({ manager: runner.manager });
      await runner.commitTransaction();
      return result;
    } finally {
      if (runner.isTransactionActive) await runner.rollbackTransaction();
      await runner.release();
    }
  }

  getRepository(context: { manager: EntityManager }, entity: typeof User): Repository<User> {
    return context.manager.getRepository(entity);
  }
}

@Injectable()
class Base {
  protected readonly database: FrameworkDatabase;

  constructor(
    @InjectRepository(User) protected readonly users: Repository<User>,
    @InjectRepository(ResetToken) protected readonly tokens: Repository<ResetToken>,
    protected readonly dataSource: DataSource,
    protected readonly outbox: OutboxService,
    @Inject(TransactionHost) protected readonly txHost: TransactionHost<TransactionalAdapterTypeOrm>,
    private readonly services: Services,
  ) {
    this.database = new FrameworkDatabase(dataSource);
  }

  protected get cache() {
    return this.services.cache;
  }

  protected get locks() {
    return this.services.locks;
  }

  protected get mailer() {
    return this.services.mailer;
  }

  protected hash(password: string): Promise<string> {
    return this.services.hash(password);
  }
}

export class WithoutTransaction extends Base {
  async register(email: string, password: string): Promise<User> {
    const passwordHash = await this.hash(password);
    const user = await this.outbox.transaction(async () => {
      const saved = await this.users.save({ email, passwordHash });
      await this.outbox.emit(createEvent(UserRegistered, { userId: saved.id }));
      return saved;
    });
    await this.cache.delete('users');
    return user;
  }
}

export class WithDataSourceTransaction extends Base {
  async register(email: string): Promise<void> {
    await this.dataSource.transaction(async (manager) => {
      const user = await manager.save(User, { email });
      await this.outbox.emit(manager, createEvent(UserRegistered, { userId: user.id }));
    });
  }
}

export class WithQueryRunner extends Base {
  async register(email: string): Promise<void> {
    const queryRunner = this.dataSource.createQueryRunner();
    await queryRunner.startTransaction();
    try {
      const user = await queryRunner.manager.save(User, { email });
      await this.outbox.emit(queryRunner.manager, createEvent(UserRegistered, { userId: user.id }));
      await queryRunner.commitTransaction();
    } catch (error) {
      await queryRunner.rollbackTransaction();
      throw error;
    } finally {
      await queryRunner.release();
    }
  }
}

export class WithFramework extends Base {
  async register(email: string): Promise<void> {
    await this.database.withTransaction(async (context) => {
      const users = this.database.getRepository(context, User);
      const user = await users.save({ email });
      await this.outbox.emit(users.manager, createEvent(UserRegistered, { userId: user.id }));
    });
  }
}

export class WithTypeormTransactional extends Base {
  @Transactional()
  async register(email: string): Promise<void> {
    const user = await this.users.save({ email });
    await this.outbox.emit(this.users.manager, createEvent(UserRegistered, { userId: user.id }));
  }
}

export class WithNestjsCls extends Base {
  @ClsTransactional()
  async register(email: string): Promise<void> {
    const user = await this.txHost.tx.save(User, { email });
    await this.outbox.emit(this.txHost.tx, createEvent(UserRegistered, { userId: user.id }));
  }
}

export class Accounts extends Base {
  @EmitsEvent(UserChanged, (userId?: string) => (userId ? { userId } : undefined))
  async verify(id: string): Promise<string | undefined> {
    const { affected } = await this.users.update({ id, verified: false }, { verified: true });
    return affected ? id : undefined;
  }

  async rejectLogin(userId: string): Promise<never> {
    await this.outbox.transaction(async () => {
      await this.users.increment({ id: userId }, 'failures', 1);
      await this.outbox.emit(createEvent(UserChanged, { userId }));
    });
    throw new UnauthorizedException();
  }

  async registerFirstUser(email: string): Promise<void> {
    await this.locks.run('first-user', () =>
      this.outbox.transaction(async () => {
        if (await this.users.exists()) return;
        const user = await this.users.save({ email });
        await this.outbox.emit(createEvent(UserRegistered, { userId: user.id }));
      }),
    );
  }

  async changeEmail(userId: string, email: string): Promise<void> {
    await this.users.manager.transaction(async (manager) => {
      await manager.update(User, userId, { email });
      await afterCommit(() => this.cache.delete(`user:${userId}`));
    });
  }

  @OnOutboxEvent('welcome-mail', UserWelcomed, { transaction: false, timeoutMs: 60_000, ordered: false })
  async sendWelcome({ userId }: UserWelcomed): Promise<void> {
    const { error } = await this.mailer.sendWelcome(userId);
    if (error) throw new Error('The mail was not sent.', { cause: error });
  }

  @OnOutboxEvent('reset-mail', ResetRequested, { transaction: false, timeoutMs: 60_000, ordered: false })
  async sendResetLink({ userId }: ResetRequested): Promise<void> {
    const user = await this.users.findOneBy({ id: userId });
    if (!user) return;
    const token = randomUUID();
    await this.tokens.insert({ userId, hash: sha256(token) });
    await this.mailer.sendResetLink(user.email, token);
  }
}

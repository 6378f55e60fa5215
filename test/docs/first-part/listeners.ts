import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import {
  AggregateId,
  DestinationUnavailableError,
  InboxAttempt,
  type ListenerAttempt,
  NonRetryableError,
  OnOutboxEvent,
  OutboxEvent,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { Column, Entity, PrimaryGeneratedColumn, Repository } from 'typeorm';

// The listeners that docs/guides/listeners.md and docs/guides/failures.md quote.

@Entity('users')
export class User {
  @PrimaryGeneratedColumn('uuid') id: string;
  @Column('text', { unique: true }) email: string;
  @Column('int', { default: 0 }) credits: number;
  @Column('text', { nullable: true }) customerId: string | null;
}

@OutboxEvent('user.signed-up', { aggregate: 'user' })
export class UserSignedUp {
  @AggregateId() userId: string;
}

export abstract class Billing {
  abstract createCustomer(userId: string, options: { idempotencyKey: string; signal: AbortSignal }): Promise<void>;
}

@Injectable()
export class Credits {
  constructor(@InjectRepository(User) private readonly users: Repository<User>) {}

  @OnOutboxEvent('credits', UserSignedUp, { timeoutMs: 30_000 })
  async grant({ userId }: UserSignedUp): Promise<void> {
    await this.users.increment({ id: userId }, 'credits', 10);
  }
}

@Injectable()
export class Customers {
  constructor(private readonly billing: Billing) {}

  @OnOutboxEvent('billing', UserSignedUp, { transaction: false, timeoutMs: 60_000, ordered: true })
  async create({ userId }: UserSignedUp, @InboxAttempt() { idempotencyKey, signal }: ListenerAttempt): Promise<void> {
    await this.billing.createCustomer(userId, { idempotencyKey, signal });
  }
}

@Injectable()
export class Newsletter {
  url = '';

  constructor(@InjectRepository(User) private readonly users: Repository<User>) {}

  @OnOutboxEvent('newsletter', UserSignedUp, { transaction: false, timeoutMs: 60_000, ordered: false })
  async subscribe({ userId }: UserSignedUp, @InboxAttempt() { signal }: ListenerAttempt): Promise<void> {
    const user = await this.users.findOneBy({ id: userId });
    if (!user) throw new NonRetryableError('The user does not exist.');
    if (!user.customerId) throw new RetryLaterError('Billing has not created the customer yet.', 60_000);
    try {
      const response = await fetch(this.url, { method: 'POST', body: user.email, signal });
      if (!response.ok) throw new Error(await response.text());
    } catch (error) {
      const { cause } = error as { cause?: { code?: string } };
      if (cause?.code !== 'ECONNREFUSED') throw error;
      throw new DestinationUnavailableError('The newsletter service is down.', { cause });
    }
  }
}

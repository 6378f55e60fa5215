import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, Module, type OnModuleDestroy } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  createEvent,
  InboxModule,
  inboxMigrations,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outboxMigrations,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';

// An application that runs on the last release and on the current library. It keeps changing accounts until SIGUSR2, and
// books each change in a listener that sometimes fails. VERSION is only a label for its rows.

const { DATABASE, MIGRATE, VERSION } = process.env;
const WRITERS = 4;
const PAUSE_MS = 40;
const FAIL_EVERY = 20;

@OutboxEvent('account.numbered', { aggregate: 'account', ordered: true })
class NumberedChange {
  @AggregateId() accountId: string;
  changeId: number;
}

@OutboxEvent('account.changed', { aggregate: 'account' })
class DefaultChange {
  @AggregateId() accountId: string;
  changeId: number;
}

@Injectable()
class Accounts implements OnModuleDestroy {
  private isStopped = false;
  private traffic: Promise<unknown> | undefined;

  constructor(
    private readonly dataSource: DataSource,
    private readonly outbox: OutboxService,
  ) {}

  start(): void {
    this.traffic = Promise.all(Array.from({ length: WRITERS }, () => this.keepChanging()));
  }

  async onModuleDestroy(): Promise<void> {
    this.isStopped = true;
    await this.traffic;
  }

  /** A transaction that fails ends the process. */
  private async keepChanging(): Promise<void> {
    while (!this.isStopped) {
      await this.outbox.transaction(() => this.change());
      await wait(PAUSE_MS);
    }
  }

  /** Locks the account after the emit, so that the order of the emits is not that of the account's revisions. */
  private async change(): Promise<void> {
    const [{ id: changeId, account_id: accountId, is_numbered: isNumbered }] = await this.dataSource.query(
      `insert into change (account_id, is_numbered, emitted_by)
      select id, is_numbered, $1 from account order by random() limit 1 returning *`,
      [VERSION],
    );
    await this.outbox.emit(createEvent(isNumbered ? NumberedChange : DefaultChange, { accountId, changeId }));
    await wait(changeId % 10);
    await this.dataSource.query(
      `with locked as (update account set revision = revision + 1 where id = $1 returning revision)
      update change set revision = (select revision from locked) where id = $2`,
      [accountId, changeId],
    );
  }
}

@Injectable()
class Ledger {
  private calls = 0;

  constructor(private readonly dataSource: DataSource) {}

  @OnOutboxEvent('ledger', NumberedChange)
  bookNumbered({ changeId }: NumberedChange): Promise<void> {
    return this.book(changeId);
  }

  @OnOutboxEvent('ledger', DefaultChange)
  bookDefault({ changeId }: DefaultChange): Promise<void> {
    return this.book(changeId);
  }

  private async book(changeId: number): Promise<void> {
    await this.dataSource.query('insert into booking (change_id, booked_by) values ($1, $2)', [changeId, VERSION]);
    this.calls += 1;
    if (this.calls % FAIL_EVERY === 0) throw new Error('the ledger is busy');
  }
}

@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: DATABASE,
      migrations: [...outboxMigrations(), ...inboxMigrations(), ...webhookMigrations()],
      migrationsRun: MIGRATE === 'true',
      retryAttempts: 0,
    }),
    InboxModule.forRoot({}),
    OutboxModule.forRoot({ listeners: { transport: new InProcessTransport(), maxAttempts: 1000, backoff: () => 50 } }),
  ],
  providers: [Accounts, Ledger],
})
class AccountsModule {}

const app = await NestFactory.createApplicationContext(AccountsModule, { logger: ['error'] });
app.enableShutdownHooks(['SIGTERM']);
const accounts = app.get(Accounts);
accounts.start();
process.once('SIGUSR2', () => accounts.onModuleDestroy().then(() => process.stdout.write('stopped changing\n')));
process.stdout.write('ready\n');

import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  AggregateId,
  createEvent,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';

// Delivers an event without rules. Then loads class-validator, and emits an event that breaks an inherited rule.

@OutboxEvent('user.joined', { aggregate: 'user' })
class UserJoined {
  @AggregateId() name: string;
}

@Injectable()
class Greeter {
  readonly greeted: string[] = [];

  @OnOutboxEvent('greeter', UserJoined)
  async greet({ name }: UserJoined): Promise<void> {
    this.greeted.push(name);
  }
}

// A bundler cannot see how TypeORM loads its driver.
const dataSource = new DataSource({ type: 'postgres', url: process.env.DATABASE, driver: require('pg') });

@Module({
  imports: [
    {
      module: class Database {},
      global: true,
      providers: [{ provide: DataSource, useFactory: () => dataSource.initialize() }],
      exports: [DataSource],
    },
    OutboxModule.forRoot({
      listeners: true,
      routes: [{ events: ['user.invited'], to: [] }],
      migrate: 'auto',
      dispatcher: { schedule: false },
    }),
  ],
  providers: [Greeter],
})
class Application {}

function invalidEvent(): object {
  const { IsEmail }: typeof import('class-validator') = require('class-validator');
  class Addressed {
    @IsEmail() email: string;
  }
  @OutboxEvent('user.invited', { aggregate: 'user' })
  class UserInvited extends Addressed {
    @AggregateId() name: string;
  }
  return createEvent(UserInvited, { name: 'bob', email: 'nowhere' });
}

async function main(): Promise<void> {
  const app = await NestFactory.createApplicationContext(Application, { logger: ['error', 'warn'] });
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(createEvent(UserJoined, { name: 'ada' })));
  await app.get(OutboxDispatcher).drain();
  const wasLoaded = Object.keys(require.cache).some((path) => path.endsWith('class-validator/cjs/index.js'));
  const stack = await outbox.transaction(() => outbox.emit(invalidEvent())).catch((error: Error) => error.stack);
  await app.close();
  await dataSource.destroy();
  process.stdout.write(`${JSON.stringify({ greeted: app.get(Greeter).greeted, wasLoaded, stack })}\n`);
}

void main();

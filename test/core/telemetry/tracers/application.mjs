import 'reflect-metadata';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { createEvent, OnOutboxEvent, OutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';

/**
 * Emits an event for each name inside `inRequest`, and delivers it to `listener` before the next one.
 *
 * @returns the texts of the statements that are then prepared on the application's connection.
 */
export async function runApplication({ names, inRequest, listener, outboxOptions = {} }) {
  class SignedUp {}
  OutboxEvent('user.signed-up', { aggregate: 'user', aggregateId: 'name' })(SignedUp);
  class Welcome {
    async onSignedUp({ name }) {
      await listener(name);
    }
  }
  const descriptor = Object.getOwnPropertyDescriptor(Welcome.prototype, 'onSignedUp');
  OnOutboxEvent('welcome', SignedUp)(Welcome.prototype, 'onSignedUp', descriptor);
  Object.defineProperty(Welcome.prototype, 'onSignedUp', descriptor);

  const listeners = { maxAttempts: 2, backoff: () => 1 };
  const imports = [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE, poolSize: 1 }),
    OutboxModule.forRoot({ ...outboxOptions, listeners, dispatcher: { schedule: false } }),
  ];
  const app = await NestFactory.createApplicationContext(
    { module: class App {}, imports, providers: [Welcome] },
    { logger: false, abortOnError: false },
  );
  const outbox = app.get(OutboxService);
  for (const name of names) {
    await inRequest(name, () => outbox.transaction(() => outbox.emit(createEvent(SignedUp, { name }))));
    await drain(app);
  }
  const prepared = await app.get(DataSource).query('select statement from pg_prepared_statements');
  await app.close();
  return prepared.map(({ statement }) => statement);
}

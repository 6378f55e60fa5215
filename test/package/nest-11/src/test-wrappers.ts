import 'reflect-metadata';
import { NestFactory } from '@nestjs/core';
import { AggregateId, OutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { testTransaction } from 'pg-transactional-tests';
import { DataSource } from 'typeorm';
import typeormTests from 'typeorm-transactional-tests';

// Runs one test inside the transaction of a package that rolls tests back. Prints its error, and the rows that it saw, as JSON.

@OutboxEvent('note.taken', { aggregate: 'note' })
class NoteTaken {
  @AggregateId()
  id = 'note';
}

const scenario = String(process.env.SCENARIO);
if (scenario.startsWith('pg-')) testTransaction.patch();
const dataSource = await new DataSource({ type: 'postgres', url: process.env.DATABASE_URL }).initialize();
const write = (): Promise<unknown> => dataSource.query("insert into notes values ('written')");

async function start(): Promise<() => Promise<unknown>> {
  const provider = { provide: DataSource, useValue: dataSource };
  const imports = [
    { module: class Database {}, global: true, providers: [provider], exports: [provider] },
    OutboxModule.forRoot({
      destinations: { memory: { transport: new MemoryTransport() } },
      routes: [{ events: [NoteTaken], to: ['memory'] }],
      dispatcher: { schedule: false },
    }),
  ];
  const options = { abortOnError: false, logger: false } as const;
  const app = await NestFactory.createApplicationContext({ module: class Application {}, imports }, options);
  const outbox = app.get(OutboxService);
  return () => outbox.transaction(() => outbox.emit(new NoteTaken()));
}

/** Writes before and after `step`. */
async function runTest(step: () => Promise<unknown>): Promise<object> {
  await write();
  const error = await step().then(() => undefined, String);
  await write();
  return { error, rows: (await dataSource.query('select 1 from notes')).length };
}

const SCENARIOS: Record<string, () => Promise<object>> = {
  async 'pg-transactional-tests, the startup'() {
    testTransaction.start();
    return runTest(start).finally(() => testTransaction.rollback());
  },
  async 'pg-transactional-tests, a call'() {
    const call = await start();
    testTransaction.start();
    return runTest(call).finally(() => testTransaction.rollback());
  },
  async 'pg-transactional-tests, a call of a parallel test'() {
    const call = await start();
    testTransaction.parallel(() => undefined); // the first one shares the connection of the pool
    return testTransaction.parallel(() => {
      testTransaction.start();
      return runTest(call).finally(() => testTransaction.rollback());
    });
  },
  async 'typeorm-transactional-tests, a call'() {
    const call = await start();
    const context = new typeormTests.TransactionalTestContext(dataSource);
    await context.start();
    return runTest(call).finally(() => context.finish());
  },
};

const report = await SCENARIOS[scenario]?.();
process.stdout.write(`${JSON.stringify(report)}\n`, () => process.exit(0));

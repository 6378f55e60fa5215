import 'reflect-metadata';
import { AsyncLocalStorage } from 'node:async_hooks';
import type { DynamicModule } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { DataSource, type EntityManager, EntitySchema } from 'typeorm';
import type { FindReport, FindRequest } from './unrelated-find-protocol.js';

// An application that runs one transaction, and then reads on request. The arguments are the database URL and an Addition.
const [url = '', addition] = process.argv.slice(2);

const Product = new EntitySchema<{ id: number; name: string; priceCents: number }>({
  name: 'Product',
  tableName: 'bench_product',
  columns: { id: { type: 'int', primary: true }, name: { type: 'text' }, priceCents: { type: 'int' } },
});

// The other sides must not even load the library.
const library = addition === 'library' ? await import('nestjs-transactional-outbox') : undefined;
const imports: DynamicModule[] = [TypeOrmModule.forRoot({ type: 'postgres', url, entities: [Product] })];
if (library !== undefined) {
  const dispatcher = { schedule: false, wakeUp: false } as const;
  imports.push(library.OutboxModule.forRoot({ destinations: {}, routes: [], migrate: 'auto', dispatcher }));
}
const app = await NestFactory.createApplicationContext({ module: class ShopModule {}, imports }, { logger: ['error'] });
const dataSource = app.get(DataSource);
const products = dataSource.getRepository(Product);
const storage = new AsyncLocalStorage<object>();

await runFirstTransaction();
process.on('message', (request: FindRequest) => void runFinds(request));
process.on('disconnect', () => process.exit());
report();

async function runFirstTransaction(): Promise<void> {
  if (library !== undefined) {
    const isJoined = await app
      .get(library.OutboxService)
      .transaction(async (manager) => (await transactionIdOf(manager)) === (await transactionIdOf(products.manager)));
    if (!isJoined) throw new Error('the repository did not join the call, so the hooks are not installed');
  } else if (addition === 'async-local-storage') await storage.run({}, () => dataSource.transaction(transactionIdOf));
  else await dataSource.transaction(transactionIdOf);
}

async function transactionIdOf(manager: EntityManager): Promise<string> {
  const [{ id }] = await manager.query('select txid_current() as id');
  return id;
}

async function runFinds({ finds }: FindRequest): Promise<void> {
  for (let done = 0; done < finds; done += 1) {
    const found = await products.find({ where: { id: 1 } });
    if (found.length !== 1) throw new Error(`find() returned ${found.length} rows instead of one`);
  }
  report();
}

function report(): void {
  const { user, system } = process.cpuUsage();
  process.send?.({ cpuMicroseconds: user + system } satisfies FindReport);
}

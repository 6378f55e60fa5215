import { randomUUID } from 'node:crypto';
import { Test } from '@nestjs/testing';
import { DeadLetterService, InboxModule, InboxService, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { emittedEvents } from 'nestjs-transactional-outbox/testing';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../support/database.js';
import { startLogicalServer } from '../support/logical-server.js';
import { OrderStep, step } from '../support/outbox-app.js';

/** bool, bytea, int8, int2, int4, json, float8, text[], timestamptz, numeric, uuid, jsonb */
const OIDS: number[] = [16, 17, 20, 21, 23, 114, 701, 1009, 1184, 1700, 2950, 3802];
const custom = (text: string) => ({ text });
const PATIENCE = { timeout: 15_000 };

it.each([
  ['pool', 'poll'],
  ['process', 'poll'],
  ['process', 'wal'],
] as const)('type parsers of the %s affect only application queries (relay: %s)', async (scope, relay) => {
  const server = relay === 'wal' ? await startLogicalServer() : undefined;
  onTestFinished(() => server?.stop());
  const database = await (server?.createDatabase() ?? createMigratedDatabase());
  onTestFinished(() => database.drop());
  for (const oid of scope === 'process' ? OIDS : []) {
    const original = pg.types.getTypeParser(oid);
    pg.types.setTypeParser(oid, custom);
    onTestFinished(() => pg.types.setTypeParser(oid, original));
  }
  const types = { getTypeParser: (oid: number) => (OIDS.includes(oid) ? custom : String) };
  const source = await new DataSource({
    type: 'postgres',
    url: database.url,
    extra: scope === 'pool' ? { types } : {},
  }).initialize();
  onTestFinished(() => source.destroy());
  const transport = new MemoryTransport();
  const app = await Test.createTestingModule({
    imports: [
      {
        module: class Database {},
        global: true,
        providers: [{ provide: DataSource, useValue: source }],
        exports: [DataSource],
      },
      OutboxModule.forRoot({
        destinations: { shipping: { transport } },
        routes: [{ events: [OrderStep], to: ['shipping'] }],
        migrate: 'auto',
        relay,
      }),
      InboxModule.forRoot({ migrate: 'auto' }),
    ],
  }).compile();
  await app.init();
  onTestFinished(() => app.close());

  const outbox = app.get(OutboxService);
  const emitted = step(randomUUID(), 1);
  const [id = ''] = await outbox.transaction(() => outbox.emit([emitted]));
  await expect
    .poll(() => transport.accepted, PATIENCE)
    .toMatchObject([{ envelope: { id, sequence: 1n, payload: { ...emitted } } }]);
  expect(await emittedEvents(source)).toMatchObject([
    { version: 1, destinations: ['shipping'], createdAt: transport.accepted[0]?.envelope.createdAt },
  ]);
  expect(await app.get(DeadLetterService).count({})).toBe(0);

  const message = { consumer: 'shipping', event: { id, type: 'order.step', payload: {} }, keepResult: true };
  const receive = () => app.get(InboxService).process(message, async () => ({ shipped: true }));
  const results = [...(await Promise.all([receive(), receive()])), await receive()];
  expect(results.filter(({ outcome }) => outcome === 'duplicate').map(({ result }) => result)).toEqual([
    { shipped: true },
    { shipped: true },
  ]);
  expect(await source.query('select 1::int8 as one')).toEqual([{ one: { text: '1' } }]);
});

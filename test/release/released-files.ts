import { existsSync, readFileSync } from 'node:fs';
import { InboxModule } from 'nestjs-transactional-outbox';
import type { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll } from 'vitest';
import { inboxComponent, resolveInboxNames } from '../../libs/outbox/src/core/schema/inbox-schema.js';
import { migrate } from '../../libs/outbox/src/core/schema/migrate.js';
import { outboxComponent, resolveOutboxNames } from '../../libs/outbox/src/core/schema/outbox-schema.js';
import { Faults, ShippingHandlers } from '../brokers/shared/inbox-service.js';
import { Shipment } from '../core/inbox/inbox-app.js';
import { copyDatabase, createTestDatabase, type TestDatabase } from '../support/database.js';
import type { OutboxAppOptions } from '../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../support/outbox-queue.js';
import releases from './releases.json' with { type: 'json' };

export interface ReleasedDatabase {
  readonly release: string;
  readonly dump: string;
}

/** Oldest first. Each has a folder of files that its own code wrote. Never regenerate them with later code. */
export const RELEASES: readonly string[] = releases;
/** Each release with each of its dumps. Those of one release have the same data. */
export const DATABASES: readonly ReleasedDatabase[] = [
  ...RELEASES.map((release) => ({ release, dump: 'database.sql' })),
  ...releasesSince('1187aa8').map((release) => ({ release, dump: 'partitioned.sql' })),
];
/** One release for each combination of schema versions before those of 0.11.0, with each of its dumps. */
export const EACH_SCHEMA: readonly ReleasedDatabase[] = DATABASES.filter(
  ({ release }) => !/^0[.][5-9][.]/.test(release) && RELEASES.indexOf(release) <= RELEASES.indexOf('0.10.0'),
);
export const CHANGE = { by: 'operator', reason: 'upgrade' };

/** The releases whose databases have the data of this release's `write-database.mjs`. */
export function releasesSince(release: string): readonly string[] {
  if (!RELEASES.includes(release)) throw new Error(`${release} is not recorded. Run "npm run record:release".`);
  return RELEASES.slice(RELEASES.indexOf(release));
}

export function releasedFile(release: string, name: string): string {
  return readFileSync(new URL(`${release}/${name}`, import.meta.url), 'utf8');
}

/** The release's migrations as a script. It is in the folder of the release that last changed it. */
export function releasedScript(release: string, name: 'outbox' | 'inbox' | 'webhooks'): string {
  const hasScript = (folder: string): boolean => existsSync(new URL(`${folder}/${name}.sql`, import.meta.url));
  const upToRelease = RELEASES.slice(0, RELEASES.indexOf(release) + 1);
  return releasedFile(upToRelease.findLast(hasScript) ?? release, `${name}.sql`);
}

export async function restoreDatabase({ release, dump }: ReleasedDatabase): Promise<TestDatabase> {
  const database = await createTestDatabase();
  await database.query(releasedFile(release, dump));
  return database;
}

type Start = (outbox: OutboxAppOptions['outbox'], imports?: OutboxAppOptions['imports']) => Promise<OutboxQueue>;

/** Migrates the release's database once for a suite. Returns a function that starts today's library on a copy of it. */
export function useUpgraded(released: ReleasedDatabase): Start {
  let upgraded: TestDatabase;
  beforeAll(async () => {
    upgraded = await restoreDatabase(released);
    const dataSource = await new DataSource({ type: 'postgres', url: upgraded.url }).initialize();
    try {
      await migrate(dataSource, outboxComponent(resolveOutboxNames({})));
      await migrate(dataSource, inboxComponent(resolveInboxNames()));
    } finally {
      await dataSource.destroy();
    }
  });
  afterAll(() => upgraded.drop());
  return async (outbox, imports) => startOn(await copyDatabase(upgraded), outbox, imports);
}

/** Starts today's library on a database, which it migrates if necessary. Closing it drops the database. */
export async function startOn(
  database: TestDatabase,
  outbox: OutboxAppOptions['outbox'],
  imports: OutboxAppOptions['imports'] = [],
): Promise<OutboxQueue> {
  const app = await startOutboxQueue({
    database,
    entities: [Shipment],
    outbox,
    imports: [
      InboxModule.forRoot({ migrate: 'auto' }),
      { module: class Shipping {}, controllers: [ShippingHandlers], providers: [Faults] },
      ...imports,
    ],
  });
  await app.dataSource.synchronize();
  return {
    ...app,
    async close() {
      await app.close();
      await database.drop();
    },
  };
}

/** The aggregate id and sequence of each event that the transport accepted. */
export function sent({ accepted }: MemoryTransport): string[] {
  return accepted.map(({ envelope }) => `${envelope.aggregateId} ${envelope.sequence ?? '-'}`);
}

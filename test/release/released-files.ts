import { existsSync, readFileSync } from 'node:fs';
import { InboxModule } from 'nestjs-transactional-outbox';
import type { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { Faults, ShippingHandlers } from '../brokers/shared/inbox-service.js';
import { Shipment } from '../core/inbox/inbox-app.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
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

/** Starts today's library on the release's database, which it migrates. Closing it drops the database. */
export async function upgradeFrom(
  released: ReleasedDatabase,
  outbox: OutboxAppOptions['outbox'],
  imports: OutboxAppOptions['imports'] = [],
): Promise<OutboxQueue> {
  const database = await restoreDatabase(released);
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

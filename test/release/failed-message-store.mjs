import { existsSync } from 'node:fs';

/** Where the releases export `inboxDatabaseOf`, newest first. */
const FILES = [
  '../build/operations/choose-inbox-database.js',
  '../build/store/inbox/index.js',
  'store/inbox/index.js',
  'store/index.js',
];

/** The release's private store of failed messages. Its public API counts and parks only what a broker delivers. */
export async function failedMessageStore(dataSource) {
  const file = FILES.map((name) => new URL(name, import.meta.resolve('nestjs-transactional-outbox'))).find(existsSync);
  const { inboxDatabaseOf } = await import(file);
  return inboxDatabaseOf(dataSource, {}, {}).failed;
}

import { type ChildProgram, startChild } from './child-process.js';
import type { TestDatabase } from './database.js';
import type { RecordingServer } from './recording-server.js';

export const dispatcherProgram = new URL('../processes/bundled/dispatcher.js', import.meta.url);

/** The lease is also the timeout of a publish. With a short one, a stalled machine rightly causes a repeated request. */
const LONG_LEASE_MS = 120_000;

/** What the program `dispatcher` takes beside the database and the receiver; see there. */
export interface DispatcherSettings {
  readonly LEASE_MS?: number;
  readonly GRACE_MS?: number;
  readonly BATCH_SIZE?: number;
  readonly BATCHES_IN_FLIGHT?: number;
  readonly CONCURRENCY?: number;
  readonly POOL_SIZE?: number;
  readonly TAKES_BATCHES?: boolean;
  readonly PAUSE_BEFORE?: number;
  readonly DIE_BEFORE?: number;
  readonly RELAY?: 'wal';
  readonly RELAY_LEASE_MS?: number;
}

export function environmentOf(
  database: TestDatabase,
  receiver: RecordingServer,
  settings: DispatcherSettings = {},
): Record<string, string> {
  const numbers = Object.entries({ LEASE_MS: LONG_LEASE_MS, ...settings }).map(([name, value]) => [
    name,
    String(value),
  ]);
  return { DATABASE: database.url, RECEIVER: receiver.url, NO_COLOR: '1', ...Object.fromEntries(numbers) };
}

/** A dispatcher in a process of its own, running when this resolves. */
export async function startDispatcherProcess(
  database: TestDatabase,
  receiver: RecordingServer,
  settings: DispatcherSettings = {},
): Promise<ChildProgram> {
  const child = startChild(dispatcherProgram, { env: environmentOf(database, receiver, settings) });
  await child.waitForLine(/^ready$/);
  return child;
}

/** Ids of the events that a receiver was sent, in the order of arrival. */
export const receivedIds = (receiver: RecordingServer): string[] =>
  receiver.requests.map(({ headers }) => String(headers['webhook-id']));

import { ConfigurationError } from '../support/errors/startup-errors.js';
import type { OutboxModuleOptions } from './module-options.js';
import { wholeNumber } from './number-option.js';
import type { ResolvedOptions, ResolvedWal } from './resolved-options.js';

const GIB = 1_073_741_824;
const LARGEST_BYTES = 1024 * GIB;

/** @throws ConfigurationError for a number out of bounds, and for a connection that is no URL. */
export function resolveWal({ wal = {} }: OutboxModuleOptions): ResolvedWal {
  if (wal.connection !== undefined && !/^postgres(ql)?:\/\//.test(wal.connection)) {
    throw new ConfigurationError(
      '"wal.connection" is not a PostgreSQL URL. Use the form postgres://user:password@host:5432/database.',
    );
  }
  const warnRetainedBytes = wholeNumber('wal.warnRetainedBytes', wal.warnRetainedBytes, GIB, 1, LARGEST_BYTES);
  return {
    connection: wal.connection,
    leaseMs: wholeNumber('wal.leaseMs', wal.leaseMs, 30_000, 3000, 600_000),
    warnRetainedBytes,
    giveUpRetainedBytes:
      wal.giveUpRetainedBytes === undefined
        ? undefined
        : wholeNumber('wal.giveUpRetainedBytes', wal.giveUpRetainedBytes, warnRetainedBytes, 1, LARGEST_BYTES),
  };
}

/**
 * @throws ConfigurationError when somebody asks for a reader in a process in which nothing dispatches by itself, or would give up
 * WAL that holds the only copy of events.
 */
export function checkRelay({ relay, wal, dispatcher }: ResolvedOptions): void {
  if (relay === 'wal-only' && wal.giveUpRetainedBytes !== undefined) {
    throw new ConfigurationError(
      '"wal.giveUpRetainedBytes" cannot be used when "relay" is "wal-only", because the WAL holds the only copy of unread events. Remove the option and monitor the retained WAL, or use "wal".',
    );
  }
  if (relay === 'poll' || dispatcher.enabled) return;
  throw new ConfigurationError(
    `"relay" is "${relay}", but "dispatcher.enabled" is false: only dispatchers read the WAL. Remove "relay" from this process; the dispatchers still read its events.`,
  );
}

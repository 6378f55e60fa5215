import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../core/config/resolved-options.js';
import { DataSourceClient } from '../core/database/sql-client.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { logLine } from '../core/support/log-text.js';
import { readRelayMode } from './relay-state.js';

export const WAL_ONLY_DEPRECATION =
  'the wal-only relay is deprecated, because it can lose committed events. To leave it, run `outbox relay switch poll` while a reader is running, then remove the "relay" option. See "Leaving wal-only" in docs/guides/wal.md.';

/** Logs one warning if the option or the database selects `wal-only`. Reading the database is a startup check. */
export async function warnOfWalOnly(
  dataSource: DataSource,
  names: OutboxNames,
  options: ResolvedOptions,
): Promise<void> {
  if (options.relay === 'wal-only') return warn('option');
  if (options.startUpChecks === 'off') return;
  // A warning must not prevent startup. The other startup checks report a database that cannot be read.
  const mode = await readRelayMode(new DataSourceClient(dataSource), names).catch(() => undefined);
  if (mode === 'wal-only') warn('database');
}

function warn(selectedBy: 'option' | 'database'): void {
  new Logger('OutboxRelay').warn(logLine(WAL_ONLY_DEPRECATION, { selectedBy }));
}

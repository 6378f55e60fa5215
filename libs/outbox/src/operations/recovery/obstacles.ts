import { Logger } from '@nestjs/common';
import { describeError, logLine } from '../../core/support/log-text.js';
import type { TableRecovery, TableState, TablesState } from './table-recovery.js';

/** A problem that another tool has caused in the tables, and that the queue's counts do not reveal. */
export interface Obstacle {
  /** `down`: events are not delivered, or not in order. `degraded`: delivery may be affected, or a feature fails. */
  readonly status: 'down' | 'degraded';
  readonly found: string;
  readonly advice: string;
}

export const REPAIR_ADVICE = 'Run `outbox repair` as the owner of the tables.';

const READ_ONLY: Obstacle = {
  status: 'down',
  found: 'the connection is read-only, as on a standby, so this process cannot deliver events',
  advice: 'Connect the application to the primary.',
};

const LOST_RELAY_MODE: Obstacle = {
  status: 'down',
  found: 'the mode of the WAL relay was not copied with the tables, so new events overtake unread ones',
  advice: REPAIR_ADVICE,
};

/**
 * Lists the table problems for health, `outbox status`, the dashboard, `outbox doctor` and the startup checks.
 *
 * @param dispatches whether this connection is a dispatcher's; undefined if that is not known. Rows that are hidden
 * from a process without a dispatcher may still be visible to the dispatcher's role.
 * @param readsQueue whether the caller needs to see the rows. Otherwise the role may be one that only inserts.
 */
export function obstaclesOf(
  { role, isReadOnly, hasLostRelayMode, tables }: TablesState,
  {
    dispatches,
    readsQueue = dispatches,
  }: { readonly dispatches?: boolean | undefined; readonly readsQueue?: boolean | undefined } = {},
): Obstacle[] {
  // The policy has the name of its role, because several roles may need one.
  const allowRole = `For each table, run: create policy ${role} on <table> to ${role} using (true), or disable row-level security on it, which shows its rows to every role with a grant. A restrictive policy must also exempt this role.`;
  const missing = tables.filter(({ isMissing }) => isMissing);
  const hidden = tables.filter(({ hiddenRows }) => hiddenRows === 'all');
  const onlyChecked = tables.filter(
    ({ hiddenRows, withoutUsing }) => readsQueue !== false && hiddenRows !== 'all' && withoutUsing.length > 0,
  );
  const unreadable = onlyChecked.filter(({ withoutUsing }) => withoutUsing.includes('select'));
  const filtered = tables.filter(
    (table) => !unreadable.includes(table) && (table.hiddenRows === 'some' || onlyChecked.includes(table)),
  );
  const behind = tables.filter(({ isBehind }) => isBehind);
  const denied = tables.filter(({ isDenied }) => dispatches && isDenied);
  const hiddenStatus = dispatches === false ? 'degraded' : undefined;
  return [
    ...(dispatches && isReadOnly ? [READ_ONLY] : []),
    ...(hasLostRelayMode ? [LOST_RELAY_MODE] : []),
    ...ofTables(
      denied,
      `role ${role} lacks privileges that the dispatcher needs`,
      'Grant select, insert, update and delete on them.',
    ),
    ...ofTables(
      missing,
      'tables are missing',
      'Run the migrations, or restore the tables from a backup. A migration that is recorded as applied does not create its tables again.',
    ),
    ...ofTables(hidden, `row-level security hides every row from role ${role}`, allowRole, hiddenStatus),
    ...ofTables(
      unreadable,
      `row-level security without a USING policy hides every row from role ${role}, so it can only emit`,
      allowRole,
      readsQueue ? undefined : 'degraded',
    ),
    ...ofTables(filtered, `a row-level security policy may hide rows from role ${role}`, allowRole, 'degraded'),
    ...ofTables(
      behind,
      'sequences are behind the rows, as after logical replication, so new rows fail or overtake older ones',
      REPAIR_ADVICE,
    ),
  ];
}

export function describeObstacle({ found, advice }: Obstacle): string {
  return `${found}. ${advice}`;
}

function ofTables(
  tables: readonly TableState[],
  what: string,
  advice: string,
  status: Obstacle['status'] = tables.some(({ isEssential }) => isEssential) ? 'down' : 'degraded',
): Obstacle[] {
  if (tables.length === 0) return [];
  return [{ status, found: `${what}: ${tables.map(({ name }) => name).join(', ')}`, advice }];
}

/** Repairs sequences that are behind before this process emits or dispatches. A failure does not prevent the start. */
export async function repairAtStart(recovery: TableRecovery): Promise<void> {
  // The startup checks and health report a database that cannot be read.
  const state = await recovery.read().catch(() => undefined);
  if (state === undefined || state.isReadOnly) return;
  if (!state.hasLostRelayMode && !state.tables.some(({ isBehind }) => isBehind)) return;
  const logger = new Logger('OutboxDoctor');
  try {
    const { advanced, reordered } = await recovery.repair();
    logger.warn(
      logLine('sequences were behind the rows and have been advanced', { tables: advanced.join(', '), reordered }),
    );
  } catch (error) {
    const fields = { error: describeError(error), advice: REPAIR_ADVICE };
    logger.error(logLine('sequences are behind the rows and could not be advanced', fields));
  }
}

import type { EntityManager } from 'typeorm';
import type { InboxNames, OutboxNames } from '../../core/database/table-names.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { READ_TABLE_STATES_SQL } from './recovery.sql.js';

export interface StateTable {
  /** Quoted and qualified. */
  readonly name: string;
  /** Whether no event can be delivered or applied without it. */
  readonly isEssential: boolean;
  /** Another table that stores the ids which this one has generated. */
  readonly archive?: string;
  /** A privilege without which a dispatcher delivers nothing, although health can still read the queue. */
  readonly dispatcherNeeds?: 'select' | 'update';
}

export interface TableSet {
  readonly tables: readonly StateTable[];
  /** Undefined for an inbox, which has no queue. */
  readonly outbox?: OutboxNames;
}

const essential = (name: string): StateTable => ({ name, isEssential: true });
const other = (name: string): StateTable => ({ name, isEssential: false });

export function outboxTables(names: OutboxNames): TableSet {
  return {
    outbox: names,
    tables: [
      { ...essential(names.delivery), archive: names.archive, dispatcherNeeds: 'update' },
      { ...essential(names.event), dispatcherNeeds: 'select' },
      { ...essential(names.destination), dispatcherNeeds: 'update' },
      essential(names.lane),
      ...[names.scheduled, names.aggregate, names.dedupe, names.receiver].map(other),
      ...[names.archive, names.operation, names.relay].map(other),
    ],
  };
}

export function inboxTables(names: InboxNames): TableSet {
  return { tables: [essential(names.processed), ...[names.failed, names.sequence, names.audit].map(other)] };
}

/** For an erasure, which would otherwise report success for the rows that it can see. @throws ConfigurationError */
export async function requireVisibleRows(manager: EntityManager, { tables }: TableSet): Promise<void> {
  const hidden: { name: string }[] = await manager.query(
    `select name from (${READ_TABLE_STATES_SQL}) states where hidden > 0`,
    [tables.map(({ name }) => name)],
  );
  if (hidden.length === 0) return;
  throw new ConfigurationError(
    `row-level security may hide rows of ${hidden.map(({ name }) => name).join(', ')} from this role, so the erasure was refused. Erase as the owner of the tables, or add a policy that allows every row.`,
  );
}

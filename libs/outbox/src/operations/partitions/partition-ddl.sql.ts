import { literal } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { BOUND_CONSTRAINT } from './convert-log.sql.js';

/** Creates a standalone table, because attaching it later does not block emits. */
export function createPartitionSql(names: OutboxNames, partition: string): string {
  return `create table ${partition} (like ${names.event} including all)`;
}

/** Makes inserts into the default partition wait until the new partition is attached. */
export function lockDefaultSql(defaultPartition: string): string {
  return `lock table only ${defaultPartition} in access exclusive mode`;
}

/** Blocks only the default partition, which PostgreSQL scans for rows in the new range. */
export function attachPartitionSql(names: OutboxNames, partition: string, fromId: string, toId: string): string {
  return `alter table ${names.event} attach partition ${partition} for values from (${literal(fromId)}) to (${literal(toId)})`;
}

/** Locks the parent first, as every other statement does, to avoid deadlocks. */
export function lockPartitionSql(names: OutboxNames, partition: string): string {
  return `lock table only ${names.event}, only ${partition} in access exclusive mode`;
}

/** Needs the locks of `lockPartitionSql`. */
export function dropPartitionSql(partition: string): string {
  return `drop table ${partition}`;
}

// The conversion of an unpartitioned log.

/** Locks the log exclusively for a moment, and reads no rows. Replaces an earlier bound. */
export function addBoundSql({ event }: OutboxNames, untilId: string): string {
  return `alter table ${event} drop constraint if exists ${BOUND_CONSTRAINT},
  add constraint ${BOUND_CONSTRAINT} check (id < ${literal(untilId)}) not valid`;
}

/** Scans the log without blocking emits. */
export function validateBoundSql({ event }: OutboxNames): string {
  return `alter table ${event} validate constraint ${BOUND_CONSTRAINT}`;
}

/** Locks the log exclusively for a moment. */
export function dropBoundSql(table: string): string {
  return `alter table ${table} drop constraint if exists ${BOUND_CONSTRAINT}`;
}

/** Blocks all access to the log until the transaction ends, so the transaction must not scan the log afterwards. */
export function lockLogSql({ event }: OutboxNames): string {
  return `lock table ${event} in access exclusive mode`;
}

/** Makes `pg_get_viewdef` qualify every name. */
export const EMPTY_SEARCH_PATH_SQL = `set local search_path = ''`;

/** @param legacy the old log's new name, qualified. @param legacyName that name, quoted but not qualified. */
export function replaceLogSql({ event }: OutboxNames, legacy: string, legacyName: string): readonly string[] {
  return [
    `alter table ${event} rename to ${legacyName}`,
    `create table ${event} (like ${legacy} including all) partition by range (id)`,
    dropBoundSql(event),
  ];
}

/** Needs no scan, because the bound constraint has been validated. */
export function attachLegacySql({ event }: OutboxNames, legacy: string, untilId: string): readonly string[] {
  return [
    `alter table ${event} attach partition ${legacy} for values from (minvalue) to (${literal(untilId)})`,
    dropBoundSql(legacy),
  ];
}

export function createDefaultSql({ event }: OutboxNames, partition: string): string {
  return `create table ${partition} partition of ${event} default`;
}

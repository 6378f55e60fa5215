import { literal, type OutboxNames } from '../../core/database/table-names.js';
import { BOUND_CONSTRAINT } from './convert-log.sql.js';

// What defines tables and locks them; it cannot be prepared, unlike the statements in ../sql.

/** A table like the log, on its own: making it a partition afterwards lets events be stored meanwhile. */
export function createPartitionSql(names: OutboxNames, partition: string): string {
  return `create table ${partition} (like ${names.event} including all)`;
}

/** Whoever is about to store something there waits until its place is known. */
export function lockDefaultSql(defaultPartition: string): string {
  return `lock table only ${defaultPartition} in access exclusive mode`;
}

/**
 * Lets events be stored in the log and read from it meanwhile, except in the default partition, which is read as a whole
 * to see that it has none of these.
 */
export function attachPartitionSql(names: OutboxNames, partition: string, fromId: string, toId: string): string {
  return `alter table ${names.event} attach partition ${partition} for values from (${literal(fromId)}) to (${literal(toId)})`;
}

/** In the order in which every other statement takes them, so that nobody waits for us while we wait for them. */
export function lockPartitionSql(names: OutboxNames, partition: string): string {
  return `lock table only ${names.event}, only ${partition} in access exclusive mode`;
}

/** Needs the locks of `lockPartitionSql`. */
export function dropPartitionSql(partition: string): string {
  return `drop table ${partition}`;
}

// The conversion of an unpartitioned log.

/** Locks the log against everybody for a moment; reads nothing. An older promise is replaced. */
export function addBoundSql({ event }: OutboxNames, untilId: string): string {
  return `alter table ${event} drop constraint if exists ${BOUND_CONSTRAINT},
  add constraint ${BOUND_CONSTRAINT} check (id < ${literal(untilId)}) not valid`;
}

/** Reads the log as a whole, while events are being stored in it. */
export function validateBoundSql({ event }: OutboxNames): string {
  return `alter table ${event} validate constraint ${BOUND_CONSTRAINT}`;
}

/** Locks the log against everybody for a moment. */
export function dropBoundSql(table: string): string {
  return `alter table ${table} drop constraint if exists ${BOUND_CONSTRAINT}`;
}

/** Shuts out everybody, to the end of the transaction: what is done under it takes no time that depends on the rows. */
export function lockLogSql({ event }: OutboxNames): string {
  return `lock table ${event} in access exclusive mode`;
}

/** Names in the definitions of views are qualified with it. */
export const EMPTY_SEARCH_PATH_SQL = `set local search_path = ''`;

/** @param legacy the old log, qualified. @param legacyName the same, quoted only. */
export function replaceLogSql({ event }: OutboxNames, legacy: string, legacyName: string): readonly string[] {
  return [
    `alter table ${event} rename to ${legacyName}`,
    `create table ${event} (like ${legacy} including all) partition by range (id)`,
    dropBoundSql(event),
  ];
}

/** Reads nothing, because the promise was proven. */
export function attachLegacySql({ event }: OutboxNames, legacy: string, untilId: string): readonly string[] {
  return [
    `alter table ${event} attach partition ${legacy} for values from (minvalue) to (${literal(untilId)})`,
    dropBoundSql(legacy),
  ];
}

export function createDefaultSql({ event }: OutboxNames, partition: string): string {
  return `create table ${partition} partition of ${event} default`;
}

import { literal } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { headerKey } from './expressions.sql.js';

export interface IndexPart {
  readonly definition: string;
  /** A LIKE pattern for the index's definition, as `pg_get_indexdef` returns it. */
  readonly pattern: string;
}

const PARTS: readonly IndexPart[] = [
  { definition: '(aggregateid, created_at)', pattern: '% USING btree (aggregateid, created_at)' },
  ...['correlation-id', 'causation-id'].map((header) => ({
    definition: `(${headerKey(header)}) where ${headerKey(header)} is not null`,
    pattern: `% USING btree ("left"((headers ->> '${header}'::text), 255)) WHERE %`,
  })),
];

/** The events of one destination by correlation id, in the order of a search. Other emits do not write to it. */
function partOf(destination: string): IndexPart {
  const name = literal(destination);
  return {
    definition: `(${headerKey('correlation-id')}, created_at, id, type) where ${name} = any (destinations)`,
    pattern: `% USING btree ("left"((headers ->> 'correlation-id'::text), 255), created_at, id, type) WHERE (${name.replaceAll(/[%_]/g, '\\$&')}::text = ANY (destinations))`,
  };
}

export function partsFor(destination: string | undefined): readonly IndexPart[] {
  return destination === undefined ? PARTS : [partOf(destination)];
}

/** Builds the index of one table or partition without blocking emits. It cannot run in a transaction. */
export function buildIndexSql(table: string, definition: string): string {
  return `create index concurrently on ${table} ${definition}`;
}

/** Drops the invalid index that a failed build has left, without blocking emits. It cannot run in a transaction. */
export function dropIndexSql(index: string): string {
  return `drop index concurrently ${index}`;
}

/** Creates the index of a partitioned log. Blocks emits until the transaction ends. */
export function createParentIndexSql(names: OutboxNames, definition: string): string {
  return `create index on ${names.event} ${definition}`;
}

import type { InboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/**
 * Lets a parked message hold back the later events of its aggregate; holds.sql.ts describes the columns. They have no default,
 * so existing rows hold nothing. SQLite needs no step that makes its tables private, so this is its version 4.
 */
export function holds(names: InboxNames, database: 'postgres' | 'sqlite'): SchemaStep {
  const { failed, schema } = names;
  const index = names.index('hold');
  const isPostgres = database === 'postgres';
  return {
    version: isPostgres ? 5 : 4,
    compatibleFrom: 1,
    name: 'holds',
    up: [
      `alter table ${failed} add column hold text`,
      `alter table ${failed} add column arrival ${isPostgres ? 'bytea' : 'blob'}`,
      // It contains a payload, which no erasure could remove from the planner's statistics.
      ...(isPostgres ? [`alter table ${failed} alter column arrival set statistics 0`] : []),
      `create index ${index} on ${failed} (consumer_name, aggregate_digest, id) where hold is not null`,
    ],
    down: [
      `drop index if exists ${schema}.${index}`,
      `alter table ${failed} drop column arrival`,
      `alter table ${failed} drop column hold`,
    ],
  };
}

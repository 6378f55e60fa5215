import type { InboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/**
 * Lets a parked message hold back the later events of its aggregate; holds.sql.ts describes the columns. They have no default,
 * so existing rows hold nothing. SQLite needs no step that makes its tables private, so this is its version 4.
 */
export function holds(names: InboxNames, database: 'postgres' | 'sqlite'): SchemaStep {
  const { failed, schema } = names;
  const index = names.index('hold');
  return {
    version: database === 'postgres' ? 5 : 4,
    compatibleFrom: 1,
    name: 'holds',
    up: [
      `alter table ${failed} add column hold text`,
      `alter table ${failed} add column with_globals boolean`,
      `create index ${index} on ${failed} (consumer_name, aggregate_digest, id) where hold is not null`,
    ],
    down: [
      `drop index if exists ${schema}.${index}`,
      `alter table ${failed} drop column with_globals`,
      `alter table ${failed} drop column hold`,
    ],
  };
}

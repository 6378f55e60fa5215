import type { InboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/**
 * The aggregate of a kept result and of a failed message, by which an erasure finds them. The columns have no default and
 * no index, so only the catalog changes. They are null in existing rows.
 */
export function aggregateDigests(names: InboxNames): SchemaStep {
  const tables = [names.processed, names.failed];
  return {
    version: 3,
    compatibleFrom: 1,
    name: 'aggregate-digests',
    up: tables.map((table) => `alter table ${table} add column aggregate_digest text`),
    down: tables.map((table) => `alter table ${table} drop column aggregate_digest`),
  };
}

import type { InboxNames } from '../table-names.js';
import type { SchemaStep } from './schema-component.js';

/**
 * One row per consumer and aggregate. Other producers bound neither their ids nor their sequences, so the aggregate is
 * a digest and the sequence is decimal text.
 */
export function appliedSequences(names: InboxNames, database: 'postgres' | 'sqlite'): SchemaStep {
  const [text, bytes] = database === 'postgres' ? ['text collate "C"', 'bytea'] : ['text', 'blob'];
  return {
    version: 2,
    compatibleFrom: 1,
    name: 'applied-sequences',
    up: [
      `create table ${names.sequence} (
  consumer_name ${text} not null,
  aggregate_digest ${bytes} not null,
  sequence ${text} not null,
  primary key (consumer_name, aggregate_digest)
)`,
    ],
    down: [`drop table ${names.sequence}`],
  };
}

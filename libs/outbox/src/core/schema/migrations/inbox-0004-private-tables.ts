import { type InboxNames, relationsOf } from '../../database/table-names.js';
import { revokeSql } from '../api-roles.sql.js';
import type { SchemaStep } from '../component.js';
import { stopSamplingSql } from '../sampling.sql.js';

/** Closes the tables to `anon`, and keeps their contents out of the planner's statistics. A reversal undoes neither. */
export function privateTables(names: InboxNames): SchemaStep {
  return {
    version: 4,
    compatibleFrom: 1,
    name: 'private-tables',
    up: [revokeSql(relationsOf(names), ['anon']), stopSamplingSql([names.processed, names.failed, names.audit])],
    down: [],
  };
}

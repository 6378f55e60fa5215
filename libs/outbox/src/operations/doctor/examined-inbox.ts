import { relationsOf } from '../../core/database/table-names.js';
import type { ResolvedInboxOptions } from '../../core/inbox/resolve-inbox-options.js';
import { resolveInboxNames } from '../../core/schema/inbox-schema.js';
import type { InboxDatabase } from '../choose-inbox-database.js';
import type { ExaminedInbox } from './examined.js';

export function examinedInbox(
  { component, failed, recovery }: InboxDatabase,
  { tables, dedupeWindowMs, longestRedeliveryMs }: ResolvedInboxOptions,
): ExaminedInbox {
  const names = resolveInboxNames(tables);
  const indexes = ['processed_at', 'failed_at'].map((suffix) => `${names.schema}.${names.index(suffix)}`);
  return {
    component,
    failed,
    recovery,
    indexes,
    relations: relationsOf(names),
    dedupeWindowMs,
    longestRedeliveryMs,
    usesDefaultSchema: tables.schema === undefined,
  };
}

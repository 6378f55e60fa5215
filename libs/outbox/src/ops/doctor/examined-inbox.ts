import type { ResolvedInboxOptions } from '../../inbox/core/resolve-inbox-options.js';
import type { InboxDatabase } from '../../store/inbox/choose-inbox-database.js';
import { resolveInboxNames } from '../../store/migrations/inbox-schema.js';
import { relationsOf } from '../../store/table-names.js';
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

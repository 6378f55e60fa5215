import type { ResolvedInboxOptions } from '../../inbox/index.js';
import { relationsOf } from '../../store/db/index.js';
import type { InboxDatabase } from '../../store/inbox/index.js';
import { resolveInboxNames } from '../../store/migrations/index.js';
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

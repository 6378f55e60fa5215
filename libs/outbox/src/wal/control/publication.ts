import { WAL_ONLY } from '../../core/database/relay-mode.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * A text that stands for the publication `name` as it is, or null when it does not tell of every row that is inserted into
 * the log, with all of its columns: it is missing, names another table, or has a filter. Another text after it was changed,
 * or dropped and made anew, because PostgreSQL passes over what was written meanwhile and says nothing.
 *
 * @param name an expression of type text.
 */
export function publicationOf(names: OutboxNames, name: string): string {
  return `(select format('%s.%s.%s.%s', p.oid, p.xmin, t.oid, t.xmin)
    from pg_publication p join pg_publication_rel t on t.prpubid = p.oid
    where p.pubname = ${name} and t.prrelid = to_regclass('${names.event.replaceAll("'", "''")}')
      and p.pubinsert and p.pubviaroot and to_jsonb(t) ->> 'prqual' is null and to_jsonb(t) ->> 'prattrs' is null)`;
}

/**
 * Whether the row `r` of the relay has the publication that it had when its slot was made. In mode 3 events are messages, which no
 * publication filters.
 */
export function isPublished(names: OutboxNames): string {
  return `((select last_value from ${names.relayMode}) = ${WAL_ONLY} or coalesce(r.publication = ${publicationOf(names, 'r.slot')}, false))`;
}

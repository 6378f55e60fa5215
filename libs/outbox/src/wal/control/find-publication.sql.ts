import type { OutboxNames } from '../../core/database/table-names.js';
import { publicationOf } from './publication.js';

/** The publication $1, and whether it tells of all that is inserted into the log. No row: there is none by that name. */
export function findPublicationSql(names: OutboxNames): string {
  return `select ${publicationOf(names, '$1::text')} is not null as is_whole from pg_publication where pubname = $1::text`;
}

// Indexes are recognized by their definitions, because partitioning copies them under generated names.

/** Whether the table $1 has a valid index for each of the `like` patterns $2. One row. */
export const HAS_INDEXES_SQL = `select bool_and(exists (select from pg_index i
  where i.indrelid = to_regclass($1) and i.indisvalid and pg_get_indexdef(i.indexrelid) like pattern)) as is_present
from unnest($2::text[]) as pattern`;

/**
 * The log $1 and those of its partitions that have no valid index like $2, partitions first, with what interrupted builds
 * left behind. No rows: the index is complete.
 */
export const LACKING_INDEX_SQL = `select format('%s.%I', c.relnamespace::regnamespace, c.relname) as name, c.relkind = 'p' as is_parent,
  (select min(i.indexrelid::regclass::text) from pg_index i
    where i.indrelid = c.oid and pg_get_indexdef(i.indexrelid) like $2) as invalid,
  exists (select from pg_stat_progress_create_index p where p.relid = c.oid and p.datname = current_database()) as is_building
from pg_class c
where c.oid in (select to_regclass($1)::oid union select inhrelid from pg_inherits where inhparent = to_regclass($1))
  and not exists (select from pg_index i where i.indrelid = c.oid and i.indisvalid and pg_get_indexdef(i.indexrelid) like $2)
order by is_parent, name`;

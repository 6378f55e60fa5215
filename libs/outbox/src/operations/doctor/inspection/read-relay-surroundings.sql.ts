import { MAY_REPLICATE } from '../../../core/database/relay-mode.js';
import type { OutboxNames } from '../../../core/database/table-names.js';

/**
 * What reading the WAL by the slot $1 depends on; one row. `publication` is null without one by that name. Sizes in bytes,
 * times in s, null where there is no limit. Locks nothing, reads catalogs only.
 */
export function readRelaySurroundingsSql(names: OutboxNames): string {
  const log = `to_regclass('${names.event.replaceAll("'", "''")}')`;
  return `select current_setting('wal_level') as wal_level, current_setting('max_replication_slots')::int as max_slots,
  (select count(*) from pg_replication_slots)::int as slots,
  (select ${MAY_REPLICATE} from pg_roles r where r.rolname = current_user) as may_replicate,
  (select nullif(setting::bigint, -1) * 1048576 from pg_settings where name = 'max_slot_wal_keep_size')::float8 as kept_bytes,
  (select nullif(setting::bigint, 0) * case unit when 'min' then 60 when 'ms' then 0.001 else 1 end
    from pg_settings where name = 'idle_replication_slot_timeout')::float8 as idle_timeout_s,
  exists (select from pg_replication_slots s where s.slot_name = $1::text and s.database = current_database()
    and not exists (select from ${names.relay} r where r.slot = s.slot_name)) as is_left_over,
  (select relkind = 'p' from pg_class where oid = ${log}) as is_partitioned,
  (select jsonb_build_object('inserts', p.pubinsert, 'byRoot', p.pubviaroot, 'hasLog', t.oid is not null,
      'hasFilter', to_jsonb(t) ->> 'prqual' is not null, 'hasColumns', to_jsonb(t) ->> 'prattrs' is not null)
    from pg_publication p left join pg_publication_rel t on t.prpubid = p.oid and t.prrelid = ${log}
    where p.pubname = $1::text)::text as publication`;
}

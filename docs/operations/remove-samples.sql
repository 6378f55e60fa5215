-- Run it once, after stop-sampling.sql. See "Planner statistics" in personal-data.md.
-- It sets each column to the type that the column already has, which removes the sample without rewriting the table.
-- It blocks emits and deliveries while PostgreSQL rebuilds the indexes of the audit log.
do $$
declare
  c record;
  status regclass := to_regclass('outbox_event_status');
  definition text := (
    select format('create or replace view %s %s as %s', status, 'with (' || array_to_string(reloptions, ',') || ')', pg_get_viewdef(oid))
    from pg_class where oid = status);
begin
  set local lock_timeout = '50ms';
  -- The library's view would prevent the change of last_error.
  if status is not null then execute replace(definition, 'd.last_error', 'null::text as last_error'); end if;
  for c in
    select relname, attname, format_type(atttypid, atttypmod) as type
    from pg_class t join pg_attribute on attrelid = t.oid
    where relname ~ '^(outbox_|processed_events)' and pg_table_is_visible(t.oid) and relkind in ('r', 'p') and not relispartition
      and attnum > 0 and not attisdropped and attstattarget = 0
      and (relname, attname) <> ('outbox_event', 'headers')
  loop
    execute format('alter table %I alter %I type %s', c.relname, c.attname, c.type);
  end loop;
  if not found then raise exception 'No column was found. Add the schema to search_path, and run stop-sampling.sql first.'; end if;
  if status is not null then execute definition; end if;
end $$;

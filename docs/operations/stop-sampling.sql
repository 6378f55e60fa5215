-- Stops PostgreSQL from sampling the columns that can hold personal data. See "Planner statistics" in personal-data.md.
do $$
declare
  c record;
begin
  for c in
    select t.oid, nspname, relname, relkind, attname, attnum
    from unnest(array[
      'outbox_event', 'outbox_event_scheduled', 'outbox_delivery', 'outbox_delivery_archive', 'outbox_delivery_operation',
      'outbox_delivery_relay', 'outbox_destination', 'outbox_destination_receiver', 'outbox_webhook_endpoint',
      'outbox_webhook_attempt', 'processed_events', 'processed_events_failed', 'processed_events_operation'
    ]) name
    left join pg_partition_tree(to_regclass(name)) part on true
    join pg_class t on t.oid = coalesce(part.relid, to_regclass(name))
    join pg_namespace n on n.oid = relnamespace
    join pg_attribute on attrelid = t.oid
    where atttypid = 'jsonb'::regtype or attname ~ '^(body|last_error|.*reason|actor|paused_by|url|description)$'
  loop
    execute format('alter table only %s alter %I set statistics 0', c.oid::regclass, c.attname);
    if current_setting('server_version_num')::int >= 180000 then
      perform pg_clear_attribute_stats(c.nspname, c.relname, c.attname, c.relkind = 'p');
    elsif has_table_privilege('pg_statistic', 'delete') then
      delete from pg_statistic where starelid = c.oid and staattnum = c.attnum;
    end if;
  end loop;
  if not found then raise exception 'No table of the library was found. Add their schema to search_path.'; end if;
end $$;

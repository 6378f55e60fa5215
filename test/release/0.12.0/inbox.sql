do $$ declare message text := (select format('the server runs PostgreSQL %s, but nestjs-transactional-outbox needs 14 or later. Upgrade the server.', split_part(current_setting('server_version'), ' ', 1)) as message
where current_setting('server_version_num')::int < 140000);
begin if message is not null then raise feature_not_supported using message = message; end if; end $$;
-- inbox 1: processed-events
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
create table "public"."processed_events" (
  consumer_name varchar(100) collate "C" not null,
  event_id varchar(255) collate "C" not null,
  event_type varchar(255) not null,
  content_digest bytea not null,
  result jsonb,
  processed_at timestamptz not null default clock_timestamp(),
  primary key (consumer_name, event_id)
);
create index "processed_events_processed_at" on "public"."processed_events" (processed_at);
create table "public"."processed_events_failed" (
  id bigint generated always as identity primary key,
  consumer_name varchar(100) collate "C" not null,
  message_id varchar(255) collate "C" not null,
  event_type varchar(255),
  attempts integer not null default 1,
  last_error text not null,
  failed_at timestamptz not null default clock_timestamp(),
  parked_at timestamptz,
  source text,
  content_type text,
  headers jsonb,
  body bytea,
  unique (consumer_name, message_id)
);
create index "processed_events_failed_at" on "public"."processed_events_failed" (failed_at);
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."processed_events"'', ''"public"'' || ''."processed_events_failed"'', ''"public"'' || ''."outbox_schema_version"'']) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = ''S''
      where d.classid = ''pg_class''::regclass and d.refclassid = ''pg_class''::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (''anon'', ''authenticated'')
  loop
    if not pg_has_role(given.grantor, ''usage'') then
      raise insufficient_privilege using message = format(''Role %1$I may not run `%2$s`, because role %3$s made that grant. Run the statement as %3$s, or run `grant %3$s to %1$I`, and then migrate again.'',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config(''role'', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config(''role'', own_role, true); end if;
  end loop;
end';
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 1, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- inbox 2: applied-sequences
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''inbox''), 0) < 1 then
    raise exception ''inbox migration 2 requires migration 1'';
  end if;
end';
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
create table "public"."processed_events_sequence" (
  consumer_name text collate "C" not null,
  aggregate_digest bytea not null,
  sequence text collate "C" not null,
  primary key (consumer_name, aggregate_digest)
);
create table "public"."processed_events_operation" (
  id integer generated always as identity primary key,
  at timestamptz not null default clock_timestamp(),
  actor text not null,
  action text not null,
  reason text not null,
  details jsonb not null,
  affected integer not null
);
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."processed_events_sequence"'', ''"public"'' || ''."processed_events_operation"'']) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = ''S''
      where d.classid = ''pg_class''::regclass and d.refclassid = ''pg_class''::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (''anon'', ''authenticated'')
  loop
    if not pg_has_role(given.grantor, ''usage'') then
      raise insufficient_privilege using message = format(''Role %1$I may not run `%2$s`, because role %3$s made that grant. Run the statement as %3$s, or run `grant %3$s to %1$I`, and then migrate again.'',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config(''role'', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config(''role'', own_role, true); end if;
  end loop;
end';
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 2, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- inbox 3: aggregate-digests
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''inbox''), 0) < 2 then
    raise exception ''inbox migration 3 requires migration 2'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."processed_events"''), to_regclass(''"public"."processed_events_failed"'')));
  own_timeout text := current_setting(''lock_timeout'');
  give_up_at timestamptz := clock_timestamp() + (select coalesce(nullif(setting::int, 0), 300000) from pg_settings where name = ''lock_timeout'') * interval ''1 ms'';
  until timestamptz;
  holders text[];
  target regclass;
  blockers text;
begin
  declare
    refusal text := (select format(''Role %1$I may not run `alter table %2$s`, because role %3$s owns that table. Migrate as %3$s, or run `grant %3$s to %1$I` first.'',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in (''r'', ''p'') and not pg_has_role(relowner, ''usage'')
      and oid = any(wanted || array(select inhrelid from pg_inherits where inhparent = any(wanted))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;

  loop
    begin
      until := clock_timestamp() + interval ''2 s'';
      loop
        holders := array(select l.virtualtransaction from pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> ''SIReadLock'' and l.pid is distinct from pg_backend_pid()
        and l.mode <> ''ShareUpdateExclusiveLock'' and (holders is null or l.virtualtransaction = any(holders)));
        exit when holders = ''{}'';
        if clock_timestamp() > until then raise lock_not_available; end if;
        perform pg_sleep(0.05);
      end loop;
      perform set_config(''lock_timeout'', ''2s'', true);
      foreach target in array wanted loop
        execute format(''lock table %s in share update exclusive mode'', target);
      end loop;
      until := clock_timestamp() + least(current_setting(''deadlock_timeout'')::interval / 2, interval ''1 s'');
      for target in select oid from pg_class where oid = any(wanted) order by relkind = ''v'', random() loop
        execute format(''lock table %s in access exclusive mode'', target);
        perform set_config(''lock_timeout'', greatest(1, extract(epoch from until - clock_timestamp()) * 1000)::int::text, true);
      end loop;
      perform set_config(''lock_timeout'', own_timeout, true);
      return;
    exception when lock_not_available or deadlock_detected then
      holders := null;
      perform pg_stat_clear_snapshot();
      select format(''%s is in use by %s'', array_to_string(wanted::regclass[], '' or ''),
        coalesce(string_agg(distinct concat(coalesce(''process '' || a.pid, ''a prepared transaction''),
  '' of '' || a.usename, '' ('' || nullif(a.application_name, '''') || '')'', '' since '' || date_trunc(''second'', a.xact_start)), '', ''), ''other sessions'')) into blockers from pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> ''SIReadLock'' and l.pid is distinct from pg_backend_pid();
    end;
    if clock_timestamp() >= give_up_at then raise lock_not_available using message = blockers; end if;
    raise warning ''migration is waiting: %'', blockers;
    perform pg_sleep(1);
  end loop;
end';
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
alter table "public"."processed_events" add column aggregate_digest text;
alter table "public"."processed_events_failed" add column aggregate_digest text;
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 3, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- inbox 4: private-tables
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''inbox''), 0) < 3 then
    raise exception ''inbox migration 4 requires migration 3'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."processed_events"''), to_regclass(''"public"."processed_events_failed"''), to_regclass(''"public"."processed_events_operation"'')));
  own_timeout text := current_setting(''lock_timeout'');
  give_up_at timestamptz := clock_timestamp() + (select coalesce(nullif(setting::int, 0), 300000) from pg_settings where name = ''lock_timeout'') * interval ''1 ms'';
  until timestamptz;
  holders text[];
  target regclass;
  blockers text;
begin
  declare
    refusal text := (select format(''Role %1$I may not run `alter table %2$s`, because role %3$s owns that table. Migrate as %3$s, or run `grant %3$s to %1$I` first.'',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in (''r'', ''p'') and not pg_has_role(relowner, ''usage'')
      and oid = any(wanted || array(select inhrelid from pg_inherits where inhparent = any(wanted))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;

  loop
    begin
      until := clock_timestamp() + interval ''2 s'';
      loop
        holders := array(select l.virtualtransaction from pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> ''SIReadLock'' and l.pid is distinct from pg_backend_pid()
        and l.mode <> ''ShareUpdateExclusiveLock'' and (holders is null or l.virtualtransaction = any(holders)));
        exit when holders = ''{}'';
        if clock_timestamp() > until then raise lock_not_available; end if;
        perform pg_sleep(0.05);
      end loop;
      perform set_config(''lock_timeout'', ''2s'', true);
      foreach target in array wanted loop
        execute format(''lock table %s in share update exclusive mode'', target);
      end loop;
      until := clock_timestamp() + least(current_setting(''deadlock_timeout'')::interval / 2, interval ''1 s'');
      for target in select oid from pg_class where oid = any(wanted) order by relkind = ''v'', random() loop
        execute format(''lock table %s in access exclusive mode'', target);
        perform set_config(''lock_timeout'', greatest(1, extract(epoch from until - clock_timestamp()) * 1000)::int::text, true);
      end loop;
      perform set_config(''lock_timeout'', own_timeout, true);
      return;
    exception when lock_not_available or deadlock_detected then
      holders := null;
      perform pg_stat_clear_snapshot();
      select format(''%s is in use by %s'', array_to_string(wanted::regclass[], '' or ''),
        coalesce(string_agg(distinct concat(coalesce(''process '' || a.pid, ''a prepared transaction''),
  '' of '' || a.usename, '' ('' || nullif(a.application_name, '''') || '')'', '' since '' || date_trunc(''second'', a.xact_start)), '', ''), ''other sessions'')) into blockers from pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> ''SIReadLock'' and l.pid is distinct from pg_backend_pid();
    end;
    if clock_timestamp() >= give_up_at then raise lock_not_available using message = blockers; end if;
    raise warning ''migration is waiting: %'', blockers;
    perform pg_sleep(1);
  end loop;
end';
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."processed_events"'', ''"public"'' || ''."processed_events_failed"'', ''"public"'' || ''."processed_events_sequence"'', ''"public"'' || ''."processed_events_operation"'', ''"public"'' || ''."outbox_schema_version"'']) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = ''S''
      where d.classid = ''pg_class''::regclass and d.refclassid = ''pg_class''::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (''anon'')
  loop
    if not pg_has_role(given.grantor, ''usage'') then
      raise insufficient_privilege using message = format(''Role %1$I may not run `%2$s`, because role %3$s made that grant. Run the statement as %3$s, or run `grant %3$s to %1$I`, and then migrate again.'',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config(''role'', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config(''role'', own_role, true); end if;
  end loop;
end';
do 'declare
  c record;
  part record;
  own_timeout text := current_setting(''lock_timeout'');
  names text[] := array[''"public"."processed_events"'', ''"public"."processed_events_failed"'', ''"public"."processed_events_operation"''];
begin
  declare
    refusal text := (select format(''Role %1$I may not run `alter table %2$s`, because role %3$s owns that table. Migrate as %3$s, or run `grant %3$s to %1$I` first.'',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in (''r'', ''p'') and not pg_has_role(relowner, ''usage'')
      and oid = any(names::regclass[]::oid[] || array(select inhrelid from pg_inherits where inhparent = any(names::regclass[]::oid[]))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;

  for c in select t.oid, t.relispartition, a.attname, format_type(a.atttypid, a.atttypmod) as type from unnest(names) as name join pg_class t on t.oid = to_regclass(name) and t.relkind in (''r'', ''p'')
  join pg_attribute a on a.attrelid = t.oid and not a.attisdropped and (a.atttypid = ''jsonb''::regtype
    or a.attname in (''body'', ''last_error'', ''reason'', ''pause_reason'', ''disabled_reason'', ''actor'', ''paused_by'', ''url'', ''description''))
  loop
    begin
      execute format(''alter table %s alter %I set statistics 0'', c.oid::regclass, c.attname);
      for part in select p.oid, p.relkind, p.relname::text, n.nspname::text, pa.attnum, exists (select from pg_stats s where (s.schemaname, s.tablename, s.attname) = (n.nspname, p.relname, pa.attname)
      and (s.most_common_vals is not null or s.histogram_bounds is not null)) or row_security_active(p.oid) as is_sampled,
        bool_or(pa.attcompression <> '''' or pa.attstorage <> ''x'' or exists (select from pg_depend d where d.refclassid = ''pg_class''::regclass
          and (d.refobjid, d.refobjsubid) = (p.oid, pa.attnum) and d.classid <> ''pg_attrdef''::regclass)) over () as is_fixed
        from pg_class p join pg_namespace n on n.oid = p.relnamespace join pg_attribute pa on pa.attrelid = p.oid and pa.attname = c.attname
    where p.oid = any(c.oid || array(select inhrelid from pg_inherits where inhparent = c.oid))
      loop
        if current_setting(''server_version_num'')::int >= 180000 then
          perform pg_clear_attribute_stats(part.nspname, part.relname, c.attname::text, part.relkind = ''p'');
        elsif has_table_privilege(''pg_catalog.pg_statistic'', ''delete'') then
          delete from pg_catalog.pg_statistic where starelid = part.oid and staattnum = part.attnum;
        elsif part.is_sampled then
          if part.is_fixed or c.relispartition then raise feature_not_supported; end if;
          perform set_config(''lock_timeout'', ''200ms'', true);
          execute format(''alter table %s alter %I type %s'', c.oid::regclass, c.attname, c.type);
          perform set_config(''lock_timeout'', own_timeout, true);
          exit;
        end if;
      end loop;
    exception when feature_not_supported or lock_not_available then null;
    end;
  end loop;
end';
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 4, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- inbox 5: holds
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''inbox''), 0) < 4 then
    raise exception ''inbox migration 5 requires migration 4'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."processed_events_failed"'')));
  own_timeout text := current_setting(''lock_timeout'');
  give_up_at timestamptz := clock_timestamp() + (select coalesce(nullif(setting::int, 0), 300000) from pg_settings where name = ''lock_timeout'') * interval ''1 ms'';
  until timestamptz;
  holders text[];
  target regclass;
  blockers text;
begin
  declare
    refusal text := (select format(''Role %1$I may not run `alter table %2$s`, because role %3$s owns that table. Migrate as %3$s, or run `grant %3$s to %1$I` first.'',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in (''r'', ''p'') and not pg_has_role(relowner, ''usage'')
      and oid = any(wanted || array(select inhrelid from pg_inherits where inhparent = any(wanted))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;

  loop
    begin
      until := clock_timestamp() + interval ''2 s'';
      loop
        holders := array(select l.virtualtransaction from pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> ''SIReadLock'' and l.pid is distinct from pg_backend_pid()
        and l.mode <> ''ShareUpdateExclusiveLock'' and (holders is null or l.virtualtransaction = any(holders)));
        exit when holders = ''{}'';
        if clock_timestamp() > until then raise lock_not_available; end if;
        perform pg_sleep(0.05);
      end loop;
      perform set_config(''lock_timeout'', ''2s'', true);
      foreach target in array wanted loop
        execute format(''lock table %s in share update exclusive mode'', target);
      end loop;
      until := clock_timestamp() + least(current_setting(''deadlock_timeout'')::interval / 2, interval ''1 s'');
      for target in select oid from pg_class where oid = any(wanted) order by relkind = ''v'', random() loop
        execute format(''lock table %s in access exclusive mode'', target);
        perform set_config(''lock_timeout'', greatest(1, extract(epoch from until - clock_timestamp()) * 1000)::int::text, true);
      end loop;
      perform set_config(''lock_timeout'', own_timeout, true);
      return;
    exception when lock_not_available or deadlock_detected then
      holders := null;
      perform pg_stat_clear_snapshot();
      select format(''%s is in use by %s'', array_to_string(wanted::regclass[], '' or ''),
        coalesce(string_agg(distinct concat(coalesce(''process '' || a.pid, ''a prepared transaction''),
  '' of '' || a.usename, '' ('' || nullif(a.application_name, '''') || '')'', '' since '' || date_trunc(''second'', a.xact_start)), '', ''), ''other sessions'')) into blockers from pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> ''SIReadLock'' and l.pid is distinct from pg_backend_pid();
    end;
    if clock_timestamp() >= give_up_at then raise lock_not_available using message = blockers; end if;
    raise warning ''migration is waiting: %'', blockers;
    perform pg_sleep(1);
  end loop;
end';
do 'begin
  if to_regnamespace(''"public"'') is null then
    create schema "public";
  end if;
end';
create table if not exists "public"."outbox_schema_version" (
  component text primary key,
  version integer not null,
  compatible_from integer not null,
  migrated_at timestamptz not null default clock_timestamp()
);
alter table "public"."processed_events_failed" add column hold text;
alter table "public"."processed_events_failed" add column arrival bytea;
alter table "public"."processed_events_failed" alter column arrival set statistics 0;
create index "processed_events_hold" on "public"."processed_events_failed" (consumer_name, aggregate_digest, id) where hold is not null;
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('inbox', 5, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;

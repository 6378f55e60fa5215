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

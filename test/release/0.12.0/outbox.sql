do $$ declare message text := (select format('the server runs PostgreSQL %s, but nestjs-transactional-outbox needs 14 or later. Upgrade the server.', split_part(current_setting('server_version'), ' ', 1)) as message
where current_setting('server_version_num')::int < 140000);
begin if message is not null then raise feature_not_supported using message = message; end if; end $$;
-- outbox 1: event-log-and-delivery-queue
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
create table "public"."outbox_event" (
  id uuid primary key,
  aggregatetype varchar(255) not null,
  aggregateid varchar(255) not null,
  type varchar(255) not null,
  payload jsonb,
  headers jsonb not null default '{}',
  version integer not null default 1,
  sequence bigint,
  destinations text[] not null,
  created_at timestamptz not null default clock_timestamp()
);
create index "outbox_event_created_at" on "public"."outbox_event" using brin (created_at);
create sequence if not exists "public"."outbox_delivery_token" as bigint;
create table "public"."outbox_delivery" (
  id bigint generated always as identity primary key,
  event_id uuid not null,
  destination varchar(100) not null,
  ordering_key bigint,
  lane smallint,
  status smallint not null default 0 check (status in (0, 1, 2)),
  holds_key boolean not null default false,
  payload_bytes integer not null,
  attempts integer not null default 0,
  redrives integer not null default 0,
  available_at timestamptz not null default clock_timestamp(),
  lease_owner text,
  lease_until timestamptz,
  lease_version bigint not null default 0,
  last_error text,
  created_at timestamptz not null default clock_timestamp(),
  done_at timestamptz,
  check ((ordering_key is null) = (lane is null))
) with (
  fillfactor = 40,
  autovacuum_vacuum_scale_factor = 0.02,
  autovacuum_vacuum_insert_scale_factor = 0.05,
  autovacuum_analyze_scale_factor = 0.05,
  autovacuum_vacuum_cost_delay = 0
);
create unique index "outbox_delivery_event" on "public"."outbox_delivery" (event_id, destination);
create index "outbox_delivery_unordered" on "public"."outbox_delivery" (destination, available_at, id) where status = 0 and lane is null;
create index "outbox_delivery_lane" on "public"."outbox_delivery" (destination, lane, id) where status = 0 and lane is not null;
create index "outbox_delivery_holding" on "public"."outbox_delivery" (destination, lane, ordering_key) where holds_key;
create index "outbox_delivery_dead" on "public"."outbox_delivery" (destination, id) where status = 1;
create table "public"."outbox_delivery_archive" (
  id bigint primary key,
  event_id uuid not null,
  destination varchar(100) not null,
  attempts integer not null,
  done_at timestamptz not null
);
create table "public"."outbox_lane" (
  destination varchar(100) not null,
  lane smallint not null,
  lease_owner text,
  lease_until timestamptz,
  lease_version bigint not null default 0,
  revision bigint not null default 0,
  claimed_at timestamptz not null default 'epoch',
  primary key (destination, lane)
) with (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_cost_delay = 0);
create table "public"."outbox_aggregate" (
  aggregatetype varchar(255) not null,
  aggregateid varchar(255) not null,
  sequence bigint not null,
  primary key (aggregatetype, aggregateid)
) with (fillfactor = 80);
create table "public"."outbox_destination" (
  destination varchar(100) primary key,
  failures integer not null default 0,
  resume_at timestamptz not null default 'epoch',
  last_error text
) with (fillfactor = 50);
create view "public"."outbox_event_status" as
select e.id as event_id, e.type, e.aggregatetype, e.aggregateid, e.sequence, t.destination,
  case
    when d.status = 1 then 'dead'
    when d.status = 0 and d.lease_until > clock_timestamp() then 'processing'
    when d.status = 0 then 'pending'
    else 'done'
  end as state,
  coalesce(d.attempts, a.attempts) as attempts,
  d.last_error,
  case when d.status = 0 then d.available_at end as available_at,
  e.created_at,
  coalesce(d.done_at, a.done_at) as done_at
from "public"."outbox_event" e
cross join lateral unnest(e.destinations) as t(destination)
left join "public"."outbox_delivery" d on d.event_id = e.id and d.destination = t.destination
left join "public"."outbox_delivery_archive" a on a.event_id = e.id and a.destination = t.destination and d.id is null;
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."outbox_event"'', ''"public"'' || ''."outbox_delivery_token"'', ''"public"'' || ''."outbox_delivery"'', ''"public"'' || ''."outbox_delivery_archive"'', ''"public"'' || ''."outbox_lane"'', ''"public"'' || ''."outbox_aggregate"'', ''"public"'' || ''."outbox_destination"'', ''"public"'' || ''."outbox_event_status"'', ''"public"'' || ''."outbox_schema_version"'']) as name, to_regclass(name) as named, lateral (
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
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 1, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 2: operations
-- Blocks emits while it builds indexes. For a live database, use: outbox sql --from 1
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 1 then
    raise exception ''outbox migration 2 requires migration 1'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."outbox_destination"''), to_regclass(''"public"."outbox_delivery"''), to_regclass(''"public"."outbox_delivery_archive"''), to_regclass(''"public"."outbox_event_status"''), to_regclass(''"public"."outbox_event"'')));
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
alter table "public"."outbox_destination"
  add column paused_at timestamptz,
  add column paused_by text,
  add column pause_reason text,
  add column delivered bigint not null default 0,
  add column progressed_at timestamptz;
alter table "public"."outbox_delivery" add column history jsonb;
alter table "public"."outbox_delivery_archive" add column outcome text not null default 'delivered'
  check (outcome in ('delivered', 'discarded'));
create index "outbox_delivery_archived" on "public"."outbox_delivery_archive" (event_id, destination);
create table "public"."outbox_delivery_operation" (
  id integer generated always as identity primary key,
  at timestamptz not null default clock_timestamp(),
  actor text not null,
  action text not null,
  reason text not null,
  details jsonb not null default '{}',
  affected integer not null
);
drop view "public"."outbox_event_status";
create view "public"."outbox_event_status" as
select e.id as event_id, e.type, e.aggregatetype, e.aggregateid, e.sequence, t.destination,
  case
    when d.status = 1 then 'dead'
    when d.status = 0 and d.lease_until > clock_timestamp() then 'processing'
    when d.status = 0 then 'pending'
    when a.outcome = 'discarded' then 'discarded'
    else 'done'
  end as state,
  coalesce(d.attempts, a.attempts) as attempts,
  d.last_error,
  case when d.status = 0 then d.available_at end as available_at,
  e.created_at,
  coalesce(d.done_at, a.done_at) as done_at
from "public"."outbox_event" e
cross join lateral unnest(e.destinations) as t(destination)
left join "public"."outbox_delivery" d on d.event_id = e.id and d.destination = t.destination
left join "public"."outbox_delivery_archive" a on a.event_id = e.id and a.destination = t.destination and d.id is null;
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."outbox_delivery_operation"'', ''"public"'' || ''."outbox_event_status"'']) as name, to_regclass(name) as named, lateral (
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
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 2, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 3: relay
-- Blocks emits while it builds indexes. For a live database, use: outbox sql --from 2
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 2 then
    raise exception ''outbox migration 3 requires migration 2'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."outbox_event"''), to_regclass(''"public"."outbox_delivery_relay_mode"''), to_regclass(''"public"."outbox_event_status"''), to_regclass(''"public"."outbox_delivery"''), to_regclass(''"public"."outbox_delivery_archive"'')));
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
alter table "public"."outbox_event" add column wal_xid xid8;
create index "outbox_event_wal_xid" on "public"."outbox_event" using brin ((wal_xid::text::bigint)) with (autosummarize = on);
create sequence if not exists "public"."outbox_delivery_relay_mode" as smallint minvalue 1 maxvalue 3 start 1;
alter sequence "public"."outbox_delivery_relay_mode" restart;
grant select on sequence "public"."outbox_delivery_relay_mode" to public;
create table "public"."outbox_delivery_relay" (
  id smallint primary key default 1 check (id = 1),
  slot text,
  system_id text,
  publication text,
  epoch bigint not null default 0,
  owner text,
  lease_until timestamptz,
  position pg_lsn,
  part_lsn pg_lsn,
  part_taken integer not null default 0,
  horizon pg_snapshot,
  horizon_at timestamptz,
  next_horizon pg_snapshot,
  next_horizon_at timestamptz,
  next_lsn pg_lsn,
  switched_at timestamptz,
  last_error text
) with (fillfactor = 50);
insert into "public"."outbox_delivery_relay" default values;
drop view "public"."outbox_event_status";
create view "public"."outbox_event_status" as
select e.id as event_id, e.type, e.aggregatetype, e.aggregateid, e.sequence, t.destination,
  case
    when d.status = 1 then 'dead'
    when d.status = 0 and d.lease_until > clock_timestamp() then 'processing'
    when d.status = 0 then 'pending'
    when a.outcome = 'discarded' then 'discarded'
    when d.id is null and a.id is null and (e.wal_xid is not null and not coalesce((
      select pg_visible_in_snapshot(e.wal_xid, r.horizon) and e.created_at <= r.horizon_at from "public"."outbox_delivery_relay" r), false)) then 'unread'
    else 'done'
  end as state,
  coalesce(d.attempts, a.attempts) as attempts,
  d.last_error,
  case when d.status = 0 then d.available_at end as available_at,
  e.created_at,
  coalesce(d.done_at, a.done_at) as done_at
from "public"."outbox_event" e
cross join lateral unnest(e.destinations) as t(destination)
left join "public"."outbox_delivery" d on d.event_id = e.id and d.destination = t.destination
left join "public"."outbox_delivery_archive" a on a.event_id = e.id and a.destination = t.destination and d.id is null;
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."outbox_delivery_relay_mode"'', ''"public"'' || ''."outbox_delivery_relay"'', ''"public"'' || ''."outbox_event_status"'']) as name, to_regclass(name) as named, lateral (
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
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 3, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 4: scheduled-events-and-dedupe-keys
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 3 then
    raise exception ''outbox migration 4 requires migration 3'';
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
create table "public"."outbox_event_scheduled" (
  id uuid primary key,
  due_at timestamptz not null,
  place bigint generated always as identity,
  cancel_key varchar(255),
  dedupe_digest bytea,
  aggregatetype varchar(255) not null,
  aggregateid varchar(255) not null,
  type varchar(255) not null,
  payload jsonb not null,
  payload_bytes integer not null,
  headers jsonb not null,
  version integer not null,
  ordering_key bigint,
  destinations text[] not null,
  created_at timestamptz not null default clock_timestamp()
) with (autovacuum_vacuum_scale_factor = 0.02);
create index "outbox_event_scheduled_due" on "public"."outbox_event_scheduled" (due_at, place);
create index "outbox_event_scheduled_key" on "public"."outbox_event_scheduled" (cancel_key) where cancel_key is not null;
create index "outbox_event_scheduled_ord" on "public"."outbox_event_scheduled" (ordering_key, due_at, place) where ordering_key is not null;
create table "public"."outbox_event_dedupe" (
  digest bytea primary key,
  event_ids uuid[] not null,
  expires_at timestamptz not null
) with (autovacuum_vacuum_scale_factor = 0.02);
create index "outbox_event_dedupe_expiry" on "public"."outbox_event_dedupe" (expires_at);
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."outbox_event_scheduled"'', ''"public"'' || ''."outbox_event_dedupe"'']) as name, to_regclass(name) as named, lateral (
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
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 4, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 5: streaming-dispatch
-- Blocks emits while it builds indexes. For a live database, use: outbox sql --from 4
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 4 then
    raise exception ''outbox migration 5 requires migration 4'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."outbox_delivery"''), to_regclass(''"public"."outbox_delivery_resume"'')));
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
alter table "public"."outbox_delivery"
  add column is_waiting boolean not null default false,
  add column has_waiters boolean not null default false,
  add column expiries smallint not null default 0,
  add column is_isolated boolean not null default false;
create index "outbox_delivery_ready" on "public"."outbox_delivery" (destination, available_at, id) where status = 0 and ordering_key is not null and not is_waiting;
create index "outbox_delivery_key" on "public"."outbox_delivery" (destination, ordering_key, id) where lane is not null and (status = 0 or holds_key);
create or replace function "public"."outbox_delivery_resume"() returns trigger language plpgsql set enable_seqscan = off set enable_sort = off set jit = off as 'begin
  if tg_op = ''UPDATE'' and new.status = 0 then
    update "public"."outbox_delivery" set is_waiting = false where id = new.id;
  else
    update "public"."outbox_delivery" set is_waiting = false, has_waiters = true
    where id = (select n.id from "public"."outbox_delivery" n
      where n.destination = old.destination and n.ordering_key >= old.ordering_key and n.ordering_key <= old.ordering_key
        and n.id > old.id and n.lane is not null and (n.status = 0 or n.holds_key)
      order by n.ordering_key, n.id limit 1 for update);
  end if;
  return null;
end';
create trigger resume_after_delete after delete on "public"."outbox_delivery" for each row
when (old.has_waiters and (old.status = 0 or old.holds_key)) execute function "public"."outbox_delivery_resume"();
create trigger resume_after_update after update of status, holds_key on "public"."outbox_delivery" for each row
when (case when new.status = 0 then new.is_waiting and old.status <> 0 else old.has_waiters and not new.holds_key end)
execute function "public"."outbox_delivery_resume"();
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 5, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 6: failing-receivers
-- Blocks emits while it builds indexes. For a live database, use: outbox sql --from 5
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 5 then
    raise exception ''outbox migration 6 requires migration 5'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."outbox_delivery"''), to_regclass(''"public"."outbox_destination"''), to_regclass(''"public"."outbox_event_scheduled"''), to_regclass(''"public"."outbox_delivery_operation"'')));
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
alter table "public"."outbox_delivery"
  add column failed_at timestamptz,
  add column redriven_at timestamptz,
  add column endpoint text,
  add column receiver text,
  add column is_postponed boolean not null default false;
alter table "public"."outbox_destination"
  add column failing_since timestamptz,
  add column failed_at timestamptz,
  add column failed_count integer not null default 0,
  add column only_failed_id bigint,
  add column is_down boolean not null default false,
  add column accepted_at timestamptz,
  add column recovered_at timestamptz;
alter table "public"."outbox_destination" add column unconfigured_at timestamptz;
create table "public"."outbox_destination_receiver" (
  destination varchar(100) not null,
  receiver text not null,
  kind text not null check (kind in ('endpoint', 'host')),
  name text not null,
  failures integer not null default 0,
  resume_at timestamptz not null default 'epoch',
  last_error text,
  failing_since timestamptz,
  failed_at timestamptz,
  failed_count integer not null default 0,
  only_failed_id bigint,
  is_down boolean not null default false,
  accepted_at timestamptz,
  recovered_at timestamptz,
  primary key (destination, receiver)
) with (fillfactor = 70);
do 'declare
  given record;
begin
  for given in
    select case when a.grantee = 0 then ''public'' else a.grantee::regrole::text end as role,
      case when a.privilege_type = ''UPDATE'' then ''update, delete'' else a.privilege_type end as privileges
    from pg_class c, aclexplode(coalesce(c.relacl, acldefault(''r'', c.relowner))) a
    where c.oid = ''"public"."outbox_destination"''::regclass and a.privilege_type in (''SELECT'', ''INSERT'', ''UPDATE'')
  loop
    execute format(''grant %s on %s to %s'', given.privileges, ''"public"."outbox_destination_receiver"'', given.role);
  end loop;
end';
create index "outbox_delivery_by_receiver" on "public"."outbox_delivery" (destination, is_postponed, receiver, id) where status = 0 and receiver is not null;
create index "outbox_delivery_waiting" on "public"."outbox_delivery" (destination, ordering_key) where status = 0 and is_waiting;
create index "outbox_event_scheduled_to" on "public"."outbox_event_scheduled" (hash_array_extended(destinations, 0));
create index "outbox_delivery_op_manual" on "public"."outbox_delivery_operation" (id) where action <> 'application-cancel';
create index "outbox_delivery_op_time" on "public"."outbox_delivery_operation" ((coalesce(to_timestamp((details ->> 'emittedEpoch')::float8), at)));
create index "outbox_delivery_op_event" on "public"."outbox_delivery_operation" ((case when action in ('cancel', 'application-cancel') then (details ->> 'eventId')::uuid end));
create index "outbox_delivery_op_agg" on "public"."outbox_delivery_operation" ((case when action in ('cancel', 'application-cancel') then details ->> 'aggregateId' end));
create index "outbox_delivery_op_chain" on "public"."outbox_delivery_operation" (left(details ->> 'correlation-id', 255));
create index "outbox_delivery_op_cause" on "public"."outbox_delivery_operation" (left(details ->> 'causation-id', 255));
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."outbox_destination_receiver"'']) as name, to_regclass(name) as named, lateral (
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
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 6, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 7: history-and-erasure
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 6 then
    raise exception ''outbox migration 7 requires migration 6'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."outbox_delivery_archive"''), to_regclass(''"public"."outbox_delivery"''), to_regclass(''"public"."outbox_delivery_remove"''), to_regclass(''"public"."outbox_destination"'')));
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
alter table "public"."outbox_delivery_archive" add column history jsonb;
do 'declare
  given record;
begin
  for given in
    select case when a.grantee = 0 then ''public'' else a.grantee::regrole::text end as role,
      case when a.privilege_type = ''UPDATE'' then ''insert, update, delete'' else a.privilege_type end as privileges
    from pg_class c, aclexplode(coalesce(c.relacl, acldefault(''r'', c.relowner))) a
    where c.oid = ''"public"."outbox_delivery"''::regclass and a.privilege_type in (''SELECT'', ''INSERT'', ''UPDATE'')
  loop
    execute format(''grant %s on %s to %s'', given.privileges, ''"public"."outbox_delivery_archive"'', given.role);
  end loop;
end';
alter table "public"."outbox_delivery" add column is_erased boolean not null default false;
create or replace function "public"."outbox_delivery_remove"() returns trigger language plpgsql as 'begin
  delete from "public"."outbox_delivery" where id = new.id;
  return null;
end';
create trigger remove_erased after update of lease_until on "public"."outbox_delivery" for each row
when (old.is_erased and (new.lease_until is null or new.lease_version <> old.lease_version)) execute function "public"."outbox_delivery_remove"();
alter table "public"."outbox_destination" add column is_external boolean not null default false;
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 7, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;
-- outbox 8: order-by-default
begin;
select pg_advisory_xact_lock(hashtextextended('"public"."outbox_schema_version"', 0));
do 'begin
  if coalesce((select version from "public"."outbox_schema_version" where component = ''outbox''), 0) < 7 then
    raise exception ''outbox migration 8 requires migration 7'';
  end if;
end';
do 'declare
  wanted oid[] := array(select oid from pg_class where relkind in (''r'', ''p'', ''v'')
    and oid in (to_regclass(''"public"."outbox_event"''), to_regclass(''"public"."outbox_event_scheduled"''), to_regclass(''"public"."outbox_delivery"''), to_regclass(''"public"."outbox_destination"''), to_regclass(''"public"."outbox_delivery_place"''), to_regclass(''"public"."outbox_delivery_may_lead"''), to_regclass(''"public"."outbox_delivery_recount"''), to_regclass(''"public"."outbox_aggregate"''), to_regclass(''"public"."outbox_delivery_archive"''), to_regclass(''"public"."outbox_delivery_operation"''), to_regclass(''"public"."outbox_delivery_relay"''), to_regclass(''"public"."outbox_destination_receiver"'')));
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
alter table "public"."outbox_event" add column ordered_for text[], add column is_private boolean;
alter table "public"."outbox_event_scheduled" add column ordered_for text[], add column is_private boolean;
alter table "public"."outbox_delivery" add column is_checked boolean not null default false,
  add column allows_out_of_order boolean not null default false, add column is_overtaken boolean not null default false;
alter table "public"."outbox_destination" add column missed_types text[], add column expected_since timestamptz;
create or replace function "public"."outbox_delivery_place"() returns trigger language plpgsql security definer
set search_path = pg_catalog, "public", public, pg_temp set enable_seqscan = off set enable_sort = off set jit = off
as 'declare
  stays boolean := false;
begin
  if not (has_table_privilege(tg_relid, ''select'') and has_table_privilege(tg_relid, ''update'')) then
    raise insufficient_privilege using message = format(''The trigger that orders events runs as role %s, which may not change the queue. As a superuser, run `%s`.'',
      current_user, ''alter function "public"."outbox_delivery_place"() owner to ''
    || (select relowner::regrole::text from pg_class where oid = ''"public"."outbox_delivery"''::regclass::oid));
  end if;
  if current_setting(''transaction_isolation'') in (''read committed'', ''read uncommitted'')
    and current_setting(''outbox.has_moved'', true) is distinct from ''on'' then
    select k.xmin = new.xmin and k.cmin = new.cmin into stays from "public"."outbox_delivery" k where k.destination = new.destination and k.ordering_key >= new.ordering_key and k.ordering_key <= new.ordering_key
      and k.lane is not null and (k.status = 0 or k.holds_key) and k.id > new.id order by k.ordering_key, k.id limit 1;
    if not found then return null; end if;
    if stays and (select k.xmin = new.xmin and k.cmin = new.cmin from "public"."outbox_delivery" k where k.destination = new.destination and k.ordering_key >= new.ordering_key and k.ordering_key <= new.ordering_key
      and k.lane is not null and (k.status = 0 or k.holds_key) and k.id < new.id order by k.ordering_key desc, k.id desc limit 1) is not true then
      stays := (select k.id from "public"."outbox_delivery" k where k.destination = new.destination and k.ordering_key >= new.ordering_key and k.ordering_key <= new.ordering_key
      and k.lane is not null and (k.status = 0 or k.holds_key) and not (k.xmin = new.xmin and k.cmin = new.cmin) and k.id > new.id order by k.ordering_key, k.id limit 1) is null;
    end if;
  end if;
  if not stays then
    update "public"."outbox_delivery" set id = default, available_at = default, created_at = default where ctid = new.ctid;
    perform set_config(''outbox.has_moved'', ''on'', true);
  end if;
  return null;
end';
create constraint trigger place_at_commit after insert on "public"."outbox_delivery" deferrable initially deferred for each row
when (new.ordering_key is not null and new.redrives = 0 and new.created_at >= now()) execute function "public"."outbox_delivery_place"();
do 'begin execute ''revoke all on function "public"."outbox_delivery_place"() from public''
  || coalesce((select string_agg('', '' || rolname, '''') from pg_roles where rolname in (''anon'', ''authenticated'')), ''''); end';
do 'begin execute ''alter function "public"."outbox_delivery_place"() owner to ''
    || (select relowner::regrole::text from pg_class where oid = ''"public"."outbox_delivery"''::regclass::oid); exception when insufficient_privilege then null; end';
create or replace function "public"."outbox_delivery_may_lead"(text, bigint, bigint) returns boolean language plpgsql as 'begin
  if not pg_try_advisory_xact_lock(hashtextextended($1, $2)) then return false; end if;
  return (select k.id < $3 or k.lease_until >= now() from "public"."outbox_delivery" k where k.destination = $1 and k.ordering_key >= $2 and k.ordering_key <= $2
      and k.lane is not null and (k.status = 0 or k.holds_key)
      and (k.id < $3 or k.lease_until >= now() or (k.is_checked and k.lease_version = 0))
    order by k.ordering_key, k.id limit 1) is not true;
end';
grant execute on function "public"."outbox_delivery_may_lead"(text, bigint, bigint) to public;
create or replace function "public"."outbox_delivery_recount"(tid, text, text, int) returns table (counted bigint, counter tid) language plpgsql strict rows 1
set enable_seqscan = off set jit = off as 'begin
  return query update "public"."outbox_aggregate" a set sequence = a.sequence + $4
    where a.ctid = $1 and (a.aggregatetype = $2 and a.aggregateid = $3) is true returning a.sequence, a.ctid;
end';
grant execute on function "public"."outbox_delivery_recount"(tid, text, text, int) to public;
do 'declare
  given record;
  own_role text := current_setting(''role'');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''revoke all on %s.%I from %s'', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''"public"'' || ''."outbox_event"'', ''"public"'' || ''."outbox_delivery"'', ''"public"'' || ''."outbox_lane"'', ''"public"'' || ''."outbox_aggregate"'', ''"public"'' || ''."outbox_destination"'', ''"public"'' || ''."outbox_destination_receiver"'', ''"public"'' || ''."outbox_delivery_archive"'', ''"public"'' || ''."outbox_delivery_operation"'', ''"public"'' || ''."outbox_delivery_relay"'', ''"public"'' || ''."outbox_delivery_relay_mode"'', ''"public"'' || ''."outbox_event_scheduled"'', ''"public"'' || ''."outbox_event_dedupe"'', ''"public"'' || ''."outbox_delivery_token"'', ''"public"'' || ''."outbox_event_status"'', ''"public"'' || ''."outbox_schema_version"'']) as name, to_regclass(name) as named, lateral (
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
  names text[] := array[''"public"."outbox_event"'', ''"public"."outbox_event_scheduled"'', ''"public"."outbox_delivery"'', ''"public"."outbox_delivery_archive"'', ''"public"."outbox_delivery_operation"'', ''"public"."outbox_delivery_relay"'', ''"public"."outbox_destination"'', ''"public"."outbox_destination_receiver"''];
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
insert into "public"."outbox_schema_version" (component, version, compatible_from) values ('outbox', 8, 1)
on conflict (component) do update
set version = excluded.version, compatible_from = excluded.compatible_from, migrated_at = clock_timestamp();
commit;

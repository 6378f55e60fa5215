do $webhooks$
declare
  holder text;
begin
create table if not exists "public".outbox_webhook_endpoint (
  id uuid primary key,
  tenant text not null,
  url text not null,
  types text[],
  secrets jsonb not null,
  created_at timestamptz not null default clock_timestamp(),
  failing_since timestamptz,
  failed_at timestamptz,
  disabled_at timestamptz,
  disabled_reason text,
  unique (tenant, id)
);
declare
  own_timeout text := current_setting('lock_timeout');
  wait_limit interval := coalesce(nullif(own_timeout, '0'), '5min');
  give_up_at timestamptz := clock_timestamp() + wait_limit;
  holders text[] := array(select virtualtransaction from pg_locks where relation = '"public".outbox_webhook_endpoint'::regclass and granted
    and database = (select oid from pg_database where datname = current_database())
    and mode <> 'SIReadLock' and pid is distinct from pg_backend_pid());
begin
  loop
    exit when pg_backend_pid() in (with recursive awaited(pid) as (
      select pid from pg_locks where relation = '"public".outbox_webhook_endpoint'::regclass and granted
    and database = (select oid from pg_database where datname = current_database())
    and mode <> 'SIReadLock' and pid is distinct from pg_backend_pid()
      union select unnest(pg_blocking_pids(pid)) from awaited) select pid from awaited);
    if not exists (select from pg_locks where relation = '"public".outbox_webhook_endpoint'::regclass and granted
    and database = (select oid from pg_database where datname = current_database())
    and mode <> 'SIReadLock' and pid is distinct from pg_backend_pid() and virtualtransaction = any (holders)) then
      begin
        perform set_config('lock_timeout', case when wait_limit < '2s' then own_timeout else '2s' end, true);
        lock table "public".outbox_webhook_endpoint;
        exit;
      exception when lock_not_available then
        holders := array(select virtualtransaction from pg_locks where relation = '"public".outbox_webhook_endpoint'::regclass and granted
    and database = (select oid from pg_database where datname = current_database())
    and mode <> 'SIReadLock' and pid is distinct from pg_backend_pid());
      end;
    end if;
    if clock_timestamp() > give_up_at then
      raise lock_not_available using message = format('%s is in use by %s. Run the migration again later.', '"public".outbox_webhook_endpoint',
        (select coalesce(string_agg(distinct 'process ' || pid, ', '), 'other sessions') from pg_locks where relation = '"public".outbox_webhook_endpoint'::regclass and granted
    and database = (select oid from pg_database where datname = current_database())
    and mode <> 'SIReadLock' and pid is distinct from pg_backend_pid()));
    end if;
    perform pg_sleep(0.05);
  end loop;
  perform set_config('lock_timeout', own_timeout, true);
end;
alter table "public".outbox_webhook_endpoint
  add column if not exists description text,
  add column if not exists headers jsonb,
  add column if not exists receives_from timestamptz,
  add column if not exists reported_at timestamptz;
alter table "public".outbox_webhook_endpoint alter receives_from set default now();
create table if not exists "public".outbox_webhook_attempt (
  message_id uuid primary key,
  event_table text not null,
  attempts jsonb not null default '[]',
  is_requested boolean not null default false
);
for holder in select case a.grantee when 0 then 'public' else a.grantee::regrole::text end
  from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
  where c.oid = coalesce(to_regclass('"public".outbox_webhook_attempt')) and a.privilege_type = 'SELECT' and a.grantee <> c.relowner
  except select case a.grantee when 0 then 'public' else a.grantee::regrole::text end
  from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
  where c.oid = coalesce(to_regclass('"public".outbox_webhook_endpoint')) and a.privilege_type = 'SELECT'
loop
  execute 'revoke all on "public".outbox_webhook_attempt from ' || holder;
end loop;
for holder in select case a.grantee when 0 then 'public' else a.grantee::regrole::text end
  from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
  where c.oid = coalesce(to_regclass('"public".outbox_webhook_endpoint')) and a.privilege_type = 'UPDATE'
loop
  execute 'grant select, insert, update, delete on "public".outbox_webhook_attempt to ' || holder;
end loop;
for holder in select case a.grantee when 0 then 'public' else a.grantee::regrole::text end
  from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
  where c.oid = coalesce(to_regclass('"public".outbox_event'), to_regclass('public.outbox_event')) and a.privilege_type = 'DELETE'
loop
  execute 'grant select, delete on "public".outbox_webhook_attempt to ' || holder;
end loop;
if exists (select from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attname = 'destinations'
  where c.oid = to_regclass('"public".outbox_event') and c.relkind = 'r' and pg_relation_size(c.oid) = 0 and pg_has_role(c.relowner, 'usage'))
then
  create index if not exists outbox_webhook_messages
  on "public".outbox_event (left(headers ->> 'correlation-id', 255), created_at, id, type) where 'customer-webhooks' = any (destinations);
end if;
end $webhooks$;

do $webhooks$
declare
  holder text;
begin
if to_regclass('"public".outbox_webhook_endpoint') is null
  or not exists (select from pg_attribute where attrelid = to_regclass('"public".outbox_webhook_endpoint') and attname = 'id') then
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
execute 'do ''declare
  given record;
  own_role text := current_setting(''''role'''');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''''revoke all on %s.%I from %s'''', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''''"public"'''' || ''''.outbox_webhook_endpoint'''']) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = ''''S''''
      where d.classid = ''''pg_class''''::regclass and d.refclassid = ''''pg_class''''::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (''''anon'''', ''''authenticated'''')
  loop
    if not pg_has_role(given.grantor, ''''usage'''') then
      raise insufficient_privilege using message = format(''''Role %1$I may not run `%2$s`, because role %3$s made that grant. Run the statement as %3$s, or run `grant %3$s to %1$I`, and then migrate again.'''',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config(''''role'''', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config(''''role'''', own_role, true); end if;
  end loop;
end''';
end if;
if to_regclass('"public".outbox_webhook_attempt') is null
  or not exists (select from pg_attribute where attrelid = to_regclass('"public".outbox_webhook_endpoint') and attname = 'reported_at') then
declare
    refusal text := (select format('Role %1$I may not run `alter table %2$s`, because role %3$s owns that table. Migrate as %3$s, or run `grant %3$s to %1$I` first.',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in ('r', 'p') and not pg_has_role(relowner, 'usage')
      and oid = any(array[to_regclass('"public".outbox_webhook_endpoint')::oid] || array(select inhrelid from pg_inherits where inhparent = any(array[to_regclass('"public".outbox_webhook_endpoint')::oid]))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;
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
execute 'do ''declare
  given record;
  own_role text := current_setting(''''role'''');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''''revoke all on %s.%I from %s'''', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''''"public"'''' || ''''.outbox_webhook_attempt'''']) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = ''''S''''
      where d.classid = ''''pg_class''''::regclass and d.refclassid = ''''pg_class''''::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (''''anon'''', ''''authenticated'''')
  loop
    if not pg_has_role(given.grantor, ''''usage'''') then
      raise insufficient_privilege using message = format(''''Role %1$I may not run `%2$s`, because role %3$s made that grant. Run the statement as %3$s, or run `grant %3$s to %1$I`, and then migrate again.'''',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config(''''role'''', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config(''''role'''', own_role, true); end if;
  end loop;
end''';
end if;
execute 'do ''declare
  given record;
  own_role text := current_setting(''''role'''');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format(''''revoke all on %s.%I from %s'''', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  from (select distinct member.oid from unnest(array[''''"public"'''' || ''''.outbox_webhook_endpoint'''', ''''"public"'''' || ''''.outbox_webhook_attempt'''']) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = ''''S''''
      where d.classid = ''''pg_class''''::regclass and d.refclassid = ''''pg_class''''::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (''''anon'''')
  loop
    if not pg_has_role(given.grantor, ''''usage'''') then
      raise insufficient_privilege using message = format(''''Role %1$I may not run `%2$s`, because role %3$s made that grant. Run the statement as %3$s, or run `grant %3$s to %1$I`, and then migrate again.'''',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config(''''role'''', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config(''''role'''', own_role, true); end if;
  end loop;
end''';
execute 'do ''declare
  c record;
  part record;
  own_timeout text := current_setting(''''lock_timeout'''');
  names text[] := array[''''"public".outbox_webhook_endpoint'''', ''''"public".outbox_webhook_attempt''''];
begin
  declare
    refusal text := (select format(''''Role %1$I may not run `alter table %2$s`, because role %3$s owns that table. Migrate as %3$s, or run `grant %3$s to %1$I` first.'''',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in (''''r'''', ''''p'''') and not pg_has_role(relowner, ''''usage'''')
      and oid = any(names::regclass[]::oid[] || array(select inhrelid from pg_inherits where inhparent = any(names::regclass[]::oid[]))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;

  for c in select t.oid, t.relispartition, a.attname, format_type(a.atttypid, a.atttypmod) as type from unnest(names) as name join pg_class t on t.oid = to_regclass(name) and t.relkind in (''''r'''', ''''p'''')
  join pg_attribute a on a.attrelid = t.oid and not a.attisdropped and (a.atttypid = ''''jsonb''''::regtype
    or a.attname in (''''body'''', ''''last_error'''', ''''reason'''', ''''pause_reason'''', ''''disabled_reason'''', ''''actor'''', ''''paused_by'''', ''''url'''', ''''description''''))
  loop
    begin
      execute format(''''alter table %s alter %I set statistics 0'''', c.oid::regclass, c.attname);
      for part in select p.oid, p.relkind, p.relname::text, n.nspname::text, pa.attnum, exists (select from pg_stats s where (s.schemaname, s.tablename, s.attname) = (n.nspname, p.relname, pa.attname)
      and (s.most_common_vals is not null or s.histogram_bounds is not null)) or row_security_active(p.oid) as is_sampled,
        bool_or(pa.attcompression <> '''''''' or pa.attstorage <> ''''x'''' or exists (select from pg_depend d where d.refclassid = ''''pg_class''''::regclass
          and (d.refobjid, d.refobjsubid) = (p.oid, pa.attnum) and d.classid <> ''''pg_attrdef''''::regclass)) over () as is_fixed
        from pg_class p join pg_namespace n on n.oid = p.relnamespace join pg_attribute pa on pa.attrelid = p.oid and pa.attname = c.attname
    where p.oid = any(c.oid || array(select inhrelid from pg_inherits where inhparent = c.oid))
      loop
        if current_setting(''''server_version_num'''')::int >= 180000 then
          perform pg_clear_attribute_stats(part.nspname, part.relname, c.attname::text, part.relkind = ''''p'''');
        elsif has_table_privilege(''''pg_catalog.pg_statistic'''', ''''delete'''') then
          delete from pg_catalog.pg_statistic where starelid = part.oid and staattnum = part.attnum;
        elsif part.is_sampled then
          if part.is_fixed or c.relispartition then raise feature_not_supported; end if;
          perform set_config(''''lock_timeout'''', ''''200ms'''', true);
          execute format(''''alter table %s alter %I type %s'''', c.oid::regclass, c.attname, c.type);
          perform set_config(''''lock_timeout'''', own_timeout, true);
          exit;
        end if;
      end loop;
    exception when feature_not_supported or lock_not_available then null;
    end;
  end loop;
end''';
end $webhooks$;

import { literal } from '../database/sql.js';

/** How long a migration waits for other sessions, in milliseconds: the session's `lock_timeout`, or five minutes. */
export const WAIT_LIMIT_MS = `(select coalesce(nullif(setting::int, 0), 300000) from pg_settings where name = 'lock_timeout')`;

/** An aggregate that describes the rows `a` of `pg_stat_activity`. It omits their queries, which may contain data. */
export const SESSIONS_IN_WORDS = `string_agg(distinct concat(coalesce('process ' || a.pid, 'a prepared transaction'),
  ' of ' || a.usename, ' (' || nullif(a.application_name, '') || ')', ' since ' || date_trunc('second', a.xact_start)), ', ')`;

/** A PL/pgSQL block that fails with the necessary grant, unless the role may alter the tables (an array of oids) and their partitions. */
export function requireOwnerSql(tables: string): string {
  return `declare
    refusal text := (select format('Role %1$I may not run \`alter table %2$s\`, because role %3$s owns that table. Migrate as %3$s, or run \`grant %3$s to %1$I\` first.',
      current_user, oid::regclass, relowner::regrole) from pg_class where relkind in ('r', 'p') and not pg_has_role(relowner, 'usage')
      and oid = any(${tables} || array(select inhrelid from pg_inherits where inhparent = any(${tables}))) limit 1);
  begin
    if refusal is not null then raise insufficient_privilege using message = refusal; end if;
  end;\n`;
}

/**
 * Locks the tables and views among `names` exclusively, all or none, to the end of the transaction.
 *
 * Every emit would queue behind a waiting lock request. Each attempt therefore has three parts:
 * 1. It watches the current holders until they have finished, without a request. A long reader delays no one else.
 * 2. It takes a lock that writers ignore. Waiting for that lock makes PostgreSQL cancel autovacuum.
 * 3. It requests the exclusive locks. The first may take two seconds. The others must follow within half of
 *    `deadlock_timeout`, so that the migration yields before another session is aborted. Sessions lock these tables in
 *    different orders, so each attempt tries a random one.
 *
 * @param limitMs an expression. After this time, a failed attempt raises `lock_not_available` and names the holders.
 */
export function lockTablesSql(names: readonly string[], limitMs: string): string[] {
  if (names.length === 0) return [];
  const locks = `pg_locks l left join pg_stat_activity a on a.pid = l.pid
      where l.database = (select oid from pg_database where datname = current_database()) and l.relation = any(wanted)
        and l.granted and l.mode <> 'SIReadLock' and l.pid is distinct from pg_backend_pid()`;
  const body = `declare
  wanted oid[] := array(select oid from pg_class where relkind in ('r', 'p', 'v')
    and oid in (${names.map((name) => `to_regclass(${literal(name)})`).join(', ')}));
  own_timeout text := current_setting('lock_timeout');
  give_up_at timestamptz := clock_timestamp() + ${limitMs} * interval '1 ms';
  until timestamptz;
  holders text[];
  target regclass;
  blockers text;
begin
  ${requireOwnerSql('wanted')}
  loop
    begin
      until := clock_timestamp() + interval '2 s';
      loop
        holders := array(select l.virtualtransaction from ${locks}
        and l.mode <> 'ShareUpdateExclusiveLock' and (holders is null or l.virtualtransaction = any(holders)));
        exit when holders = '{}';
        if clock_timestamp() > until then raise lock_not_available; end if;
        perform pg_sleep(0.05);
      end loop;
      perform set_config('lock_timeout', '2s', true);
      foreach target in array wanted loop
        execute format('lock table %s in share update exclusive mode', target);
      end loop;
      until := clock_timestamp() + least(current_setting('deadlock_timeout')::interval / 2, interval '1 s');
      for target in select oid from pg_class where oid = any(wanted) order by relkind = 'v', random() loop
        execute format('lock table %s in access exclusive mode', target);
        perform set_config('lock_timeout', greatest(1, extract(epoch from until - clock_timestamp()) * 1000)::int::text, true);
      end loop;
      perform set_config('lock_timeout', own_timeout, true);
      return;
    exception when lock_not_available or deadlock_detected then
      holders := null;
      perform pg_stat_clear_snapshot();
      select format('%s is in use by %s', array_to_string(wanted::regclass[], ' or '),
        coalesce(${SESSIONS_IN_WORDS}, 'other sessions')) into blockers from ${locks};
    end;
    if clock_timestamp() >= give_up_at then raise lock_not_available using message = blockers; end if;
    raise warning 'migration is waiting: %', blockers;
    perform pg_sleep(1);
  end loop;
end`;
  return [`do ${literal(body)}`];
}

import { createHash } from 'node:crypto';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { revokeSql } from '../core/schema/api-roles.sql.js';
import { requireOwnerSql } from '../core/schema/lock-tables.js';
import { requireMigrationSchema } from '../core/schema/named-schema.js';
import { stopSamplingSql } from '../core/schema/sampling.sql.js';
import type { MigrationClass } from '../index.js';

/** Where the endpoints and the attempts are stored. */
export interface WebhookTableOptions {
  /** Schema of the tables `outbox_webhook_endpoint` and `outbox_webhook_attempt`; default `public`. */
  readonly schema?: string;
}

export function endpointTable(options: WebhookTableOptions): string {
  return qualified('outbox_webhook_endpoint', options);
}

export function attemptTable(options: WebhookTableOptions): string {
  return qualified('outbox_webhook_attempt', options);
}

/** Returns one statement that creates or upgrades the tables, for a migration tool other than TypeORM. It can be repeated. */
export function webhookSchemaSql(options: WebhookTableOptions = {}): string {
  return block(firstStep(options) + secondStep(options) + keepPrivate(options));
}

/** Returns the TypeORM migration classes of the tables. */
export function webhookMigrations(options: WebhookTableOptions = {}): MigrationClass[] {
  const table = endpointTable(options);
  // TypeORM runs a name only once, so each schema needs its own.
  const place = createHash('sha256').update(table).digest('hex').slice(0, 8);
  const migration = (title: string, timestamp: number, up: string, down: string): MigrationClass =>
    class implements MigrationInterface {
      readonly name = `${title}_${place}_${timestamp}`;
      up = (runner: QueryRunner): Promise<void> => execute(runner, up);
      down = (runner: QueryRunner): Promise<void> => execute(runner, down);
    };
  const execute = async (runner: QueryRunner, statements: string): Promise<void> => {
    requireMigrationSchema(runner, options.schema, 'webhookMigrations()');
    await runner.query(block(statements));
  };
  const dropLogAndHeaders = `drop table ${attemptTable(options)};
alter table ${table} drop description, drop headers, drop receives_from, drop reported_at;
${dropLogIndex(options)}`;
  return [
    migration('WebhookEndpoints', 1764420001000, firstStep(options), `drop table ${table};\n`),
    migration('WebhookLogAndHeaders', 1764420002000, secondStep(options), dropLogAndHeaders),
    migration('WebhookPrivateTables', 1764420003000, keepPrivate(options), ''),
  ];
}

function firstStep(options: WebhookTableOptions): string {
  return once(endpointTable(options), 'id', endpointTable(options), createEndpoints(options));
}

function secondStep(options: WebhookTableOptions): string {
  const endpoints = endpointTable(options);
  const statements = requireOwnerSql(`array[to_regclass(${literal(endpoints)})::oid]`) + addLogAndHeaders(options);
  return once(endpoints, 'reported_at', attemptTable(options), statements);
}

/**
 * Runs a step that adds `column` to the endpoints and creates `table`, and closes that table to the roles of a data API.
 * A finished step is skipped, because it would lock the endpoints and change grants.
 */
function once(endpoints: string, column: string, table: string, statements: string): string {
  return `if to_regclass(${literal(table)}) is null
  or not exists (select from pg_attribute where attrelid = to_regclass(${literal(endpoints)}) and attname = '${column}') then
${statements}execute ${literal(revokeSql([table]))};
end if;
`;
}

/** Closes the tables to `anon`, and keeps their contents out of the planner's statistics. A reversal undoes neither. */
function keepPrivate(options: WebhookTableOptions): string {
  const tables = [endpointTable(options), attemptTable(options)];
  return `execute ${literal(revokeSql(tables, ['anon']))};\nexecute ${literal(stopSamplingSql(tables))};\n`;
}

function createEndpoints(options: WebhookTableOptions): string {
  return `create table if not exists ${endpointTable(options)} (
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
`;
}

/**
 * `receives_from` gets its default separately, so that it stays null for existing endpoints. The attempts have no foreign
 * key, which would prevent partitioning the event log: erasure and retention find the table by its name.
 */
function addLogAndHeaders(options: WebhookTableOptions): string {
  const endpoints = endpointTable(options);
  const attempts = attemptTable(options);
  return `${lockWhenFree(endpoints)}
alter table ${endpoints}
  add column if not exists description text,
  add column if not exists headers jsonb,
  add column if not exists receives_from timestamptz,
  add column if not exists reported_at timestamptz;
alter table ${endpoints} alter receives_from set default now();
create table if not exists ${attempts} (
  message_id uuid primary key,
  event_table text not null,
  attempts jsonb not null default '[]',
  is_requested boolean not null default false
);
${copyGrants(options)}
${indexEmptyLog(options)}
`;
}

/**
 * Every webhook would queue behind a lock request that waits for a long reader, such as `pg_dump`. So this waits for the
 * current holders without a request, and then requests the lock for two seconds, until it has it. Like the migrations of the
 * outbox, it fails after the session's `lock_timeout`, or after five minutes.
 *
 * If a holder waits for this transaction, directly or through others, the lock is left to the next statement. PostgreSQL can
 * resolve that deadlock only if there is a request.
 */
function lockWhenFree(table: string): string {
  const locks = `pg_locks where relation = ${literal(table)}::regclass and granted
    and database = (select oid from pg_database where datname = current_database())
    and mode <> 'SIReadLock' and pid is distinct from pg_backend_pid()`;
  return `declare
  own_timeout text := current_setting('lock_timeout');
  wait_limit interval := coalesce(nullif(own_timeout, '0'), '5min');
  give_up_at timestamptz := clock_timestamp() + wait_limit;
  holders text[] := array(select virtualtransaction from ${locks});
begin
  loop
    exit when pg_backend_pid() in (with recursive awaited(pid) as (
      select pid from ${locks}
      union select unnest(pg_blocking_pids(pid)) from awaited) select pid from awaited);
    if not exists (select from ${locks} and virtualtransaction = any (holders)) then
      begin
        perform set_config('lock_timeout', case when wait_limit < '2s' then own_timeout else '2s' end, true);
        lock table ${table};
        exit;
      exception when lock_not_available then
        holders := array(select virtualtransaction from ${locks});
      end;
    end if;
    if clock_timestamp() > give_up_at then
      raise lock_not_available using message = format('%s is in use by %s. Run the migration again later.', ${literal(table)},
        (select coalesce(string_agg(distinct 'process ' || pid, ', '), 'other sessions') from ${locks}));
    end if;
    perform pg_sleep(0.05);
  end loop;
  perform set_config('lock_timeout', own_timeout, true);
end;`;
}

/**
 * The attempts are for the roles that change endpoints or delete events. Default privileges, such as those of Supabase,
 * must not open them to a role that cannot read the endpoints.
 */
function copyGrants(options: WebhookTableOptions): string {
  const endpoints = endpointTable(options);
  const attempts = attemptTable(options);
  const holders = (privilege: string, ...candidates: string[]): string =>
    `select case a.grantee when 0 then 'public' else a.grantee::regrole::text end
  from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
  where c.oid = coalesce(${candidates.map((table) => `to_regclass(${literal(table)})`).join(', ')}) and a.privilege_type = '${privilege}'`;
  const forEach = (roles: string, command: string): string => `for holder in ${roles}
loop
  execute ${literal(`${command} `)} || holder;
end loop;`;
  const others = `${holders('SELECT', attempts)} and a.grantee <> c.relowner\n  except ${holders('SELECT', endpoints)}`;
  const erasers = holders('DELETE', qualified('outbox_event', options), 'public.outbox_event');
  return [
    forEach(others, `revoke all on ${attempts} from`),
    forEach(holders('UPDATE', endpoints), `grant select, insert, update, delete on ${attempts} to`),
    forEach(erasers, `grant select, delete on ${attempts} to`),
  ].join('\n');
}

/** This build would block the emits to a log that is in use. WebhookUpkeep builds the index of such a log concurrently. */
function indexEmptyLog(options: WebhookTableOptions): string {
  const events = qualified('outbox_event', options);
  return `if exists (select from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attname = 'destinations'
  where c.oid = to_regclass(${literal(events)}) and c.relkind = 'r' and pg_relation_size(c.oid) = 0 and pg_has_role(c.relowner, 'usage'))
then
  create index if not exists outbox_webhook_messages
  on ${events} (left(headers ->> 'correlation-id', 255), created_at, id, type) where 'customer-webhooks' = any (destinations);
end if;`;
}

/** If the log has been partitioned since, the index is part of one with a generated name, and cannot be dropped alone. */
function dropLogIndex(options: WebhookTableOptions): string {
  const index = `to_regclass(${literal(qualified('outbox_webhook_messages', options))})`;
  return `if ${index} is not null then
  execute format('drop index %s', coalesce(pg_partition_root(${index}), ${index}));
end if;\n`;
}

function block(statements: string): string {
  return `do $webhooks$\ndeclare\n  holder text;\nbegin\n${statements}end $webhooks$;\n`;
}

function qualified(name: string, { schema = 'public' }: WebhookTableOptions): string {
  return `"${schema.replaceAll('"', '""')}".${name}`;
}

function literal(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

// `table` is the table of endpoints, quoted and qualified. A statement finds an id by the primary key, and a tenant by the
// index on (tenant, id). An update returns the changed row. Zero rows mean that there is no such endpoint, unless the
// comment says more.

/** The row `e` as text, so that the application's type parsers do not change it. */
const STORED = "json_strip_nulls(json_build_object('row', e, 'now', clock_timestamp()))::text as stored";

/**
 * An expression: a text that changes with the row-level security of the table $1, or null if that is disabled. It does not
 * depend on the role, because an `aroundHandler` may set another.
 */
const POLICY_VERSION = `(select concat(c.relowner, c.relforcerowsecurity,
    array(select p.xmin::text from pg_policy p where p.polrelid = c.oid order by p.oid))
  from pg_class c where c.oid = $1::regclass and c.relrowsecurity)`;

/** The endpoints with the ids $1. Locks nothing. */
export function findEndpointsSql(table: string): string {
  return `select ${STORED} from ${table} e where id = any ($1::uuid[])`;
}

/** The endpoint $1. Locks nothing. */
export function findEndpointSql(table: string): string {
  return `select ${STORED} from ${table} e where id = $1`;
}

/** The endpoints of the tenant $1, oldest first. Locks nothing. */
export function listTenantEndpointsSql(table: string): string {
  return `select ${STORED} from ${table} e where tenant = $1 order by created_at, id`;
}

/**
 * The endpoints of the tenants $2, oldest first; $1 is the table. Locks nothing. The outer join returns the policies'
 * version even if there is no endpoint, in one row whose `id` is null.
 */
export function listSubscribersSql(table: string): string {
  return `select json_strip_nulls(json_build_object('id', id, 'tenant', tenant, 'types', types,
        'receivesFrom', receives_from, 'now', clock_timestamp()))::text as json, id, ${POLICY_VERSION} as version
      from (select) one left join ${table} e on tenant = any ($2::text[]) order by created_at, id`;
}

/** Reads the whole table, and locks nothing. */
export function listEndpointsSql(table: string): string {
  return `select ${STORED} from ${table} e where true`;
}

/** The newest endpoints that have a secret. Reads the whole table, and locks nothing. */
export function listNewestWithSecretsSql(table: string): string {
  return `select ${STORED} from ${table} e where secrets <> '[]' order by created_at desc limit 100`;
}

/** All endpoints that have a secret. Reads the whole table, and locks nothing. */
export function listAllWithSecretsSql(table: string): string {
  return `select ${STORED} from ${table} e where secrets <> '[]'`;
}

/** Locks the endpoint $2 of the tenant $1 until the transaction ends, and returns it. */
export function lockEndpointSql(table: string): string {
  return `select ${STORED} from ${table} e where tenant = $1 and id = $2 for no key update`;
}

/** Takes the advisory lock of the tenant $2 in the table $1, until the transaction ends. */
export const LOCK_TENANT_SQL = 'select pg_advisory_xact_lock(hashtext($1), hashtext($2))';

/** One row: how many endpoints the tenant $1 has. Locks nothing. */
export function countTenantEndpointsSql(table: string): string {
  return `select count(*)::text from ${table} where tenant = $1`;
}

/** Inserts an endpoint. The parameters are in the order of the columns. */
export function insertEndpointSql(table: string): string {
  return `insert into ${table} (id, tenant, url, types, description, secrets, headers) values ($1, $2, $3, $4, $5, $6, $7)`;
}

/** Deletes the endpoint $1. */
export function deleteEndpointSql(table: string): string {
  return `delete from ${table} where id = $1`;
}

/** Gives the endpoint $1 the URL $2, and forgets its failures. Zero rows: it already has that URL. */
export function setUrlSql(table: string): string {
  return `update ${table} e set url = $2, failing_since = null where id = $1 and url <> $2 returning ${STORED}`;
}

/** Gives the endpoint $1 the event types $2. Null means all types. */
export function setTypesSql(table: string): string {
  return `update ${table} e set types = $2 where id = $1 returning ${STORED}`;
}

/** Gives the endpoint $1 the description $2. */
export function setDescriptionSql(table: string): string {
  return `update ${table} e set description = $2 where id = $1 returning ${STORED}`;
}

/** Gives the endpoint $1 the sealed headers $2. */
export function setHeadersSql(table: string): string {
  return `update ${table} e set headers = $2 where id = $1 returning ${STORED}`;
}

/** Gives the endpoint $1 the sealed secrets $2. */
export function setSecretsSql(table: string): string {
  return `update ${table} e set secrets = $2 where id = $1 returning ${STORED}`;
}

/** Enables the endpoint $1, and forgets its failures. */
export function enableEndpointSql(table: string): string {
  return `update ${table} e set disabled_at = null, disabled_reason = null, failing_since = null where id = $1 returning ${STORED}`;
}

// Where the following statements take a URL $2, they return zero rows if the endpoint $1 has another URL by now.

/** Disables the endpoint for the reason $3. Zero rows: it is already disabled. */
export function disableEndpointSql(table: string): string {
  return `update ${table} e set disabled_at = now(), disabled_reason = $3 where id = $1 and url = $2 and disabled_at is null returning ${STORED}`;
}

/** Ends a period of failures. Zero rows: the endpoint was not failing. */
export function recordSuccessSql(table: string): string {
  return `update ${table} e set failing_since = null where id = $1 and url = $2 and failing_since is not null returning ${STORED}`;
}

/** Starts a period of failures, or continues one whose last failure was within two days. */
export function recordFailureSql(table: string): string {
  return `update ${table} e set failed_at = now(),
      failing_since = coalesce(case when failed_at > now() - interval '2 days' then failing_since end, now())
      where id = $1 and url = $2 returning ${STORED}`;
}

/** Moves the start of the failures and their report forward by the time since the last one. Takes no URL. Zero rows: no failure is counted. */
export function recordOwnFaultSql(table: string): string {
  return `update ${table} e set failing_since = failing_since + (now() - failed_at), reported_at = reported_at + (now() - failed_at),
      failed_at = now() where id = $1 and failed_at >= failing_since returning ${STORED}`;
}

/** Marks the endpoint as failing after a test message. Zero rows: it is already failing. */
export function recordFailedTestSql(table: string): string {
  return `update ${table} e set failing_since = now(), failed_at = null where id = $1 and url = $2 and failing_since is null returning ${STORED}`;
}

/** Marks the current incident as reported. Zero rows: it already is, it has ended, or the endpoint is disabled. */
export function markReportedSql(table: string): string {
  return `update ${table} e set reported_at = clock_timestamp()
      where id = $1 and url = $2 and disabled_at is null and coalesce(reported_at, '-infinity') < failing_since returning ${STORED}`;
}

/** Removes that mark. Zero rows: no incident is reported, or the endpoint is disabled. */
export function clearReportSql(table: string): string {
  return `update ${table} e set reported_at = null where id = $1 and url = $2 and reported_at is not null and disabled_at is null returning ${STORED}`;
}

/** One row: the version of the policies of the table $1. Reads only the catalog. */
export const READ_POLICY_VERSION_SQL = `select ${POLICY_VERSION} as version`;

/** One row if the policies of the table $1 still have the version $2, and show an endpoint. Locks nothing. */
export function findVisibleEndpointSql(table: string): string {
  return `select 1 from ${table} where ${POLICY_VERSION} = $2 limit 1`;
}

/** A row for each statement that waits for a lock on the table $1. */
export const FIND_LOCK_WAITS_SQL = `select 1 from pg_locks l join pg_database d on d.oid = l.database
where l.relation = $1::regclass and d.datname = current_database() and not l.granted`;

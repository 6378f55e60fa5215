import type { OnApplicationBootstrap, OnModuleInit } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { ConfigurationError, type EventLogService } from '../index.js';
import { EndpointVisibility, POLICY_VERSION } from './endpoint-visibility.js';
import type { KeyRing, SealedHeaders } from './key-ring.js';
import { isTestMessage, MESSAGE_PREFIX } from './webhook-events.js';
import type { WebhookTables } from './webhook-tables.js';

/** A URL at which a customer receives webhooks. */
export interface WebhookEndpoint {
  readonly id: string;
  readonly tenant: string;
  readonly url: string;
  /** The event types that it receives. Undefined means all, including those that are added later. */
  readonly types?: readonly string[];
  readonly description?: string;
  /** The names of its own headers, in lower case. Their values cannot be read. */
  readonly headerNames?: readonly string[];
  readonly createdAt: Date;
  /** Set while every request since this time has failed. */
  readonly failingSince?: Date;
  readonly disabledAt?: Date;
  /** `manual`: by `disable()`. `gone`: it responded 410. `failing`: it had only failed for `disableAfterMs`. */
  readonly disabledReason?: 'manual' | 'gone' | 'failing';
}

type NewEndpoint = Pick<WebhookEndpoint, 'id' | 'tenant' | 'url' | 'types' | 'description'>;

export interface SealedSecret {
  readonly sealed: string;
  /** Set once it has been replaced. */
  readonly expiresAtMs?: number;
}

export interface StoredEndpoint {
  readonly endpoint: WebhookEndpoint;
  /** Those that have not expired, newest first. */
  readonly secrets: readonly SealedSecret[];
  readonly sealedHeaders?: SealedHeaders;
  /** When WebhookEndpointFailing was emitted, unless the endpoint has recovered since. */
  readonly reportedAt?: Date;
  /** The database's time. */
  readonly now: Date;
}

/** What the fan-out needs of an endpoint. */
export interface Subscriber extends Pick<WebhookEndpoint, 'id' | 'tenant' | 'types'> {
  /** The start of the transaction that created it. Undefined if that was not recorded. */
  readonly receivesFrom?: Date;
  /** The database's time. */
  readonly now: Date;
}

/**
 * The row `e` as text, so that the application's type parsers do not change it. It names no column, so it works before the
 * last migration, and never misses headers that another process has stored since.
 */
const STORED = "json_strip_nulls(json_build_object('row', e, 'now', clock_timestamp()))::text as stored";

/** The table of endpoints. Its statements join the ambient transaction, and find rows by id or by tenant. */
export class EndpointStore implements OnModuleInit, OnApplicationBootstrap {
  readonly visibility: EndpointVisibility;
  private readonly table: string;
  private isPrepared = false;

  constructor(
    private readonly dataSource: DataSource,
    private readonly keys: KeyRing,
    private readonly tables: WebhookTables,
    private readonly events: EventLogService,
  ) {
    this.table = tables.endpoints;
    this.visibility = new EndpointVisibility(events.statements, this.table);
  }

  async onModuleInit(): Promise<void> {
    if (await this.tables.canPrepare()) await this.prepare();
  }

  async onApplicationBootstrap(): Promise<void> {
    if (!this.isPrepared) await this.prepare();
  }

  private async prepare(): Promise<void> {
    await this.tables.prepare();
    await this.checkKeys();
    this.isPrepared = true;
  }

  byIds(ids: readonly string[]): Promise<StoredEndpoint[]> {
    return this.select('id = any ($1::uuid[])', [ids]);
  }

  async find(id: string): Promise<StoredEndpoint | undefined> {
    return (await this.selectForCaller('id = $1', [id]))[0];
  }

  ofTenant(tenant: string): Promise<StoredEndpoint[]> {
    return this.selectForCaller('tenant = $1 order by created_at, id', [tenant]);
  }

  /** Oldest first. */
  async ofTenants(tenants: readonly string[]): Promise<Subscriber[]> {
    // The outer join returns the policies' version even if there is no endpoint.
    const rows: { readonly json: string; readonly id: unknown; readonly version: string | null }[] = await this.query(
      `select json_strip_nulls(json_build_object('id', id, 'tenant', tenant, 'types', types,
        'receivesFrom', to_jsonb(e) -> 'receives_from', 'now', clock_timestamp()))::text as json, id, ${POLICY_VERSION} as version
      from (select) one left join ${this.table} e on tenant = any ($2::text[]) order by created_at, id`,
      [this.table, tenants],
    );
    if (rows[0]?.id === null) {
      this.visibility.requireChecked(rows[0].version);
      return [];
    }
    return rows.map(({ json }) => {
      const { receivesFrom, now, ...fields } = JSON.parse(json);
      return { ...fields, receivesFrom: receivesFrom && new Date(receivesFrom), now: new Date(now) };
    });
  }

  all(): Promise<StoredEndpoint[]> {
    return this.select('true', []);
  }

  /** Locks the row until the transaction ends. */
  async lock(tenant: string, id: string): Promise<StoredEndpoint | undefined> {
    return (await this.select('tenant = $1 and id = $2 for no key update', [tenant, id]))[0];
  }

  /** Other transactions that count the tenant's endpoints wait until this one ends. */
  async lockAndCount(tenant: string): Promise<number> {
    await this.query('select pg_advisory_xact_lock(hashtext($1), hashtext($2))', [this.table, tenant]);
    const [{ count }] = await this.query<[{ count: string }]>(
      `select count(*)::text from ${this.table} where tenant = $1`,
      [tenant],
    );
    return Number(count);
  }

  /** Names only the columns that have a value, because a pending migration may add the others. */
  async insert(endpoint: NewEndpoint, secret: SealedSecret, headers: SealedHeaders | undefined): Promise<void> {
    const row = { ...endpoint, secrets: JSON.stringify([secret]), headers: JSON.stringify(headers) };
    const given = Object.entries(row).filter(([, value]) => value !== undefined);
    const columns = given.map(([column]) => column).join(', ');
    const places = given.map((_, index) => `$${index + 1}`).join(', ');
    const values = given.map(([, value]) => value);
    await this.query(`insert into ${this.table} (${columns}) values (${places})`, values);
  }

  async delete(id: string): Promise<void> {
    await this.query(`delete from ${this.table} where id = $1`, [id]);
  }

  /** The failures of the old URL do not count against a new one. */
  async setUrl(id: string, url: string): Promise<void> {
    await this.update('url = $2, failing_since = null where id = $1 and url <> $2', [id, url]);
  }

  async setTypes(id: string, types: readonly string[] | undefined): Promise<void> {
    await this.update('types = $2 where id = $1', [id, types]);
  }

  async setDescription(id: string, description: string | undefined): Promise<void> {
    await this.update('description = $2 where id = $1', [id, description]);
  }

  async setHeaders(id: string, headers: SealedHeaders | undefined): Promise<void> {
    await this.update('headers = $2 where id = $1', [id, JSON.stringify(headers)]);
  }

  async setSecrets(id: string, secrets: readonly SealedSecret[]): Promise<void> {
    await this.update('secrets = $2 where id = $1', [id, JSON.stringify(secrets)]);
  }

  async enable(id: string): Promise<void> {
    await this.update('disabled_at = null, disabled_reason = null, failing_since = null where id = $1', [id]);
  }

  /** @returns false if it is already disabled, or has another URL by now. */
  async disable({ id, url }: WebhookEndpoint, reason: WebhookEndpoint['disabledReason']): Promise<boolean> {
    const change = 'disabled_at = now(), disabled_reason = $3 where id = $1 and url = $2 and disabled_at is null';
    return (await this.update(change, [id, url, reason])) !== undefined;
  }

  /** @returns undefined if it was not failing. */
  recordSuccess({ id, url }: WebhookEndpoint): Promise<StoredEndpoint | undefined> {
    return this.update('failing_since = null where id = $1 and url = $2 and failing_since is not null', [id, url]);
  }

  /**
   * Retries are at most about a day apart. After two days without a failure, nothing was sent, so the count starts again.
   *
   * @returns undefined if it has another URL by now.
   */
  recordFailure({ id, url }: WebhookEndpoint): Promise<StoredEndpoint | undefined> {
    const change = `failed_at = now(),
      failing_since = coalesce(case when failed_at > now() - interval '2 days' then failing_since end, now())
      where id = $1 and url = $2`;
    return this.update(change, [id, url]);
  }

  /**
   * Time that is lost to a fault of the sender does not count toward disabling the endpoint. An incident that was already
   * reported is not reported again.
   */
  async recordOwnFault({ id }: WebhookEndpoint, { isReported }: { readonly isReported: boolean }): Promise<void> {
    const times = isReported ? ['failing_since', 'reported_at'] : ['failing_since'];
    const moved = times.map((time) => `${time} = ${time} + (now() - failed_at)`).join(', ');
    await this.update(`${moved}, failed_at = now() where id = $1 and failed_at >= failing_since`, [id]);
  }

  /** Without `failed_at`, the next `recordFailure()` starts the count again. */
  async recordFailedTest({ id, url }: WebhookEndpoint): Promise<void> {
    const change = 'failing_since = now(), failed_at = null where id = $1 and url = $2 and failing_since is null';
    await this.update(change, [id, url]);
  }

  /** @returns false if the current incident is already reported, or has ended. */
  async markReported({ id, url }: WebhookEndpoint): Promise<boolean> {
    const change = `reported_at = clock_timestamp()
      where id = $1 and url = $2 and disabled_at is null and coalesce(reported_at, '-infinity') < failing_since`;
    return (await this.tables.areCurrent()) && (await this.update(change, [id, url])) !== undefined;
  }

  /** @returns false if no incident is reported. */
  async clearReport({ id, url }: WebhookEndpoint): Promise<boolean> {
    const change = 'reported_at = null where id = $1 and url = $2 and reported_at is not null and disabled_at is null';
    return (await this.update(change, [id, url])) !== undefined;
  }

  /** With the wrong keys, no webhook would leave. */
  private async checkKeys(): Promise<void> {
    const newest = await this.select("secrets <> '[]' order by created_at desc limit 100", []);
    const opens = ({ endpoint, secrets }: StoredEndpoint): boolean =>
      secrets.some(({ sealed }) => this.keys.open(sealed, endpoint.id) !== undefined);
    if (newest.length === 0 || newest.some(opens)) return;
    // The advice must spare older secrets that a key still opens.
    const all = await this.select("secrets <> '[]'", []);
    const lost = all.filter((stored) => !opens(stored)).map(({ endpoint }) => `'${endpoint.id}'`);
    const [whose, where] =
      lost.length === all.length ? ['', ''] : [` of ${lost.length} endpoints`, ` where id in (${lost.join(', ')})`];
    throw new ConfigurationError(
      `WebhooksModule: none of the "keys" opens the stored secrets${whose}. Add the key that sealed them. If it is lost, run "update ${this.table} set secrets = '[]'${where}" and rotate each secret. The statement deletes those secrets permanently, and each customer must install the new one.`,
    );
  }

  /** Without an ambient transaction, the caller may still hold a connection, as in `dataSource.transaction()`. */
  private async selectForCaller(condition: string, values: unknown[]): Promise<StoredEndpoint[]> {
    if (this.dataSource.manager.queryRunner !== undefined) return this.select(condition, values);
    const { rows } = await this.tables.explained(this.events.statements.query(this.selectSql(condition), values));
    return rows.map(({ stored }) => parseRow({ stored: String(stored) }));
  }

  private async select(condition: string, values: unknown[]): Promise<StoredEndpoint[]> {
    return (await this.query<StoredRow[]>(this.selectSql(condition), values)).map(parseRow);
  }

  private query<Result>(sql: string, values: unknown[]): Promise<Result> {
    return this.tables.explained(this.dataSource.query(sql, values));
  }

  private selectSql(condition: string): string {
    return `select ${STORED} from ${this.table} e where ${condition}`;
  }

  private async update(change: string, values: unknown[]): Promise<StoredEndpoint | undefined> {
    const [rows] = await this.query<[StoredRow[]]>(`update ${this.table} e set ${change} returning ${STORED}`, values);
    return rows.map(parseRow)[0];
  }
}

/** Whether the endpoint's types include that of the message. */
export function receives({ types }: WebhookEndpoint, message: Record<'type' | 'aggregateType', string>): boolean {
  return types === undefined || types.includes(message.type.slice(MESSAGE_PREFIX.length)) || isTestMessage(message);
}

interface StoredRow {
  readonly stored: string;
}

function parseRow({ stored }: StoredRow): StoredEndpoint {
  const { row, now } = JSON.parse(stored);
  const secrets: readonly SealedSecret[] = row.secrets;
  return {
    endpoint: {
      id: row.id,
      tenant: row.tenant,
      url: row.url,
      ...(row.types && { types: row.types }),
      ...(row.description && { description: row.description }),
      ...(row.headers && { headerNames: row.headers.names }),
      createdAt: new Date(row.created_at),
      ...(row.failing_since && { failingSince: new Date(row.failing_since) }),
      ...(row.disabled_at && { disabledAt: new Date(row.disabled_at), disabledReason: row.disabled_reason }),
    },
    secrets: secrets.filter(({ expiresAtMs = Infinity }) => expiresAtMs > Date.parse(now)),
    sealedHeaders: row.headers,
    reportedAt: row.reported_at && new Date(row.reported_at),
    now: new Date(now),
  };
}

import type { OnApplicationBootstrap, OnModuleInit } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { ConfigurationError, type EventLogService } from '../index.js';
import { EndpointVisibility } from './endpoint-visibility.js';
import * as queries from './endpoints.sql.js';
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
    return this.select(queries.findEndpointsSql(this.table), [ids]);
  }

  async find(id: string): Promise<StoredEndpoint | undefined> {
    return (await this.selectForCaller(queries.findEndpointSql(this.table), [id]))[0];
  }

  ofTenant(tenant: string): Promise<StoredEndpoint[]> {
    return this.selectForCaller(queries.listTenantEndpointsSql(this.table), [tenant]);
  }

  /** Oldest first. */
  async ofTenants(tenants: readonly string[]): Promise<Subscriber[]> {
    const rows: { readonly json: string; readonly id: unknown; readonly version: string | null }[] = await this.query(
      queries.listSubscribersSql(this.table),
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
    return this.select(queries.listEndpointsSql(this.table), []);
  }

  /** Locks the row until the transaction ends. */
  async lock(tenant: string, id: string): Promise<StoredEndpoint | undefined> {
    return (await this.select(queries.lockEndpointSql(this.table), [tenant, id]))[0];
  }

  /** Other transactions that count the tenant's endpoints wait until this one ends. */
  async lockAndCount(tenant: string): Promise<number> {
    await this.query(queries.LOCK_TENANT_SQL, [this.table, tenant]);
    const [{ count }] = await this.query<[{ count: string }]>(queries.countTenantEndpointsSql(this.table), [tenant]);
    return Number(count);
  }

  async insert(endpoint: NewEndpoint, secret: SealedSecret, headers: SealedHeaders | undefined): Promise<void> {
    const { id, tenant, url, types, description } = endpoint;
    const values = [id, tenant, url, types, description, JSON.stringify([secret]), JSON.stringify(headers)];
    await this.query(queries.insertEndpointSql(this.table), values);
  }

  async delete(id: string): Promise<void> {
    await this.query(queries.deleteEndpointSql(this.table), [id]);
  }

  /** The failures of the old URL do not count against a new one. */
  async setUrl(id: string, url: string): Promise<void> {
    await this.update(queries.setUrlSql(this.table), [id, url]);
  }

  async setTypes(id: string, types: readonly string[] | undefined): Promise<void> {
    await this.update(queries.setTypesSql(this.table), [id, types]);
  }

  async setDescription(id: string, description: string | undefined): Promise<void> {
    await this.update(queries.setDescriptionSql(this.table), [id, description]);
  }

  async setHeaders(id: string, headers: SealedHeaders | undefined): Promise<void> {
    await this.update(queries.setHeadersSql(this.table), [id, JSON.stringify(headers)]);
  }

  async setSecrets(id: string, secrets: readonly SealedSecret[]): Promise<void> {
    await this.update(queries.setSecretsSql(this.table), [id, JSON.stringify(secrets)]);
  }

  async enable(id: string): Promise<void> {
    await this.update(queries.enableEndpointSql(this.table), [id]);
  }

  /** @returns false if it is already disabled, or has another URL by now. */
  async disable({ id, url }: WebhookEndpoint, reason: WebhookEndpoint['disabledReason']): Promise<boolean> {
    return (await this.update(queries.disableEndpointSql(this.table), [id, url, reason])) !== undefined;
  }

  /** @returns undefined if it was not failing. */
  recordSuccess({ id, url }: WebhookEndpoint): Promise<StoredEndpoint | undefined> {
    return this.update(queries.recordSuccessSql(this.table), [id, url]);
  }

  /**
   * Retries are at most about a day apart. After two days without a failure, nothing was sent, so the count starts again.
   *
   * @returns undefined if it has another URL by now.
   */
  recordFailure({ id, url }: WebhookEndpoint): Promise<StoredEndpoint | undefined> {
    return this.update(queries.recordFailureSql(this.table), [id, url]);
  }

  /**
   * Time that is lost to a fault of the sender does not count toward disabling the endpoint. An incident that was already
   * reported is not reported again.
   */
  async recordOwnFault({ id }: WebhookEndpoint): Promise<void> {
    await this.update(queries.recordOwnFaultSql(this.table), [id]);
  }

  /** Without `failed_at`, the next `recordFailure()` starts the count again. */
  async recordFailedTest({ id, url }: WebhookEndpoint): Promise<void> {
    await this.update(queries.recordFailedTestSql(this.table), [id, url]);
  }

  /** @returns false if the current incident is already reported, or has ended. */
  async markReported({ id, url }: WebhookEndpoint): Promise<boolean> {
    return (await this.update(queries.markReportedSql(this.table), [id, url])) !== undefined;
  }

  /** @returns false if no incident is reported. */
  async clearReport({ id, url }: WebhookEndpoint): Promise<boolean> {
    return (await this.update(queries.clearReportSql(this.table), [id, url])) !== undefined;
  }

  /** With the wrong keys, no webhook would leave. */
  private async checkKeys(): Promise<void> {
    const newest = await this.select(queries.listNewestWithSecretsSql(this.table), []);
    const opens = ({ endpoint, secrets }: StoredEndpoint): boolean =>
      secrets.some(({ sealed }) => this.keys.open(sealed, endpoint.id) !== undefined);
    if (newest.length === 0 || newest.some(opens)) return;
    // The advice must spare older secrets that a key still opens.
    const all = await this.select(queries.listAllWithSecretsSql(this.table), []);
    const lost = all.filter((stored) => !opens(stored)).map(({ endpoint }) => `'${endpoint.id}'`);
    const [whose, where] =
      lost.length === all.length ? ['', ''] : [` of ${lost.length} endpoints`, ` where id in (${lost.join(', ')})`];
    throw new ConfigurationError(
      `WebhooksModule: none of the "keys" opens the stored secrets${whose}. Add the key that sealed them. If it is lost, run "update ${this.table} set secrets = '[]'${where}" and rotate each secret. The statement deletes those secrets permanently, and each customer must install the new one.`,
    );
  }

  /** Without an ambient transaction, the caller may still hold a connection, as in `dataSource.transaction()`. */
  private async selectForCaller(sql: string, values: unknown[]): Promise<StoredEndpoint[]> {
    if (this.dataSource.manager.queryRunner !== undefined) return this.select(sql, values);
    const { rows } = await this.tables.explained(this.events.statements.query(sql, values));
    return rows.map(({ stored }) => parseRow({ stored: String(stored) }));
  }

  private async select(sql: string, values: unknown[]): Promise<StoredEndpoint[]> {
    return (await this.query<StoredRow[]>(sql, values)).map(parseRow);
  }

  private query<Result>(sql: string, values: unknown[]): Promise<Result> {
    return this.tables.explained(this.dataSource.query(sql, values));
  }

  private async update(sql: string, values: unknown[]): Promise<StoredEndpoint | undefined> {
    const [rows] = await this.query<[StoredRow[]]>(sql, values);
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

import type { OnModuleInit } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../index.js';
import { endpointTable, webhookSchemaSql } from './endpoint-migration.js';
import type { KeyRing } from './key-ring.js';
import type { WebhooksModuleOptions } from './webhook-options.js';

/** A URL at which a customer receives webhooks. */
export interface WebhookEndpoint {
  readonly id: string;
  readonly tenant: string;
  readonly url: string;
  /** The event types that it receives. Undefined means all, including those that are added later. */
  readonly types?: readonly string[];
  readonly createdAt: Date;
  /** Set while every request since this time has failed. */
  readonly failingSince?: Date;
  readonly disabledAt?: Date;
  /** `manual`: by `disable()`. `gone`: it responded 410. `failing`: it had only failed for `disableAfterMs`. */
  readonly disabledReason?: 'manual' | 'gone' | 'failing';
}

export interface SealedSecret {
  readonly sealed: string;
  /** Set once it has been replaced. */
  readonly expiresAtMs?: number;
}

export interface StoredEndpoint {
  readonly endpoint: WebhookEndpoint;
  /** Those that have not expired, newest first. */
  readonly secrets: readonly SealedSecret[];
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

/** A StoredEndpoint as text, so that the application's type parsers do not change it. */
const STORED = `json_strip_nulls(json_build_object('secrets', secrets, 'now', clock_timestamp(), 'endpoint', json_build_object(
  'id', id, 'tenant', tenant, 'url', url, 'types', types, 'createdAt', created_at, 'failingSince', failing_since,
  'disabledAt', disabled_at, 'disabledReason', disabled_reason)))::text as stored`;
const TIMES: readonly string[] = ['now', 'createdAt', 'failingSince', 'disabledAt'];

/** The table of endpoints. Its statements join the ambient transaction, and find rows by id or by tenant. */
export class EndpointStore implements OnModuleInit {
  private readonly table: string;

  constructor(
    private readonly dataSource: DataSource,
    private readonly keys: KeyRing,
    private readonly options: Pick<WebhooksModuleOptions, 'schema' | 'migrate'>,
  ) {
    this.table = endpointTable(options);
  }

  async onModuleInit(): Promise<void> {
    const found: unknown[] = await this.dataSource.query('select 1 where to_regclass($1) is not null', [this.table]);
    if (found.length > 0) return this.checkKeys();
    if (this.options.migrate !== 'auto') {
      throw new ConfigurationError(
        `The table ${this.table} does not exist. Add ...webhookMigrations() to the migrations of the DataSource and run them, or set migrate: 'auto' in WebhooksModule.`,
      );
    }
    await this.dataSource.transaction(async (manager) => {
      await manager.query('select pg_advisory_xact_lock(hashtext($1))', [this.table]);
      await manager.query(webhookSchemaSql(this.options));
    });
  }

  byIds(ids: readonly string[]): Promise<StoredEndpoint[]> {
    return this.select('id = any ($1::uuid[])', [ids]);
  }

  ofTenant(tenant: string): Promise<StoredEndpoint[]> {
    return this.select('tenant = $1 order by created_at, id', [tenant]);
  }

  /** Oldest first. */
  async ofTenants(tenants: readonly string[]): Promise<Subscriber[]> {
    const rows: { readonly json: string }[] = await this.dataSource.query(
      `select json_strip_nulls(json_build_object('id', id, 'tenant', tenant, 'types', types,
        'receivesFrom', receives_from, 'now', clock_timestamp()))::text as json
      from ${this.table} where tenant = any ($1::text[]) order by created_at, id`,
      [tenants],
    );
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

  async insert({ id, tenant, url, types }: Omit<WebhookEndpoint, 'createdAt'>, secret: SealedSecret): Promise<void> {
    const sql = `insert into ${this.table} (id, tenant, url, types, secrets) values ($1, $2, $3, $4, $5)`;
    await this.dataSource.query(sql, [id, tenant, url, types, JSON.stringify([secret])]);
  }

  async delete(id: string): Promise<void> {
    await this.dataSource.query(`delete from ${this.table} where id = $1`, [id]);
  }

  /** The failures of the old URL do not count against a new one. */
  async setUrl(id: string, url: string): Promise<void> {
    await this.update('url = $2, failing_since = null where id = $1 and url <> $2', [id, url]);
  }

  async setTypes(id: string, types: readonly string[] | undefined): Promise<void> {
    await this.update('types = $2 where id = $1', [id, types]);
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

  async recordSuccess({ id, url }: WebhookEndpoint): Promise<void> {
    await this.update('failing_since = null where id = $1 and url = $2 and failing_since is not null', [id, url]);
  }

  /**
   * Retries are at most about a day apart. After two days without a failure, nothing was sent, so the count starts again.
   *
   * @returns for how many milliseconds the URL has been failing.
   */
  async recordFailure({ id, url }: WebhookEndpoint): Promise<number> {
    const change = `failed_at = now(),
      failing_since = coalesce(case when failed_at > now() - interval '2 days' then failing_since end, now())
      where id = $1 and url = $2`;
    const stored = await this.update(change, [id, url]);
    return stored === undefined ? 0 : Number(stored.now) - Number(stored.endpoint.failingSince);
  }

  /** With the wrong keys, no webhook would leave, and health does not report the failures of endpoints. */
  private async checkKeys(): Promise<void> {
    const newest = await this.select("secrets <> '[]' order by created_at desc limit 100", []);
    const opens = ({ endpoint, secrets }: StoredEndpoint): boolean =>
      secrets.some(({ sealed }) => this.keys.open(sealed, endpoint.id) !== undefined);
    if (newest.length === 0 || newest.some(opens)) return;
    throw new ConfigurationError(
      `WebhooksModule: none of the "keys" opens the stored secrets. Add the key that sealed them. If it is lost, run "update ${this.table} set secrets = '[]'" and rotate each secret.`,
    );
  }

  private async select(condition: string, values: unknown[]): Promise<StoredEndpoint[]> {
    const rows = await this.dataSource.query(`select ${STORED} from ${this.table} where ${condition}`, values);
    return rows.map(parseRow);
  }

  private async update(change: string, values: unknown[]): Promise<StoredEndpoint | undefined> {
    const [rows] = await this.dataSource.query(`update ${this.table} set ${change} returning ${STORED}`, values);
    return rows.map(parseRow)[0];
  }
}

function parseRow(row: { readonly stored: string }): StoredEndpoint {
  const stored: StoredEndpoint = JSON.parse(row.stored, (key, value) =>
    TIMES.includes(key) ? new Date(value) : value,
  );
  const secrets = stored.secrets.filter(({ expiresAtMs = Infinity }) => expiresAtMs > stored.now.getTime());
  return { ...stored, secrets };
}

import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../../core/database/application-clients.js';
import { findHiddenEndpoints } from '../../core/database/hidden-endpoints.js';
import { SqlRow } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { type DestinationMarks, listMarks } from '../../core/dispatch/diagnostics/unconfigured.js';
import { scheduledDestinations } from '../../core/scheduled/scheduled-tables.js';
import { type ApiAccess, findApiAccess } from '../../core/schema/api-roles.js';
import { type FoundIndex, findByDefinition, findIndex } from '../../core/schema/find-index.js';
import { findTriggerObstacle, type TriggerObstacle } from '../../core/schema/order-trigger.js';
import { READ_SAMPLED_SQL } from '../../core/schema/sampling.sql.js';
import type { IndexBuild } from '../../core/schema/step-plan.js';
import { detectPooler } from '../../core/support/detect-pooler.js';
import { UnexpectedStateError } from '../../core/support/errors.js';
import { withConnection } from '../../core/transaction/owned-transaction.js';
import { NAME_SLOT_SQL } from '../../wal/control/replication-slot.sql.js';
import { DestinationState, listDestinations } from '../destinations/destination.service.js';
import { isEmptySql } from '../partitions/convert-log.sql.js';
import { type LogLayout, readLogLayout } from '../partitions/log-layout.js';
import { queryRows } from '../query-rows.js';
import { findEndpointTables } from '../webhook-tenants.js';
import * as sql from './inspection.sql.js';
import { readRelaySurroundingsSql } from './replication.sql.js';

/** The names are ready for SQL. Those of tables are qualified. */
interface IndexTarget {
  readonly index: string;
  readonly table: string;
  readonly isPartitioned: boolean;
  readonly partitions: readonly string[];
}

interface DeadLetterCount {
  readonly destination: string;
  readonly endpoint: string | undefined;
  readonly count: number;
}

/** `role` can use `relation` because of a grant to `grantee`. Relation and grantee are quoted for SQL. */
/** The server settings, slot and publication that the WAL relay depends on. */
export interface Replication {
  /** The name of this outbox's slot and publication, even if they do not exist. */
  readonly slot: string;
  readonly walLevel: string;
  readonly canDecode: boolean;
  readonly maxSlots: number;
  /** The number of slots on the whole server. */
  readonly slots: number;
  readonly mayReplicate: boolean;
  /** Most WAL that the server keeps for a slot; undefined without a limit. */
  readonly keptBytes: number | undefined;
  /** The idle time after which PostgreSQL invalidates a slot; undefined without a limit. */
  readonly idleTimeoutMs: number | undefined;
  /** The slot exists, but the relay table does not refer to it. */
  readonly isLeftOver: boolean;
  readonly isLogPartitioned: boolean;
  readonly publication:
    | {
        readonly inserts: boolean;
        readonly byRoot: boolean;
        readonly hasLog: boolean;
        readonly hasFilter: boolean;
        readonly hasColumns: boolean;
      }
    | undefined;
}

export class DatabaseInspection {
  private readonly client: DataSourceClient;

  constructor(private readonly dataSource: DataSource) {
    this.client = new DataSourceClient(dataSource);
  }

  async clock(): Promise<Date> {
    return (await this.one<{ now: Date }>(sql.READ_CLOCK_SQL)).now;
  }

  /** Equal for two connections to the same database, whatever address they use. */
  async identity(): Promise<string> {
    return (await this.one<{ identity: string }>(sql.READ_SESSION_SQL)).identity;
  }

  /** Describes each table of webhook endpoints whose policy hides rows from this role, or fails without a tenant. */
  async hiddenEndpoints(): Promise<string[]> {
    const problems: string[] = [];
    for (const table of await findEndpointTables(this.client)) {
      const found = await findHiddenEndpoints(this.client, table, 'any');
      if (found !== undefined) problems.push(found);
    }
    return problems;
  }

  /** False on SQLite. */
  async isStandby(): Promise<boolean> {
    if (this.dataSource.options.type !== 'postgres') return false;
    return (await this.one<{ isStandby: boolean }>(sql.READ_SESSION_SQL)).isStandby;
  }

  apiAccess(relations: readonly string[]): Promise<ApiAccess | undefined> {
    return findApiAccess(this.dataSource, relations);
  }

  triggerObstacle(names: OutboxNames): Promise<TriggerObstacle | undefined> {
    return findTriggerObstacle(this.client, names);
  }

  /** The columns whose values the planner's statistics keep or will keep, each with the statement that ends this. */
  sampledColumns(relations: readonly string[]): Promise<readonly Record<'name' | 'statement', string>[]> {
    return this.all(READ_SAMPLED_SQL, [relations]);
  }

  /** `used` counts the connections to all databases. */
  connections(): Promise<{ readonly allowed: number; readonly used: number; readonly listening: number }> {
    return this.one(sql.READ_CONNECTIONS_SQL);
  }

  /** The server's durability settings, by name. */
  async durability(): Promise<SqlRow> {
    return (await this.client.query(sql.READ_DURABILITY_SQL, [])).rows[0] ?? {};
  }

  /** @param names quoted and qualified. */
  async validIndexes(names: readonly string[]): Promise<readonly string[]> {
    return (await this.all<{ name: string }>(sql.READ_VALID_INDEXES_SQL, [names])).map(({ name }) => name);
  }

  findIndex(build: IndexBuild): Promise<FoundIndex | undefined> {
    return withConnection(this.dataSource, (runner) => findIndex(runner, build));
  }

  findByDefinition(build: IndexBuild): Promise<FoundIndex | undefined> {
    return withConnection(this.dataSource, (runner) => findByDefinition(runner, build));
  }

  /** Undefined if the table is missing. */
  async indexTarget({ table, index }: IndexBuild): Promise<IndexTarget | undefined> {
    return (await this.all<IndexTarget>(sql.READ_INDEX_TARGET_SQL, [table, index]))[0];
  }

  logLayout(names: OutboxNames): Promise<LogLayout> {
    return readLogLayout(this.client, names);
  }

  /** @param partition unquoted name of a partition of the log. */
  async isEmpty(names: OutboxNames, partition: string): Promise<boolean> {
    return (await this.one<{ isEmpty: boolean }>(isEmptySql(names, names.table(partition)))).isEmpty;
  }

  async vacuum(names: OutboxNames): Promise<{
    readonly isOn: boolean;
    readonly deadRows: number;
    readonly liveRows: number;
    /** 0 if no other transaction is open. */
    readonly oldestTransactionMs: number;
  }> {
    return this.one(sql.readVacuumSql(names));
  }

  /** An age is undefined if there is no event or no dead letter. */
  ages(names: OutboxNames): Promise<{ readonly oldestEventMs?: number; readonly oldestDeadMs?: number }> {
    return this.one(sql.readAgesSql(names));
  }

  /** Counts by destination and endpoint, oldest first. */
  oldDeadLetters(names: OutboxNames, olderThanMs: number): Promise<readonly DeadLetterCount[]> {
    return this.all(sql.countOldDeadLettersSql(names), [olderThanMs]);
  }

  /** The destinations with pending deliveries or dead letters. */
  async queuedDestinations(names: OutboxNames): Promise<readonly string[]> {
    const rows = await this.all<{ destination: string }>(sql.queuedDestinationsSql(names));
    return rows.map(({ destination }) => destination);
  }

  destinations(names: OutboxNames): Promise<readonly DestinationState[]> {
    return listDestinations(this.client, names);
  }

  scheduledDestinations(names: OutboxNames): Promise<readonly string[]> {
    return scheduledDestinations(this.client, names);
  }

  destinationMarks(names: OutboxNames): Promise<DestinationMarks> {
    return listMarks(this.client, names);
  }

  async replication(names: OutboxNames): Promise<Replication> {
    const [named] = await this.all<{ name: string }>(NAME_SLOT_SQL, [names.event]);
    const slot = named?.name ?? '';
    const row = await this.one<Omit<Replication, 'slot'>>(readRelaySurroundingsSql(names), [slot]);
    return { slot, ...row, publication: row.publication && JSON.parse(String(row.publication)) };
  }

  async isPooled(): Promise<boolean> {
    return withConnection(this.dataSource, async (runner) => detectPooler(await runner.connect()));
  }

  private async one<Row>(text: string, values?: readonly unknown[]): Promise<Row> {
    const [row] = await this.all<Row>(text, values);
    if (row === undefined) throw new UnexpectedStateError('the tables do not exist');
    return row;
  }

  private async all<Row>(text: string, values: readonly unknown[] = []): Promise<readonly Row[]> {
    return queryRows(this.client, text, values);
  }
}

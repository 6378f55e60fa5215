import type { EntityManager } from 'typeorm';
import type { Dialect } from '../../../core/database/dialect.js';
import type { SqlClient, SqlRow } from '../../../core/database/sql.js';
import type { InboxNames } from '../../../core/database/table-names.js';
import { type Arrival, restore } from './arrival.js';
import * as queries from './holds.sql.js';
import {
  type MessageFailure,
  type ParkedKey,
  type ParkedMessage,
  toParkedKey,
  toParkedMessage,
} from './parked-rows.js';

/** The parked messages of one consumer and aggregate that must run in order. */
export interface Line {
  readonly consumer: string;
  readonly digest: string;
}

/** A parked message with what a redrive needs to know. */
export interface RedrivenMessage extends ParkedMessage {
  /** Undefined if later events pass it. */
  readonly line: Line | undefined;
  /** Whether an earlier message holds its aggregate. */
  readonly isBehind: boolean;
  readonly isUntried: boolean;
}

/** A parked message that holds its aggregate. */
export interface Holder extends ParkedKey {
  readonly eventType: string | undefined;
  /** How many messages wait behind it. */
  readonly followers: number;
}

/** The outcome of a discard or a release. */
export interface Unblocked {
  readonly count: number;
  /** The lines that have lost their first message. */
  readonly lines: readonly Line[];
}

type Statement = (names: InboxNames, on: Dialect) => string;

/** Reads and changes the lines of parked messages, which holds.sql.ts describes. Each call commits separately, except `lock`. */
export class HoldStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: InboxNames,
    private readonly dialect: Dialect,
  ) {}

  async read(id: string): Promise<RedrivenMessage | undefined> {
    return (await this.query(queries.readParkedSql, id)).map(toRedrivenMessage)[0];
  }

  /** The first message of a line. @param fromId an id that no message of the line is known to precede. */
  async next({ consumer, digest }: Line, fromId = '0'): Promise<RedrivenMessage | undefined> {
    return (await this.query(queries.readNextHeldSql, consumer, digest, fromId)).map(toRedrivenMessage)[0];
  }

  /**
   * Locks a message in its handler's transaction, and returns its current place. Undefined if it is no longer parked.
   *
   * @param digest of the line that a message in no line must not pass.
   */
  async lock(
    manager: EntityManager,
    { id, messageId }: ParkedKey,
    digest: string | undefined,
  ): Promise<{ readonly isInLine: boolean; readonly isBehind: boolean } | undefined> {
    const sql = queries.lockForRedriveSql(this.names, this.dialect);
    const [row]: SqlRow[] = await manager.query(...this.dialect.bind(sql, [id, messageId, digest ?? null]));
    return row && { isInLine: row.hold !== null, isBehind: Boolean(row.is_behind) };
  }

  /** Stores the failure of a redrive. Returns the number of attempts, or undefined if the message is no longer parked. */
  async parkAgain(
    { id, messageId }: ParkedKey,
    { error, aggregateDigest, holds }: MessageFailure,
    addedAttempts: number,
  ): Promise<number | undefined> {
    const values = [id, messageId, error, aggregateDigest ?? null, addedAttempts, holds ? 'holds' : null];
    const [row] = await this.query(queries.parkAgainSql, ...values);
    return row && Number(row.attempts);
  }

  async removeRedriven({ id, messageId }: ParkedKey): Promise<void> {
    await this.query(queries.removeRedrivenSql, id, messageId);
  }

  async discard(ids: readonly string[]): Promise<Unblocked> {
    return this.toUnblocked(await this.query(queries.discardParkedSql, this.dialect.bindIds(ids)));
  }

  /** Lets later events pass these messages. It ignores one that holds nothing, and one that only waits behind another. */
  async release(ids: readonly string[]): Promise<Unblocked> {
    return this.toUnblocked(await this.query(queries.releaseParkedSql, this.dialect.bindIds(ids)));
  }

  async countUntried({ consumer, digest }: Line): Promise<number> {
    return Number((await this.query(queries.countUntriedSql, consumer, digest))[0]?.total);
  }

  /** How many other messages get their turn when these are redriven, discarded or released. */
  async countFollowers(ids: readonly string[]): Promise<number> {
    return Number((await this.query(queries.countFollowersSql, this.dialect.bindIds(ids)))[0]?.total);
  }

  /** The oldest holders of one consumer or of all, and how many there are. */
  async holders(
    consumer: string | undefined,
    limit: number,
  ): Promise<{ readonly holders: readonly Holder[]; readonly total: number }> {
    const rows = await this.query(queries.listHoldersSql, consumer ?? null, limit);
    const holders = rows.map((row) => ({
      ...toParkedKey(row),
      eventType: row.event_type == null ? undefined : String(row.event_type),
      followers: Number(row.followers),
    }));
    return { holders, total: Number(rows[0]?.total ?? 0) };
  }

  private async toUnblocked(rows: readonly SqlRow[]): Promise<Unblocked> {
    const firstRemoved = new Map<string, SqlRow>();
    for (const row of rows.toSorted((one, other) => Number(other.id) - Number(one.id))) {
      if (row.aggregate_digest !== null) firstRemoved.set(`${row.aggregate_digest}${row.consumer_name}`, row);
    }
    const lines: Line[] = [];
    for (const row of [...firstRemoved.values()].reverse()) {
      const earlier = await this.query(queries.findEarlierSql, row.consumer_name, row.aggregate_digest, row.id);
      if (earlier.length === 0) lines.push(lineOf(row));
    }
    return { count: rows.length, lines };
  }

  private async query(statement: Statement, ...values: unknown[]): Promise<readonly SqlRow[]> {
    return (await this.client.query(...this.dialect.bind(statement(this.names, this.dialect), values))).rows;
  }
}

function lineOf(row: SqlRow): Line {
  return { consumer: String(row.consumer_name), digest: String(row.aggregate_digest) };
}

function toRedrivenMessage(row: SqlRow): RedrivenMessage {
  return {
    ...toParkedMessage(row),
    line: row.hold === null ? undefined : lineOf(row),
    isBehind: Boolean(row.is_behind),
    isUntried: row.hold === 'waits',
    arrival: row.arrival === null ? undefined : restore<Arrival>(row.arrival as Uint8Array),
  };
}

import type { EntityManager } from 'typeorm';
import { type Dialect, POSTGRES, SQLITE } from '../../../core/database/dialect.js';
import { classify, type FailureCause } from '../../../core/database/failure-cause.js';
import { byteaText } from '../../../core/database/pg-native.js';
import type { SqlClient, SqlRow } from '../../../core/database/sql.js';
import type { InboxNames } from '../../../core/database/table-names.js';
import type { RawMessage } from '../../../formats/message.js';
import { encodeArrival } from './arrival.js';
import * as queries from './failed-messages.sql.js';
import { HoldStore } from './hold-store.js';
import { compareParkedSql, parkBehindSql } from './holds.sql.js';
import {
  type FailedMessageKey,
  type MessageFailure,
  type ParkedKey,
  type ParkedMessage,
  toParkedKey,
  toParkedMessage,
} from './parked-rows.js';

/** Selects parked messages. All given conditions must hold. Only `ids` selects a message that waits behind another. */
export interface ParkedMessageFilter {
  readonly consumer?: string | undefined;
  readonly ids?: readonly string[] | undefined;
  /** The cause of a group of `ParkedMessageService.failures()`. */
  readonly cause?: string | undefined;
}

/** Parked messages of one consumer that share a cause. */
export interface ParkedGroup extends FailureCause {
  readonly state: 'parked';
  readonly consumer: string;
}

interface Database extends Dialect {
  readonly defer: (names: InboxNames) => string;
  readonly prune: (names: InboxNames) => string;
  bindBytes(bytes: Buffer): unknown;
  bindAge(olderThanMs: number): unknown;
}

const ON_POSTGRES: Database = {
  ...POSTGRES,
  defer: queries.deferMessageSql,
  prune: queries.pruneFailuresSql,
  bindBytes: byteaText,
  bindAge: (olderThanMs) => olderThanMs,
};

const ON_SQLITE: Database = {
  ...SQLITE,
  defer: queries.deferMessageOnSqliteSql,
  prune: queries.pruneFailuresOnSqliteSql,
  bindBytes: (bytes) => bytes,
  bindAge: (olderThanMs) => `-${olderThanMs / 1000} seconds`,
};

/**
 * Stores the messages that a consumer could not process, on PostgreSQL or SQLite. Each call commits separately from the
 * transaction that failed. Parking a message again updates its row.
 */
export class FailedMessageStore {
  readonly holds: HoldStore;

  constructor(
    private readonly client: SqlClient,
    private readonly names: InboxNames,
    private readonly dialect: Database,
  ) {
    this.holds = new HoldStore(client, names, dialect);
  }

  static onPostgres(client: SqlClient, names: InboxNames): FailedMessageStore {
    return new FailedMessageStore(client, names, ON_POSTGRES);
  }

  static onSqlite(client: SqlClient, names: InboxNames): FailedMessageStore {
    return new FailedMessageStore(client, names, ON_SQLITE);
  }

  /** Counts one more failure and returns the total. */
  async count(failure: MessageFailure): Promise<number> {
    const rows = await this.query(queries.countFailureSql, failureValues(failure));
    return Number(rows[0]?.attempts);
  }

  /** Records a deferral without counting it. Returns the ms since the first deferral, or since the last failure. */
  async defer(failure: MessageFailure): Promise<number> {
    const rows = await this.query(this.dialect.defer, failureValues(failure));
    return Number(rows[0]?.age_ms);
  }

  /** Returns the number of failures. Uses the handler's connection. */
  async countOf(manager: EntityManager, { consumer, messageId }: FailedMessageKey): Promise<number> {
    const rows: SqlRow[] = await manager.query(
      ...this.dialect.bind(queries.readFailureCountSql(this.names), [consumer, messageId]),
    );
    return Number(rows[0]?.attempts ?? 0);
  }

  /** Like `countOf`, for use outside a handler. */
  async attemptsOf({ consumer, messageId }: FailedMessageKey): Promise<number> {
    const rows = await this.query(queries.readFailureCountSql, [consumer, messageId]);
    return Number(rows[0]?.attempts ?? 0);
  }

  /** Removes the count of a message that is not parked. Returns 1, or 0 if there was none. */
  async forget({ consumer, messageId }: FailedMessageKey): Promise<number> {
    return (await this.query(queries.forgetFailureSql, [consumer, messageId])).length;
  }

  /** Returns false, and changes nothing, if another body is parked under the same id. */
  async park(failure: MessageFailure, message: RawMessage): Promise<boolean> {
    const values = [...this.parkedValues(failure, message), failure.holds ? 'holds' : null];
    return (await this.query(queries.parkMessageSql, values)).length > 0;
  }

  /**
   * Parks a message behind those that hold its aggregate. One that is already parked keeps its place.
   *
   * @returns `taken` if another body is parked under the id; `again` if the message must look for a holder again.
   */
  async parkBehind(row: MessageFailure, message: RawMessage): Promise<'parked' | 'taken' | 'again'> {
    const values = this.parkedValues(row, message);
    if ((await this.query(parkBehindSql, values)).length > 0) return 'parked';
    const [own] = await this.query(compareParkedSql, [
      row.consumer,
      row.messageId,
      this.dialect.bindBytes(message.body),
    ]);
    if (own !== undefined) return own.is_same ? 'parked' : 'taken';
    // The row of an earlier failure has an id that could put the message ahead of the holder.
    await this.forget(row);
    return 'again';
  }

  /** Whether this very message is parked. Uses the handler's connection. */
  async isParked(manager: EntityManager, { consumer, messageId }: FailedMessageKey, body: Buffer): Promise<boolean> {
    const values = [consumer, messageId, this.dialect.bindBytes(body)];
    const [own]: SqlRow[] = await manager.query(...this.dialect.bind(compareParkedSql(this.names), values));
    return Boolean(own?.is_same);
  }

  async unpark({ consumer, messageId }: FailedMessageKey): Promise<void> {
    await this.query(queries.removeMessageSql, [consumer, messageId]);
  }

  /** @param filter with `heldBy`, it selects the messages that wait behind that one. `after` is the last id of the previous page. */
  async list(
    filter: ParkedMessageFilter & { readonly heldBy?: string | undefined; readonly after?: string | undefined },
    limit: number,
  ): Promise<readonly ParkedMessage[]> {
    const values = [...(await this.filterValues(filter)), limit, filter.after ?? '0'];
    const rows = await (filter.heldBy === undefined
      ? this.query(queries.listParkedSql, values)
      : this.query(queries.listFollowersSql, [...values, filter.heldBy]));
    return rows.map(toParkedMessage);
  }

  /** What an action selects. A discard or a release takes a message that was never tried only by its id, even if it is the first of its aggregate. */
  async keys(filter: ParkedMessageFilter, action?: 'redrive' | 'discard' | 'release'): Promise<readonly ParkedKey[]> {
    const skipsUntried = action === 'discard' || action === 'release';
    const values = [
      ...(await this.filterValues(filter, skipsUntried)),
      Number(skipsUntried),
      Number(action === 'release'),
    ];
    return (await this.query(queries.listParkedKeysSql, values)).map(toParkedKey);
  }

  async groups(): Promise<readonly ParkedGroup[]> {
    const groups = new Map<string, ParkedGroup>();
    for await (const row of this.parkedErrors()) {
      const [consumer, example] = [String(row.consumer_name), String(row.last_error)];
      const { cause, pattern } = classify(example);
      const parkedAt = new Date(row.parked_at as string | Date); // text on SQLite
      const { count, oldest } = groups.get(cause + consumer) ?? { count: 0, oldest: parkedAt };
      groups.set(cause + consumer, {
        state: 'parked',
        consumer,
        cause,
        pattern,
        example,
        count: count + 1,
        oldest: parkedAt < oldest ? parkedAt : oldest,
      });
    }
    return [...groups.values()].sort((one, other) => other.count - one.count);
  }

  /** Deletes old failures of messages that were not parked, and returns their number. */
  async prune(olderThanMs: number, batchSize: number): Promise<number> {
    const { prune, bindAge } = this.dialect;
    return (await this.query(prune, [bindAge(olderThanMs), batchSize])).length;
  }

  private async query(
    statement: (names: InboxNames, on: Dialect) => string,
    values: readonly unknown[],
  ): Promise<readonly SqlRow[]> {
    return (await this.client.query(...this.dialect.bind(statement(this.names, this.dialect), values))).rows;
  }

  private parkedValues(failure: MessageFailure, { source, contentType, headers, body }: RawMessage): unknown[] {
    const { bindBytes } = this.dialect;
    const arrival = failure.arrival ? bindBytes(encodeArrival(failure.arrival)) : null;
    return [...failureValues(failure), source, contentType, JSON.stringify(headers), bindBytes(body), arrival];
  }

  private async *parkedErrors(): AsyncGenerator<SqlRow> {
    for (let after: unknown = 0; after !== undefined;) {
      const rows = await this.query(queries.listParkedErrorsSql, [after]);
      yield* rows;
      after = rows.at(-1)?.id;
    }
  }

  private async filterValues({ consumer, ids, cause }: ParkedMessageFilter, skipsUntried = false): Promise<unknown[]> {
    const selected = cause === undefined ? ids : await this.idsWith(cause.toLowerCase(), ids, skipsUntried);
    return [consumer ?? null, selected === undefined ? null : this.dialect.bindIds(selected)];
  }

  private async idsWith(
    cause: string,
    among: readonly string[] | undefined,
    skipsUntried: boolean,
  ): Promise<readonly string[]> {
    const ids = new Set<string>();
    for await (const row of this.parkedErrors()) {
      if (skipsUntried && among === undefined && row.hold === 'waits') continue;
      if (classify(String(row.last_error)).cause === cause) ids.add(String(row.id));
    }
    return among?.filter((id) => ids.has(id)) ?? [...ids];
  }
}

function failureValues({ consumer, messageId, eventType, error, aggregateDigest }: MessageFailure): unknown[] {
  return [consumer, messageId, eventType ?? null, error, aggregateDigest ?? null];
}

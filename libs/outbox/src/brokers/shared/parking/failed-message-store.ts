import type { EntityManager } from 'typeorm';
import { classify, type FailureCause } from '../../../core/database/failure-cause.js';
import { byteaText } from '../../../core/database/pg-native.js';
import { type SqlClient, type SqlRow, withQuestionMarks } from '../../../core/database/sql.js';
import type { InboxNames } from '../../../core/database/table-names.js';
import type { OrderDigests } from '../../../core/inbox/order-digests.js';
import type { RawMessage } from '../../../formats/message.js';
import * as queries from './failed-messages.sql.js';

/** Identifies a failed message. Each consumer has at most one row for a message id. */
export interface FailedMessageKey {
  /** At most 100 characters. */
  readonly consumer: string;
  /** The event's id, or a digest of the message if it has none. At most 255 characters. */
  readonly messageId: string;
}

export interface MessageFailure extends FailedMessageKey {
  readonly eventType: string | undefined;
  /** Contains only characters that a text column can store. */
  readonly error: string;
  /** @internal */
  readonly aggregateDigest?: string | undefined;
}

/** A message that is held until an operator redrives or discards it. */
export interface ParkedMessage extends MessageFailure, RawMessage {
  readonly id: string;
  readonly attempts: number;
  readonly parkedAt: Date;
}

export type ParkedKey = Pick<ParkedMessage, 'id' | 'consumer' | 'messageId' | 'parkedAt'>;

/** Selects parked messages. All given conditions must hold. */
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

/** Returns the id of a newer event of the aggregate that the consumer has processed, if any. Uses the handler's connection. */
export type FindNewer = (
  manager: EntityManager,
  message: FailedMessageKey,
  digests: Omit<OrderDigests, 'own'>,
) => Promise<string | undefined>;

interface ScannedMessage {
  readonly message_id: string;
  readonly aggregate_digest: string;
  readonly order_digest: string | null;
  readonly newer: string | null;
  readonly since: string;
}

type Dialect = typeof POSTGRES;

const POSTGRES = {
  count: queries.countFailureSql,
  defer: queries.deferMessageSql,
  countOf: queries.readFailureCountSql,
  scan: queries.scanNewerRecordsSql,
  newer: queries.findNewerRecordSql,
  forget: queries.forgetFailureSql,
  park: queries.parkMessageSql,
  list: queries.listParkedSql,
  keys: queries.listParkedKeysSql,
  errors: queries.listParkedErrorsSql,
  remove: queries.removeParkedSql,
  prune: queries.pruneFailuresSql,
  bindIds: (ids: readonly string[]): unknown => ids,
  bindBytes: (bytes: Buffer): unknown => byteaText(bytes),
  bindAge: (olderThanMs: number): unknown => olderThanMs,
};

const SQLITE: Dialect = {
  count: (names) => withQuestionMarks(queries.countFailureSql(names)),
  defer: (names) => withQuestionMarks(queries.deferMessageOnSqliteSql(names)),
  countOf: (names) => withQuestionMarks(queries.readFailureCountSql(names)),
  scan: queries.scanNewerRecordsOnSqliteSql,
  newer: queries.findNewerRecordOnSqliteSql,
  forget: queries.forgetFailureOnSqliteSql,
  park: (names) => withQuestionMarks(queries.parkMessageOnSqliteSql(names)),
  list: queries.listParkedOnSqliteSql,
  keys: queries.listParkedKeysOnSqliteSql,
  errors: (names) => withQuestionMarks(queries.listParkedErrorsSql(names)),
  remove: queries.removeParkedOnSqliteSql,
  prune: queries.pruneFailuresOnSqliteSql,
  bindIds: (ids) => JSON.stringify(ids),
  bindBytes: (bytes) => bytes,
  bindAge: (olderThanMs) => `-${olderThanMs / 1000} seconds`,
};

/**
 * Stores the messages that a consumer could not process, on PostgreSQL or SQLite. Each call commits separately from the
 * transaction that failed. Parking a message again updates its row.
 */
export class FailedMessageStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: InboxNames,
    private readonly dialect: Dialect,
  ) {}

  static onPostgres(client: SqlClient, names: InboxNames): FailedMessageStore {
    return new FailedMessageStore(client, names, POSTGRES);
  }

  static onSqlite(client: SqlClient, names: InboxNames): FailedMessageStore {
    return new FailedMessageStore(client, names, SQLITE);
  }

  /** Counts one more failure and returns the total. */
  async count(failure: MessageFailure): Promise<number> {
    const rows = await this.query(this.dialect.count(this.names), failureValues(failure));
    return Number(rows[0]?.attempts);
  }

  /** Records a deferral without counting it. Returns the ms since the first deferral, or since the last failure. */
  async defer(failure: MessageFailure): Promise<number> {
    const rows = await this.query(this.dialect.defer(this.names), failureValues(failure));
    return Number(rows[0]?.age_ms);
  }

  /** Returns the number of failures. Unlike the other methods, it uses the handler's connection. */
  async countOf(manager: EntityManager, { consumer, messageId }: FailedMessageKey): Promise<number> {
    const rows: SqlRow[] = await manager.query(this.dialect.countOf(this.names), [consumer, messageId]);
    return Number(rows[0]?.attempts ?? 0);
  }

  /** For one redrive of the parked messages `ids`. It scans a consumer's records once, and then reads only the latest for each message. */
  newerEventFinder(ids: readonly string[]): FindNewer {
    const { dialect, names } = this;
    const scans = new Map<string, ReadonlyMap<string, readonly ScannedMessage[]>>();
    return async (manager, { consumer, messageId }, { aggregate, comparable }) => {
      if (!scans.has(consumer)) {
        const rows: ScannedMessage[] = await manager.query(dialect.scan(names), [
          consumer,
          dialect.bindIds(ids),
          messageId,
        ]);
        const byMessage = new Map<string, ScannedMessage[]>();
        for (const row of rows) {
          const key = row.aggregate_digest + row.message_id;
          byMessage.set(key, [...(byMessage.get(key) ?? []), row]);
        }
        scans.set(consumer, byMessage);
      }
      // The scan lacks a message that was unreadable when it was parked.
      const scanned = scans.get(consumer)?.get(aggregate + messageId) ?? [];
      const newer = scanned.find((row) => row.newer && comparable.includes(row.order_digest ?? ''))?.newer;
      if (newer) return newer;
      const values = [consumer, messageId, ...comparable, scanned[0]?.since ?? '1970-01-01'];
      return (await manager.query<{ event_id: string }[]>(dialect.newer(names), values))[0]?.event_id;
    };
  }

  /** Like `countOf`, for use outside a handler. */
  async attemptsOf({ consumer, messageId }: FailedMessageKey): Promise<number> {
    const rows = await this.query(this.dialect.countOf(this.names), [consumer, messageId]);
    return Number(rows[0]?.attempts ?? 0);
  }

  /** Removes the count of a message that is not parked. Returns 1, or 0 if there was none. */
  async forget({ consumer, messageId }: FailedMessageKey): Promise<number> {
    return (await this.query(this.dialect.forget(this.names), [consumer, messageId])).length;
  }

  /** Returns false, and changes nothing, if another body is parked under the same id. */
  async park(failure: MessageFailure, { source, contentType, headers, body }: RawMessage): Promise<boolean> {
    const values = [
      ...failureValues(failure),
      source,
      contentType,
      JSON.stringify(headers),
      this.dialect.bindBytes(body),
    ];
    return (await this.query(this.dialect.park(this.names), values)).length > 0;
  }

  /** Only for PostgreSQL. */
  async unpark({ consumer, messageId }: FailedMessageKey): Promise<void> {
    await this.query(queries.removeMessageSql(this.names), [consumer, messageId]);
  }

  async list(filter: ParkedMessageFilter, limit: number): Promise<readonly ParkedMessage[]> {
    const rows = await this.query(this.dialect.list(this.names), [...(await this.filterValues(filter)), limit]);
    return rows.map(toParkedMessage);
  }

  async keys(filter: ParkedMessageFilter): Promise<readonly ParkedKey[]> {
    const rows = await this.query(this.dialect.keys(this.names), await this.filterValues(filter));
    return rows.map((row) => ({
      id: String(row.id),
      consumer: String(row.consumer_name),
      messageId: String(row.message_id),
      parkedAt: new Date(row.parked_at as string | Date), // text on SQLite
    }));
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

  async remove(filter: ParkedMessageFilter): Promise<number> {
    return (await this.query(this.dialect.remove(this.names), await this.filterValues(filter))).length;
  }

  /** Deletes old failures of messages that were not parked, and returns their number. */
  async prune(olderThanMs: number, batchSize: number): Promise<number> {
    const { prune, bindAge } = this.dialect;
    return (await this.query(prune(this.names), [bindAge(olderThanMs), batchSize])).length;
  }

  private async query(sql: string, values: readonly unknown[]): Promise<readonly SqlRow[]> {
    return (await this.client.query(sql, values)).rows;
  }

  private async *parkedErrors(): AsyncGenerator<SqlRow> {
    for (let after: unknown = 0; after !== undefined; ) {
      const rows = await this.query(this.dialect.errors(this.names), [after]);
      yield* rows;
      after = rows.at(-1)?.id;
    }
  }

  private async filterValues({ consumer, ids, cause }: ParkedMessageFilter): Promise<unknown[]> {
    const selected = cause === undefined ? ids : await this.idsWith(cause.toLowerCase(), ids);
    return [consumer ?? null, selected === undefined ? null : this.dialect.bindIds(selected)];
  }

  private async idsWith(cause: string, among: readonly string[] | undefined): Promise<readonly string[]> {
    const ids = new Set<string>();
    for await (const row of this.parkedErrors()) {
      if (classify(String(row.last_error)).cause === cause) ids.add(String(row.id));
    }
    return among?.filter((id) => ids.has(id)) ?? [...ids];
  }
}

function failureValues({ consumer, messageId, eventType, error, aggregateDigest }: MessageFailure): unknown[] {
  return [consumer, messageId, eventType ?? null, error, aggregateDigest ?? null];
}

function toParkedMessage(row: SqlRow): ParkedMessage {
  return {
    id: String(row.id),
    consumer: String(row.consumer_name),
    messageId: String(row.message_id),
    eventType: row.event_type == null ? undefined : String(row.event_type),
    attempts: Number(row.attempts),
    error: String(row.last_error),
    parkedAt: new Date(row.parked_at as string | Date),
    ...toRawMessage(row),
  };
}

export function toRawMessage(row: SqlRow): RawMessage {
  const headers: unknown = typeof row.headers === 'string' ? JSON.parse(row.headers) : row.headers;
  return {
    source: String(row.source),
    contentType: String(row.content_type ?? ''),
    headers: headers as Record<string, string>, // as park() wrote them
    body: Buffer.from(row.body as Uint8Array),
  };
}

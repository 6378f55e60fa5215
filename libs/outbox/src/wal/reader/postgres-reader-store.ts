import type { SqlClient, SqlRow, SqlSteps, Statement } from '../../core/database/sql.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { orderingKey } from '../../core/event/envelope.js';
import { describeError, storableText } from '../../core/support/log-text.js';
import { monotonicMs } from '../../core/support/timing.js';
import type { RelayChange } from '../control/relay-change.js';
import { CLOSE_UNREAD_SQL, NEXT_UNREAD_SQL, openUnreadSql } from '../control/relay-ddl.sql.js';
import type { EventMessage } from '../event-message.js';
import { type Lsn, lsnText, parseLsn } from '../relay-state.js';
import * as sql from './queue-events.sql.js';
import * as unreadSql from './queue-unread-events.sql.js';
import { noteReaderErrorSql, releaseReaderLeaseSql, takeReaderLeaseSql } from './reader-lease.sql.js';

/** A lease on reading the WAL, with the position at which to continue. */
export interface ReaderLease {
  /** The fencing token. Each new reader gets a higher one. */
  readonly epoch: string;
  readonly slot: string;
  /** Every transaction whose commit begins before this position is queued. */
  readonly position: Lsn;
  /** A transaction of which only some events are queued. */
  readonly part: ReadPart | undefined;
}

export interface ReadPart {
  readonly commitLsn: Lsn;
  /** How many of the transaction's events are queued. */
  readonly taken: number;
}

/** An insert into the event log, as read from the WAL. */
export interface ReadEvent {
  readonly id: string;
  readonly xid: string;
  /** The key of its aggregate. The stored event says at which destinations it applies. */
  readonly orderingKey: string;
}

/** What the reader stores in one commit. It has either `events` or `messages`, never both. */
export interface ReadProgress {
  readonly events: readonly ReadEvent[];
  /** `wal-only` events, which are not in the event log yet. */
  readonly messages: readonly EventMessage[];
  /** Undefined leaves the position unchanged. */
  readonly position: Lsn | undefined;
  readonly part: ReadPart | undefined;
  /** Whether the commit waits for the disk. Otherwise a server crash can undo it, together with the position. */
  readonly isDurable: boolean;
}

export type QueueResult =
  | {
      readonly kind: 'queued';
      readonly destinations: readonly string[];
      readonly gone: readonly string[];
      /** The reason for each message that was skipped. */
      readonly problems: readonly string[];
    }
  /** The commit is in the WAL but not visible yet, as while it waits for a standby. Try again. */
  | { readonly kind: 'not visible yet' }
  /** Events may have been skipped, so the slot must be replaced. */
  | { readonly kind: 'publication changed' }
  /** Another process has become the reader. */
  | { readonly kind: 'fenced off' };

/** How long a reader may be without a connection to its slot before another takes its place. */
const LONGEST_UNCONNECTED_MS = 5000;

/**
 * The result of both queueing statements. They change nothing unless all three flags are true. `gone` has the ids that
 * were deleted from the event log, and `doubles` those that were already in it.
 */
interface ProgressFacts {
  readonly isVisible: boolean;
  readonly isPublished: boolean | null;
  readonly isHeld: boolean;
  readonly destinations: readonly string[];
  readonly gone?: readonly string[] | null;
  readonly doubles?: readonly string[];
  readonly newestAt?: string | null;
}

/**
 * Stores the progress of the WAL reader. Only the newest epoch can write. Events are queued in the same commit that
 * advances the position, so each is queued once, even after a crash.
 */
export class PostgresReaderStore {
  private readonly queueingRead: Statement;
  private readonly queueingSent: Statement;
  /** The time of the last ordered event that was stored from a message. */
  private newestAt = '-infinity';

  constructor(
    private readonly client: SqlClient & SqlSteps,
    private readonly names: OutboxNames,
    private readonly leaseMs: number,
  ) {
    this.queueingRead = { name: 'outbox-queue-read', text: sql.queueReadEventsSql(names) };
    this.queueingSent = { name: 'outbox-queue-sent', text: sql.queueSentEventsSql(names) };
  }

  /** Takes the lease. Returns undefined if another process holds it, or if there is no slot. */
  async takeLease(owner: string): Promise<ReaderLease | undefined> {
    const values = [owner, this.leaseMs, Math.min(LONGEST_UNCONNECTED_MS, this.leaseMs)];
    const { rows } = await this.client.query(takeReaderLeaseSql(this.names), values);
    const [row] = rows;
    if (row === undefined) return undefined;
    return {
      epoch: String(row.epoch),
      slot: String(row.slot),
      position: parseLsn(String(row.position)),
      part:
        row.part_lsn === null
          ? undefined
          : { commitLsn: parseLsn(String(row.part_lsn)), taken: Number(row.part_taken) },
    };
  }

  async queue(lease: ReaderLease, progress: ReadProgress): Promise<QueueResult> {
    if (progress.messages.length > 0) return this.queueSent(lease, progress);
    const rows = progress.events.map(({ id, xid, orderingKey }, place) => ({
      place,
      id,
      xid,
      ordering_key: orderingKey,
    }));
    const values = sql.QUEUE_READ_EVENTS.values({
      ...this.progressValues(lease, progress),
      events: JSON.stringify(rows),
    });
    return toQueueResult(await this.execute(this.queueingRead, values), []);
  }

  private async queueSent(lease: ReaderLease, progress: ReadProgress): Promise<QueueResult> {
    const { messages } = progress;
    const sent = messages.flatMap((message) => (message.kind === 'sent' ? [message.text] : []));
    const unreadable = messages.flatMap((message) => (message.kind === 'unreadable' ? [message] : []));
    try {
      const values = sql.QUEUE_SENT_EVENTS.values({
        ...this.progressValues(lease, progress),
        events: `[${sent.join(',')}]`,
        unreadable: JSON.stringify(
          unreadable.map(({ problem, content }) => ({ problem, content: Buffer.from(content).toString('base64') })),
        ),
        newestAt: this.newestAt,
      });
      const facts = await this.execute(this.queueingSent, values);
      this.newestAt = facts.newestAt ?? this.newestAt;
      const problems = unreadable.map(({ problem }) => problem);
      return toQueueResult(facts, problems);
    } catch (error) {
      if (!isDataError(error)) throw error;
      const checked = await Promise.all(messages.map((message) => this.check(message)));
      if (checked.every((message, place) => message === messages[place])) throw error;
      return this.queueSent(lease, { ...progress, messages: checked });
    }
  }

  private async check(message: EventMessage): Promise<EventMessage> {
    if (message.kind === 'unreadable') return message;
    try {
      await this.client.query(sql.CHECK_SENT_EVENT_SQL, [message.text]);
      return message;
    } catch (error) {
      if (!isDataError(error)) throw error;
      return { kind: 'unreadable', problem: storableText(describeError(error)), content: Buffer.from(message.text) };
    }
  }

  private progressValues({ epoch }: ReaderLease, { position, part, isDurable }: ReadProgress) {
    return {
      epoch,
      position: position === undefined ? null : lsnText(position),
      partLsn: part === undefined ? null : lsnText(part.commitLsn),
      partTaken: part?.taken ?? 0,
      leaseMs: this.leaseMs,
      isDurable,
    };
  }

  private async execute(statement: Statement, values: readonly unknown[]): Promise<ProgressFacts> {
    const [result] = await this.client.execute([{ statement, values }]);
    return JSON.parse(result?.rows[0]?.[0] ?? '{}') as ProgressFacts;
  }

  /** Records why reading failed, until the next progress. Returns false if this reader has been fenced off. */
  async noteError({ epoch }: ReaderLease, error: string): Promise<boolean> {
    const { rows } = await this.client.query(noteReaderErrorSql(this.names), [epoch, error]);
    return rows.length > 0;
  }

  async releaseLease({ epoch }: ReaderLease): Promise<void> {
    await this.client.query(releaseReaderLeaseSql(this.names), [epoch]);
  }
}

function toQueueResult(facts: ProgressFacts, problems: readonly string[]): QueueResult {
  if (!facts.isVisible) return { kind: 'not visible yet' };
  if (facts.isPublished === false) return { kind: 'publication changed' };
  if (!facts.isHeld) return { kind: 'fenced off' };
  const { destinations, gone, doubles = [] } = facts;
  return {
    kind: 'queued',
    destinations,
    gone: gone ?? [],
    problems: [...problems, ...doubles.map((id) => `its id ${id} is already in the event log`)],
  };
}

/** SQLSTATE classes 22 and 54: a value is invalid, too large or nested too deeply. */
function isDataError(error: unknown): boolean {
  return /^(22|54)/.test(sqlStateOf(error) ?? '');
}

export type QueuedBySwitch = Pick<Extract<RelayChange, { kind: 'changed' }>, 'queued' | 'destinations'>;

export const NOTHING_QUEUED: QueuedBySwitch = { queued: 0, destinations: [] };

/**
 * Queues every event that may be unread and is not queued, in batches to bound memory. Call it in a transaction, either
 * while emits are blocked or with a snapshot that limits the events.
 */
export async function queueUnread(client: SqlClient, names: OutboxNames, snapshot?: string): Promise<QueuedBySwitch> {
  await client.query(openUnreadSql(names), [snapshot ?? null]);
  let sum = NOTHING_QUEUED;
  for (;;) {
    const { rows } = await client.query(NEXT_UNREAD_SQL, []);
    if (rows.length === 0) break;
    const { rows: queued } = await client.query(unreadSql.queueUnreadEventsSql(names), [
      JSON.stringify(rows.map(toPlace)),
    ]);
    sum = addQueued(sum, {
      queued: queued.reduce((count, row) => count + Number(row.count), 0),
      destinations: queued.map(({ destination }) => String(destination)),
    });
  }
  await client.query(CLOSE_UNREAD_SQL, []);
  return sum;
}

/** Queues the unread events committed so far and marks them as read, while emits continue. No reader may be active. */
export async function queueUnreadSoFar(client: SqlClient, names: OutboxNames): Promise<QueuedBySwitch> {
  const { rows } = await client.query(unreadSql.READ_SNAPSHOT_SQL, []);
  const snapshot = String(rows[0]?.snapshot);
  const queued = await queueUnread(client, names, snapshot);
  await client.query(unreadSql.moveHorizonSql(names), [snapshot, rows[0]?.at]);
  return queued;
}

export function addQueued(one: QueuedBySwitch, other: QueuedBySwitch): QueuedBySwitch {
  return {
    queued: one.queued + other.queued,
    destinations: [...new Set([...one.destinations, ...other.destinations])],
  };
}

function toPlace({ id, aggregatetype, aggregateid }: SqlRow, place: number): object {
  return { place, id, ordering_key: orderingKey(String(aggregatetype), String(aggregateid)) };
}

const BATCH_SIZE = 2000;
const BEFORE_EVERY_ID = '00000000-0000-0000-0000-000000000000';

/**
 * An event that was restored from another server carries a transaction id of that server. It would count as unread when
 * this server reaches the same id, so the id is removed.
 */
export class RestoredEvents {
  /** The event id after which the next `markRead()` continues an unfinished pass. */
  private afterId: string | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** Clears the transaction ids of restored events. Starts no batch after `withinMs`; the next call continues. */
  async markRead(withinMs = Number.POSITIVE_INFINITY): Promise<{ readonly marked: number; readonly isDone: boolean }> {
    const stopAt = monotonicMs() + withinMs;
    if (this.afterId === undefined) {
      const { rows } = await this.client.query(unreadSql.findRestoredEventSql(this.names), []);
      if (rows.length > 0) this.afterId = BEFORE_EVERY_ID;
    }
    let marked = 0;
    while (this.afterId !== undefined && monotonicMs() < stopAt) {
      const { rows } = await this.client.query(unreadSql.markRestoredEventsSql(this.names), [this.afterId, BATCH_SIZE]);
      const [row] = rows;
      marked += Number(row?.marked);
      this.afterId = row?.last_id == null ? undefined : String(row.last_id);
    }
    return { marked, isDone: this.afterId === undefined };
  }
}

import type { SqlClient, SqlSteps, Statement } from '../../core/database/sql-client.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { describeError, storableText } from '../../core/support/log-text.js';
import type { EventMessage } from '../event-message.js';
import { type Lsn, lsnText, parseLsn } from '../lsn.js';
import {
  CHECK_SENT_EVENT_SQL,
  QUEUE_READ_EVENTS,
  QUEUE_SENT_EVENTS,
  queueReadEventsSql,
  queueSentEventsSql,
} from './queue-events.sql.js';
import { giveReadingBackSql, noteReadingErrorSql, takeReadingSql } from './take-reading.sql.js';

/** A lease on reading the WAL, with the position at which to continue. */
export interface Reading {
  /** The fencing token. Each new reader gets a higher one. */
  readonly epoch: string;
  readonly slot: string;
  /** Transactions whose commits begin before this are in the queue. */
  readonly position: Lsn;
  /** A transaction of which only some events are queued. */
  readonly part: ReadPart | undefined;
}

export interface ReadPart {
  readonly commitLsn: Lsn;
  /** How many of its events are in the queue. */
  readonly taken: number;
}

/** An insert into the event log, as read from the WAL. */
export interface ReadEvent {
  readonly id: string;
  readonly xid: string;
  /** As `StorableEvent.orderingKey`. */
  readonly orderingKey: string | undefined;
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
export class PostgresReadingStore {
  private readonly queueingRead: Statement;
  private readonly queueingSent: Statement;
  /** The time of the last ordered event that was stored from a message. */
  private newestAt = '-infinity';

  constructor(
    private readonly client: SqlClient & SqlSteps,
    private readonly names: OutboxNames,
    private readonly leaseMs: number,
  ) {
    this.queueingRead = { name: 'outbox-queue-read', text: queueReadEventsSql(names) };
    this.queueingSent = { name: 'outbox-queue-sent', text: queueSentEventsSql(names) };
  }

  /** Takes the lease. Returns undefined if another process holds it, or if there is no slot. */
  async begin(owner: string): Promise<Reading | undefined> {
    const values = [owner, this.leaseMs, Math.min(LONGEST_UNCONNECTED_MS, this.leaseMs)];
    const { rows } = await this.client.query(takeReadingSql(this.names), values);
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

  async queue(reading: Reading, progress: ReadProgress): Promise<QueueResult> {
    if (progress.messages.length > 0) return this.queueSent(reading, progress);
    const rows = progress.events.map(({ id, xid, orderingKey }, place) => ({
      place,
      id,
      xid,
      ordering_key: orderingKey,
    }));
    const values = QUEUE_READ_EVENTS.values({
      ...this.progressValues(reading, progress),
      events: JSON.stringify(rows),
    });
    return toQueueResult(await this.execute(this.queueingRead, values), []);
  }

  private async queueSent(reading: Reading, progress: ReadProgress): Promise<QueueResult> {
    const { messages } = progress;
    const sent = messages.flatMap((message) => (message.kind === 'sent' ? [message.text] : []));
    const unreadable = messages.flatMap((message) => (message.kind === 'unreadable' ? [message] : []));
    try {
      const values = QUEUE_SENT_EVENTS.values({
        ...this.progressValues(reading, progress),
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
      return this.queueSent(reading, { ...progress, messages: checked });
    }
  }

  private async check(message: EventMessage): Promise<EventMessage> {
    if (message.kind === 'unreadable') return message;
    try {
      await this.client.query(CHECK_SENT_EVENT_SQL, [message.text]);
      return message;
    } catch (error) {
      if (!isDataError(error)) throw error;
      return { kind: 'unreadable', problem: storableText(describeError(error)), content: Buffer.from(message.text) };
    }
  }

  private progressValues({ epoch }: Reading, { position, part, isDurable }: ReadProgress) {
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
  async noteError({ epoch }: Reading, error: string): Promise<boolean> {
    const { rows } = await this.client.query(noteReadingErrorSql(this.names), [epoch, error]);
    return rows.length > 0;
  }

  async giveBack({ epoch }: Reading): Promise<void> {
    await this.client.query(giveReadingBackSql(this.names), [epoch]);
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

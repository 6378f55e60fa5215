import type { SqlClient, SqlSteps, Statement } from '../../core/database/sql-client.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { describeError, storableText } from '../../core/support/errors/describe-error.js';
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

/** A turn at reading the WAL, and where it goes on. */
export interface Reading {
  /** Fencing token: whoever reads later has a higher one. */
  readonly epoch: string;
  readonly slot: string;
  /** Transactions whose commits begin before this are in the queue. */
  readonly position: Lsn;
  /** A transaction that is in the queue in part. */
  readonly part: ReadPart | undefined;
}

export interface ReadPart {
  readonly commitLsn: Lsn;
  /** How many of its events are in the queue. */
  readonly taken: number;
}

/** An event as the WAL tells of it. */
export interface ReadEvent {
  readonly id: string;
  /** The transaction that wrote it. */
  readonly xid: string;
  /** As `StorableEvent.orderingKey`. */
  readonly orderingKey: string | undefined;
}

/** What is noted by one commit. Events of the log and messages do not come together: whoever has some of one kind asks for the other later. */
export interface ReadProgress {
  readonly events: readonly ReadEvent[];
  /** Events that stand in no row yet. */
  readonly messages: readonly EventMessage[];
  /** Undefined where it stays. */
  readonly position: Lsn | undefined;
  readonly part: ReadPart | undefined;
  /** Whether it is on the disk when it is answered. Else a crash of the server may undo it, and the position with it. */
  readonly isDurable: boolean;
}

export type QueueResult =
  | {
      readonly kind: 'queued';
      readonly destinations: readonly string[];
      readonly gone: readonly string[];
      /** One for each message that was passed over: what is wrong with it. */
      readonly problems: readonly string[];
    }
  /** Not committed for others yet: ask again. */
  | { readonly kind: 'not visible yet' }
  /** Nobody can tell whether the WAL told of everything; the slot has to be replaced. */
  | { readonly kind: 'publication changed' }
  /** Somebody else reads now. */
  | { readonly kind: 'fenced off' };

/** How long a reader may be without a connection to its slot before another takes its place. */
const LONGEST_UNCONNECTED_MS = 5000;

/** The only column of the one row that both statements answer. */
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
    /** How long a reading is another's only after it has been renewed. */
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

/** Classes 22 and 54 of the SQLSTATEs: a value that cannot be what it is to be, or is too deep or too large for it. */
function isDataError(error: unknown): boolean {
  return /^(22|54)/.test(sqlStateOf(error) ?? '');
}

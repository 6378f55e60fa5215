import { orderingKey } from '../../core/event/ordering-key.js';
import { UnexpectedStateError } from '../../core/support/errors/runtime-errors.js';
import { monotonicMs } from '../../core/support/runtime/clock.js';
import { waitFor } from '../../core/support/runtime/wait.js';
import { type EventMessage, readEventMessage } from '../event-message.js';
import type { Lsn } from '../lsn.js';
import type {
  PostgresReadingStore,
  QueueResult,
  ReadEvent,
  Reading,
  ReadPart,
  ReadProgress,
} from './postgres-reading-store.js';
import type { WalChange } from './wal-stream.js';

export interface WalReaderEvents {
  /** Names of the destinations that have something new. */
  readonly onQueued: (destinations: readonly string[], events: number) => void;
  /** Events that stand in no row of the log any more: somebody has removed them. */
  readonly onGone: (ids: readonly string[]) => void;
  /** What is wrong with messages that were passed over, one by one. */
  readonly onSkipped: (problems: readonly string[]) => void;
  /** The server may forget the WAL up to here. */
  readonly onProgress: (position: Lsn) => void;
  /** Something could not be queued, and nothing is after it; told once. */
  readonly onFailed: (error: unknown) => void;
}

/** Most events that are queued by one commit, and twice as many are held in memory; most bytes of messages from which on no other is added. */
const BATCH_SIZE = 500;
const BATCH_BYTES = 8_388_608;
/** Longest time after which the server is told what it may forget, while events come. That must be on the disk; the other commits do not wait for it. */
const CONFIRM_WITHIN_MS = 500;
/** Waits for a commit that others do not see yet: doubled from the first up to the second. */
const FIRST_VISIBILITY_WAIT_MS = 20;
const LONGEST_VISIBILITY_WAIT_MS = 1000;

export interface WalPrefixes {
  /** Of the messages by which a switch asks how far the reading has come. */
  readonly milestone: string;
  /** Of the messages that are events. */
  readonly event: string;
}

/** Another process reads now: what this one has read is of no use any more. */
export class FencedOffError extends Error {}

/**
 * Queues events in the order of their commits, as the WAL tells them, each once: what is queued and how far was read are
 * one commit. While one batch is being queued the next is read: a single event goes at once, and a crowd shares its commits.
 * A transaction of any size is queued in pieces, so memory is bounded by two batches; a piece that is in the queue when the
 * process dies is passed over by its successor.
 */
export class WalReader {
  private position: Lsn;
  private confirmed: Lsn;
  private part: ReadPart | undefined;
  private transaction:
    | { readonly commitLsn: Lsn; readonly isKnown: boolean; readonly alreadyQueued: number; seen: number }
    | undefined;
  /** Rows of the log, or messages in their place; never both. */
  private batch: ReadEvent[] = [];
  private messages: EventMessage[] = [];
  private messageBytes = 0;
  private notedAtMs = monotonicMs();
  /** When the first events were queued that a crash of the server could take out of the queue. */
  private unconfirmedSinceMs: number | undefined;
  /** Batches are queued one after the other; it never rejects. */
  private queueing: Promise<void> = Promise.resolve();
  private isQueueing = false;
  private hasFailed = false;

  constructor(
    private readonly reading: Reading,
    private readonly store: PostgresReadingStore,
    private readonly prefixes: WalPrefixes,
    private readonly events: WalReaderEvents,
    private readonly stopped: AbortSignal,
  ) {
    this.position = reading.position;
    this.confirmed = reading.position;
    this.part = reading.part;
  }

  /**
   * Resolves when it can take more.
   *
   * @param isLast whether nothing else has come in yet.
   */
  async read(change: WalChange, { isLast }: { readonly isLast: boolean }): Promise<void> {
    const isMilestone = change.kind === 'message' && change.prefix === this.prefixes.milestone;
    if (change.kind === 'begin') this.begin(change.commitLsn);
    else if (change.kind === 'insert') await this.takeRow(change.row);
    else if (change.kind === 'commit') this.end(change.commitLsn, change.endLsn);
    else if (isMilestone) this.advanceTo(change.lsn);
    else if (change.prefix === this.prefixes.event) await this.takeMessage(change.content);
    if (isMilestone) return this.queue();
    const isFull = this.waiting >= BATCH_SIZE || this.messageBytes >= BATCH_BYTES;
    if (isFull) await this.queueBehind();
    else if (isLast && this.waiting > 0 && !this.isQueueing) void this.queue();
  }

  /** All commits that begin before `lsn` have been read. */
  advanceTo(lsn: Lsn): void {
    if (this.transaction === undefined && lsn > this.position) this.position = lsn;
  }

  /** Whether the position has moved on since the server was told of it. */
  get hasMoved(): boolean {
    return this.position > this.confirmed;
  }

  /** Milliseconds since the position was noted, and the lease renewed. */
  get notedMsAgo(): number {
    return monotonicMs() - this.notedAtMs;
  }

  /** Queues what was read by now, and notes the position. Renews the lease in any case. Resolves when that is done, or has failed. */
  queue(): Promise<void> {
    const { batch, messages, position, part } = this;
    this.batch = [];
    this.messages = [];
    this.messageBytes = 0;
    const queued = this.queueing.then(() => this.write({ events: batch, messages, position, part }));
    this.queueing = queued;
    this.isQueueing = true;
    void queued.then(() => {
      if (this.queueing !== queued) return;
      this.isQueueing = false;
      if (this.waiting > 0) void this.queue(); // it has come in meanwhile
    });
    return queued;
  }

  /** Resolves when nothing is being queued any more; to be asked when it was stopped. */
  get settled(): Promise<void> {
    return this.queueing;
  }

  /** Begins to queue what was read, and waits for the batch before it only. */
  private queueBehind(): Promise<void> {
    const before = this.queueing;
    void this.queue();
    return before;
  }

  private get waiting(): number {
    return this.batch.length + this.messages.length;
  }

  /** Never rejects. */
  private async write(progress: Omit<ReadProgress, 'isDurable'>): Promise<void> {
    if (this.hasFailed) return;
    try {
      await this.commitProgress(progress);
    } catch (error) {
      this.hasFailed = true;
      this.events.onFailed(error);
    }
  }

  private async commitProgress(progress: Omit<ReadProgress, 'isDurable'>): Promise<void> {
    const count = progress.events.length + progress.messages.length;
    const isDurable = count === 0 || monotonicMs() - (this.unconfirmedSinceMs ?? Infinity) >= CONFIRM_WITHIN_MS;
    const answer = await this.queueWhenVisible({ ...progress, isDurable });
    this.notedAtMs = monotonicMs();
    if (answer === undefined) return;
    if (answer.gone.length > 0) this.events.onGone(answer.gone);
    if (answer.problems.length > 0) this.events.onSkipped(answer.problems);
    this.events.onQueued(answer.destinations, count);
    if (!isDurable) {
      this.unconfirmedSinceMs ??= monotonicMs();
      return;
    }
    this.unconfirmedSinceMs = undefined;
    this.confirmed = progress.position ?? this.confirmed;
    this.events.onProgress(this.confirmed);
  }

  private begin(commitLsn: Lsn): void {
    const isPart = this.part?.commitLsn === commitLsn;
    this.transaction = {
      commitLsn,
      isKnown: commitLsn < this.position,
      alreadyQueued: isPart ? (this.part?.taken ?? 0) : 0,
      seen: 0,
    };
  }

  /** An event that its emitter has queued carries no transaction. */
  private async takeRow(row: Readonly<Record<string, unknown>>): Promise<void> {
    if (row.wal_xid == null || !this.isNext()) return;
    if (this.messages.length > 0) await this.queue();
    const isOrdered = row.sequence != null;
    this.batch.push({
      id: String(row.id),
      xid: String(row.wal_xid),
      orderingKey: isOrdered ? orderingKey(String(row.aggregatetype), String(row.aggregateid)) : undefined,
    });
    this.noteTaken();
  }

  /** An event that stands in no row. */
  private async takeMessage(content: Uint8Array): Promise<void> {
    if (!this.isNext()) return;
    if (this.batch.length > 0) await this.queue();
    this.messages.push(readEventMessage(content));
    this.messageBytes += content.length;
    this.noteTaken();
  }

  /** Counts an event of the transaction that is being read, and tells whether it is not in the queue yet. */
  private isNext(): boolean {
    const { transaction } = this;
    if (transaction === undefined || transaction.isKnown) return false;
    transaction.seen += 1;
    return transaction.seen > transaction.alreadyQueued;
  }

  private noteTaken(): void {
    const { transaction } = this;
    if (transaction !== undefined) this.part = { commitLsn: transaction.commitLsn, taken: transaction.seen };
  }

  private end(commitLsn: Lsn, endLsn: Lsn): void {
    if (this.part?.commitLsn === commitLsn) this.part = undefined;
    if (endLsn > this.position) this.position = endLsn;
    this.transaction = undefined;
  }

  /** The WAL can be faster than the commit that it tells of: one that waits for a standby is seen by nobody yet. */
  private async queueWhenVisible(
    progress: ReadProgress,
  ): Promise<Extract<QueueResult, { kind: 'queued' }> | undefined> {
    let waitMs = FIRST_VISIBILITY_WAIT_MS;
    while (!this.stopped.aborted) {
      const answer = await this.store.queue(this.reading, progress);
      if (answer.kind === 'queued') return answer;
      if (answer.kind === 'fenced off') throw new FencedOffError('another process has taken over as the WAL reader');
      if (answer.kind === 'publication changed') {
        throw new UnexpectedStateError(
          'the publication of the slot was changed or dropped, so events may have been skipped',
        );
      }
      await waitFor(waitMs, this.stopped);
      waitMs = Math.min(waitMs * 2, LONGEST_VISIBILITY_WAIT_MS);
    }
    return undefined;
  }
}

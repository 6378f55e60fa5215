import { orderingKey } from '../../core/event/envelope.js';
import { UnexpectedStateError } from '../../core/support/errors.js';
import { monotonicMs, waitFor } from '../../core/support/timing.js';
import { type EventMessage, readEventMessage } from '../event-message.js';
import type { Lsn } from '../relay-state.js';
import type {
  PostgresReaderStore,
  QueueResult,
  ReadEvent,
  ReaderLease,
  ReadPart,
  ReadProgress,
} from './postgres-reader-store.js';
import type { WalChange } from './wal-stream.js';

export interface WalReaderEvents {
  /** Receives the destinations that have new deliveries. */
  readonly onQueued: (destinations: readonly string[], events: number) => void;
  /** Receives the ids of events that were deleted from the log before they were read. */
  readonly onGone: (ids: readonly string[]) => void;
  /** Receives the reason for each skipped message. */
  readonly onSkipped: (problems: readonly string[]) => void;
  /** Receives the position up to which the server may discard WAL. */
  readonly onProgress: (position: Lsn) => void;
  /** Called once if a batch cannot be queued. No later batch is queued. */
  readonly onFailed: (error: unknown) => void;
}

/** The limits of the batch that one commit queues. Up to two batches are in memory. */
const BATCH_SIZE = 500;
const BATCH_BYTES = 8_388_608;
/** While events arrive, the position is confirmed to the server this often. Only those commits wait for the disk. */
const CONFIRM_WITHIN_MS = 500;
/** The bounds of the exponential backoff while a commit is not visible yet. */
const FIRST_VISIBILITY_WAIT_MS = 20;
const LONGEST_VISIBILITY_WAIT_MS = 1000;

export interface WalPrefixes {
  /** The prefix of the messages with which a switch requests the reader's position. */
  readonly milestone: string;
  /** The prefix of `wal-only` events. */
  readonly event: string;
}

/** Another process has become the reader, so this one must discard what it has read. */
export class FencedOffError extends Error {}

/**
 * Queues the events of the WAL in commit order, each once: the events and the position are stored in one commit. The
 * next batch is read while one is being queued, so a single event is queued at once and a burst shares commits. A large
 * transaction is queued in parts to bound memory. After a crash, the next reader skips the parts that are queued.
 */
export class WalReader {
  private position: Lsn;
  private confirmed: Lsn;
  private part: ReadPart | undefined;
  private transaction:
    | { readonly commitLsn: Lsn; readonly isKnown: boolean; readonly alreadyQueued: number; seen: number }
    | undefined;
  /** Only one of `batch` and `messages` has entries at a time. */
  private batch: ReadEvent[] = [];
  private messages: EventMessage[] = [];
  private messageBytes = 0;
  private notedAtMs = monotonicMs();
  /** The time of the oldest commit that has not waited for the disk. */
  private unconfirmedSinceMs: number | undefined;
  /** The write of the latest batch, behind which the next one waits. Never rejects. */
  private queueing: Promise<void> = Promise.resolve();
  private isQueueing = false;
  private hasFailed = false;

  constructor(
    private readonly lease: ReaderLease,
    private readonly store: PostgresReaderStore,
    private readonly prefixes: WalPrefixes,
    private readonly events: WalReaderEvents,
    private readonly stopped: AbortSignal,
  ) {
    this.position = lease.position;
    this.confirmed = lease.position;
    this.part = lease.part;
  }

  /**
   * Processes one WAL change, and resolves when the reader can take the next.
   *
   * @param isLast whether no further change has arrived yet.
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

  /** Whether the position has moved on since it was last confirmed to the server. */
  get hasMoved(): boolean {
    return this.position > this.confirmed;
  }

  /** Milliseconds since the position was last recorded, which also renews the lease. */
  get notedMsAgo(): number {
    return monotonicMs() - this.notedAtMs;
  }

  /** Queues the events read so far, records the position and renews the lease. It resolves even if that fails. */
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
      if (this.waiting > 0) void this.queue(); // more events have arrived meanwhile
    });
    return queued;
  }

  /** Resolves when the last write has ended. Await it after stopping the reader. */
  get settled(): Promise<void> {
    return this.queueing;
  }

  /** Starts to queue the events read so far, and waits only for the previous batch. */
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
    const result = await this.queueWhenVisible({ ...progress, isDurable });
    this.notedAtMs = monotonicMs();
    if (result === undefined) return;
    if (result.gone.length > 0) this.events.onGone(result.gone);
    if (result.problems.length > 0) this.events.onSkipped(result.problems);
    this.events.onQueued(result.destinations, count);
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

  /** Skips a row without `wal_xid`, because its emit has already queued it. */
  private async takeRow(row: Readonly<Record<string, unknown>>): Promise<void> {
    if (row.wal_xid == null || !this.isNext()) return;
    if (this.messages.length > 0) await this.queue();
    this.batch.push({
      id: String(row.id),
      xid: String(row.wal_xid),
      orderingKey: orderingKey(String(row.aggregatetype), String(row.aggregateid)),
    });
    this.noteTaken();
  }

  private async takeMessage(content: Uint8Array): Promise<void> {
    if (!this.isNext()) return;
    if (this.batch.length > 0) await this.queue();
    this.messages.push(readEventMessage(content));
    this.messageBytes += content.length;
    this.noteTaken();
  }

  /** Counts an event of the current transaction. Returns true if that event is not queued yet. */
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

  /** Retries until the commit is visible. A commit that waits for a standby is streamed before other sessions can see it. */
  private async queueWhenVisible(
    progress: ReadProgress,
  ): Promise<Extract<QueueResult, { kind: 'queued' }> | undefined> {
    let waitMs = FIRST_VISIBILITY_WAIT_MS;
    while (!this.stopped.aborted) {
      const result = await this.store.queue(this.lease, progress);
      if (result.kind === 'queued') return result;
      if (result.kind === 'fenced off') throw new FencedOffError('another process has taken over as the WAL reader');
      if (result.kind === 'publication changed') {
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

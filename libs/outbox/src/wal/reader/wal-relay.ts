import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import { DataSourceClient } from '../../core/database/application-clients.js';
import type { SqlClient, SqlSteps } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { quoteIdentifier } from '../../core/database/table-names.js';
import { byTheRelay } from '../../core/manual-changes/manual-change.js';
import { ConnectionError } from '../../core/support/errors.js';
import { describeError, logLine, storableText, suggestedCommand } from '../../core/support/log-text.js';
import { onDestroy } from '../../core/support/on-destroy.js';
import { fullJitterMs, monotonicMs, systemRandom, waitFor } from '../../core/support/timing.js';
import { PostgresRelayControl } from '../control/postgres-relay-control.js';
import { milestoneOf } from '../control/relay-catch-up.js';
import type { RelayChange } from '../control/relay-change.js';
import { foreignSlotAdvice } from '../control/slot-identity.sql.js';
import { eventPrefixOf } from '../event-message.js';
import { lsnText, type RelayState } from '../relay-state.js';
import { PostgresReaderStore, type ReaderLease, RestoredEvents } from './postgres-reader-store.js';
import { FencedOffError, type WalPrefixes, WalReader } from './wal-reader.js';
import { WalStream } from './wal-stream.js';

export interface WalRelayParts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly options: ResolvedOptions;
  /** The dispatcher's own connections. */
  readonly client: SqlClient & SqlSteps;
  readonly logger: Logger;
  /** Receives the destinations that have new deliveries. */
  readonly onQueued: (destinations: readonly string[]) => void;
}

/** How often a standby process tries to become the reader. */
const CHECK_EVERY_MS = 2000;
/** Full jitter after failure n: uniform in 0 to min(cap, base × 2^n). */
const RETRY_BASE_MS = 200;
const RETRY_CAP_MS = 10_000;

/**
 * Reads the WAL whenever there is a slot and no other reader. It retries after a failure, and the slot keeps the unread
 * WAL.
 */
export class WalRelay {
  private readonly stopped = new AbortController();
  private readonly store: PostgresReaderStore;
  private readonly control: PostgresRelayControl;
  private readonly upkeep: RelayUpkeep;
  private running: Promise<void> = Promise.resolve();
  private failures = 0;
  /** The stored mode when this process last took the reader's lease. */
  private mode: RelayState['relay'] | undefined;

  constructor(private readonly parts: WalRelayParts) {
    const { dataSource, names, options, client, logger } = parts;
    this.store = new PostgresReaderStore(client, names, options.wal.leaseMs);
    this.control = new PostgresRelayControl(dataSource, names);
    const restored = new RestoredEvents(new DataSourceClient(dataSource), names);
    this.upkeep = new RelayUpkeep(dataSource, this.control, restored, options, logger, parts.onQueued);
  }

  start(): void {
    this.running = this.keepReading();
  }

  /** Finishes the current batch and releases the lease. */
  async stop(): Promise<void> {
    this.stopped.abort();
    await this.running;
  }

  private async keepReading(): Promise<void> {
    const { signal } = this.stopped;
    while (!signal.aborted) {
      try {
        await this.upkeep.checkSlot();
        const lease = await this.store.takeLease(this.parts.options.dispatcher.instanceName);
        if (lease === undefined) await waitFor(CHECK_EVERY_MS, signal);
        else await this.read(lease);
      } catch (error) {
        this.report(error);
        this.failures += 1;
        await waitFor(fullJitterMs(this.failures, RETRY_BASE_MS, RETRY_CAP_MS, systemRandom), signal);
      }
    }
  }

  private async read(lease: ReaderLease): Promise<void> {
    const { dataSource, names, options, logger, onQueued } = this.parts;
    try {
      const state = await this.control.read();
      this.mode = state.relay;
      // A previous reader that hung until its lease expired may still be connected to the slot.
      if (state.senderPid !== undefined) await this.control.slots.endSender(state.senderPid);
      await new ReplicationSession(lease, {
        dataSource,
        store: this.store,
        connection: options.wal.connection,
        leaseMs: options.wal.leaseMs,
        prefixes: { milestone: milestoneOf(names), event: eventPrefixOf(names) },
        logger,
        onQueued,
        onRead: () => this.recover(),
        checkSlot: () => this.upkeep.checkSlot(),
      }).run(this.stopped.signal);
    } catch (error) {
      // A relay switch closes the reader's connection, so ignore the error if this reader has been fenced off.
      if (await this.isStillOurs(lease, error)) throw error;
    } finally {
      await this.store.releaseLease(lease).catch(() => undefined); // the lease ends by itself
    }
  }

  private async isStillOurs(lease: ReaderLease, error: unknown): Promise<boolean> {
    try {
      return await this.store.noteError(lease, storableText(describeError(error)));
    } catch {
      return true; // the database is unavailable, so report the original error
    }
  }

  private report(error: unknown): void {
    if (this.failures > 0) return;
    // Leaving `wal-only` needs a reader.
    const command = suggestedCommand(['relay', 'switch', 'poll', '--reason', 'no-reader'], this.parts.names.schema);
    const advice =
      this.mode === 'wal' ? `Events wait until a process reads the WAL, or you run \`${command}\`.` : undefined;
    this.parts.logger.error(logLine('the WAL cannot be read, retrying', { error: describeError(error), advice }));
  }

  private recover(): void {
    if (this.failures > 0) this.parts.logger.log('WAL reading resumed');
    this.failures = 0;
  }
}

export interface ReplicationSessionParts {
  readonly dataSource: DataSource;
  readonly store: PostgresReaderStore;
  readonly connection: string | undefined;
  readonly leaseMs: number;
  readonly prefixes: WalPrefixes;
  readonly logger: Logger;
  readonly onQueued: (destinations: readonly string[]) => void;
  /** Called on a heartbeat of the server, which shows that the stream works. */
  readonly onRead: () => void;
  /** Called periodically; see RelayUpkeep. */
  readonly checkSlot: () => Promise<void>;
}

/** The position is recorded after this long without events. */
const QUIET_MS = 500;
/**
 * Position writes after the last event. Marking events as read takes two: the first takes a snapshot, and the second
 * passes that snapshot's WAL position (see `fencedProgress`).
 */
const IDLE_POSITION_WRITES = 2;
const CHECK_SLOT_EVERY_MS = 10_000;

/** Streams the slot under one lease, until the connection ends, another process takes over, or the relay stops. */
class ReplicationSession {
  private readonly ended = new AbortController();
  private readonly reader: WalReader;
  private stream: WalStream | undefined;
  /** Serializes the handling of WAL changes with the periodic writes of the position. */
  private lastWork: Promise<void> = Promise.resolve();
  private failure: unknown;
  private idleWritesLeft = IDLE_POSITION_WRITES;

  constructor(
    private readonly lease: ReaderLease,
    private readonly parts: ReplicationSessionParts,
  ) {
    this.reader = new WalReader(
      lease,
      parts.store,
      parts.prefixes,
      {
        onQueued: (destinations, events) => {
          if (events > 0) this.idleWritesLeft = IDLE_POSITION_WRITES;
          if (destinations.length > 0) parts.onQueued(destinations);
        },
        onGone: (ids) =>
          parts.logger.error(
            logLine('events were deleted from the event log before they were read', { ids: ids.join(',') }),
          ),
        onSkipped: (problems) => {
          for (const problem of problems) {
            parts.logger.error(
              logLine('an event in the WAL was skipped; its content is in the audit log', { problem }),
            );
          }
        },
        onProgress: (position) => this.stream?.confirm(position),
        onFailed: (error) => this.fail(error),
      },
      this.ended.signal,
    );
  }

  /** @throws the error that ended the stream, unless `stop` aborted or another process took over. */
  async run(stop: AbortSignal): Promise<void> {
    const end = (): void => this.ended.abort();
    stop.addEventListener('abort', end, { once: true });
    if (stop.aborted) end();
    const unregister = onDestroy(this.parts.dataSource, end);
    try {
      const { slot, position } = this.lease;
      this.stream = await WalStream.open(
        this.parts.dataSource,
        { slot, position, connection: this.parts.connection, timeoutMs: this.parts.leaseMs },
        {
          onChange: (change, state) => this.runSerially(() => this.reader.read(change, state)),
          onIdle: (lsn) => {
            this.reader.advanceTo(lsn);
            this.parts.onRead();
          },
        },
      );
      void this.stream.ended.then((reason) => this.fail(reason));
      await this.keepLease();
    } finally {
      stop.removeEventListener('abort', end);
      unregister();
      this.ended.abort();
      await this.lastWork;
      await this.reader.settled;
      await this.stream?.close();
    }
    if (this.failure !== undefined && !(this.failure instanceof FencedOffError)) throw this.failure;
  }

  /** Renews the lease and records the position while the stream is idle. */
  private async keepLease(): Promise<void> {
    let checkedMsAgo = CHECK_SLOT_EVERY_MS; // the first check is not delayed
    while (!this.ended.signal.aborted) {
      await waitFor(QUIET_MS, this.ended.signal);
      await this.runSerially(async () => {
        const isQuiet = this.reader.hasMoved && this.reader.notedMsAgo >= QUIET_MS && this.idleWritesLeft > 0;
        if (!isQuiet && this.reader.notedMsAgo < this.parts.leaseMs / 3) return;
        await this.reader.queue();
        this.idleWritesLeft -= 1;
      });
      checkedMsAgo += QUIET_MS;
      if (checkedMsAgo < CHECK_SLOT_EVERY_MS) continue;
      checkedMsAgo = 0;
      await this.parts.checkSlot();
    }
  }

  /** Never rejects. A failure ends the session, and later work is skipped. */
  private runSerially(work: () => Promise<void>): Promise<void> {
    this.lastWork = this.lastWork.then(async () => {
      if (this.ended.signal.aborted) return;
      try {
        await work();
      } catch (error) {
        this.fail(error);
      }
    });
    return this.lastWork;
  }

  private fail(reason: unknown): void {
    if (!this.ended.signal.aborted)
      this.failure = reason ?? new ConnectionError('the connection to the replication slot was closed');
    this.ended.abort();
  }
}

/** How often a switch to the WAL that was not possible is tried again. */
const RETRY_SWITCH_MS = 30_000;
const INITIAL_MODE_REASON = 'initial mode from the "relay" option';
const SWITCH_TIMEOUTS = { lockTimeoutMs: 3000, catchUpMs: 2000 };
/** Kept short, because the reader's lease is not renewed while restored events are marked. */
const MARK_RESTORED_FOR_MS = 500;

/**
 * Maintains the replication slot. It creates one if no mode was ever chosen, replaces a lost one, warns if the slot
 * retains much WAL, and switches to polling at `giveUpRetainedBytes`.
 */
export class RelayUpkeep {
  private isWarned = false;
  private isForeignSlotReported = false;
  private retrySwitchAt = 0;
  /** The time of the switch after which restored events were last looked for. */
  private markedAfterMs: number | undefined;

  constructor(
    private readonly dataSource: DataSource,
    private readonly control: PostgresRelayControl,
    private readonly restored: RestoredEvents,
    private readonly options: Pick<ResolvedOptions, 'wal' | 'schema'>,
    private readonly logger: Logger,
    private readonly onQueued: (destinations: readonly string[]) => void,
  ) {}

  async checkSlot(): Promise<void> {
    const state = await this.control.read();
    this.reportForeignSlot(state);
    if (state.isEnding) return;
    if (state.slotState === 'lost') return this.replace(state);
    if (state.switchedAt === undefined && state.slot === undefined) return this.begin(state);
    await this.markRestoredEvents(state);
    const { retainedBytes = 0 } = state;
    const { warnRetainedBytes, giveUpRetainedBytes } = this.options.wal;
    const isGivenUp =
      state.relay !== 'wal-only' && giveUpRetainedBytes !== undefined && retainedBytes >= giveUpRetainedBytes;
    if (isGivenUp) return this.giveUp(state);
    if (retainedBytes >= warnRetainedBytes && !this.isWarned) {
      this.logger.warn(
        logLine('the replication slot retains a large amount of WAL', {
          slot: state.slot,
          retainedBytes,
          warnRetainedBytes,
        }),
      );
    }
    this.isWarned = retainedBytes >= warnRetainedBytes;
  }

  private reportForeignSlot({ foreignSlot }: RelayState): void {
    if (foreignSlot === undefined || this.isForeignSlotReported) return;
    this.isForeignSlotReported = true;
    const advice = foreignSlotAdvice(quoteIdentifier(this.options.schema));
    const fields = { slot: foreignSlot.name, database: foreignSlot.database, advice };
    this.logger.warn(logLine("a replication slot of another database has this outbox's usual slot name", fields));
  }

  /** Makes the initial switch to `wal`. Events are polled until it succeeds. */
  private async begin({ slot }: Pick<RelayState, 'slot'>): Promise<void> {
    if (monotonicMs() < this.retrySwitchAt) return;
    this.retrySwitchAt = monotonicMs() + RETRY_SWITCH_MS;
    try {
      // Restored tables record a slot, so their mode was chosen before.
      if (slot === undefined) await this.requireReadable();
      const change = await this.control.switchToWal(byTheRelay(INITIAL_MODE_REASON));
      if (change.kind !== 'changed') {
        this.retrySwitchAt = 0;
        return;
      }
      this.logger.log('switched to the WAL relay');
    } catch (error) {
      this.logger.error(logLine('cannot switch to the WAL relay, polling continues', { error: describeError(error) }));
    }
  }

  /** After the switch, only a reader queues events, so a process that cannot read must not make it. */
  private async requireReadable(): Promise<void> {
    try {
      await WalStream.requirePossible(this.dataSource, this.options.wal.connection, this.options.wal.leaseMs);
    } catch (error) {
      // If a server setting or a privilege is the cause, this throws an error with better advice.
      await this.control.slots.requirePossible('poll');
      throw error;
    }
  }

  private async replace({ relay, slot, lost, isRestored }: RelayState): Promise<void> {
    const change = await this.control.replaceLostSlot(byTheRelay(`the replication slot was lost: ${lost}`));
    this.reportChange(change, 'the replication slot was lost, possibly unread events were queued from the event log', {
      slot,
      lost,
    });
    // Switch to `wal` again after a restore: the mode is a sequence, which logical replication does not copy.
    if (change.kind === 'changed' && isRestored && relay === 'poll') await this.begin({ slot });
  }

  private async markRestoredEvents({ switchedAt }: RelayState): Promise<void> {
    if (this.markedAfterMs === switchedAt?.getTime()) return;
    try {
      const { isDone } = await this.restored.markRead(MARK_RESTORED_FOR_MS);
      if (!isDone) return;
    } catch (error) {
      const fields = { error: describeError(error), advice: 'Run `outbox repair` as the owner of the tables.' };
      this.logger.warn(logLine('restored events could not be marked as read', fields));
    }
    this.markedAfterMs = switchedAt?.getTime();
  }

  private async giveUp({ slot, retainedBytes }: RelayState): Promise<void> {
    const reason = `the slot retained ${retainedBytes} bytes of WAL, the limit is ${this.options.wal.giveUpRetainedBytes}`;
    const change = await this.control.switchToPoll(byTheRelay(reason), SWITCH_TIMEOUTS);
    this.reportChange(change, 'the replication slot was dropped, switched to polling', { slot, retainedBytes });
  }

  private reportChange(
    change: RelayChange,
    phrase: string,
    facts: Readonly<Record<string, string | number | undefined>>,
  ): void {
    if (change.kind !== 'changed') return;
    this.logger.error(logLine(phrase, { ...facts, queued: change.queued }));
    if (change.lost !== undefined) {
      const { fromPosition, toPosition, since, until } = change.lost;
      this.logger.error(
        logLine('events may be lost, they were stored only in the WAL', {
          from: fromPosition === undefined ? undefined : lsnText(fromPosition),
          to: lsnText(toPosition),
          since: since?.toISOString(),
          until: until.toISOString(),
        }),
      );
    }
    this.onQueued(change.destinations);
  }
}

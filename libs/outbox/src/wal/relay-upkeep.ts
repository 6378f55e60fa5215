import type { Logger } from '@nestjs/common';
import type { ResolvedOptions } from '../core/config/resolved-options.js';
import { byTheRelay } from '../core/manual-changes/manual-change.js';
import { describeError, logLine } from '../core/support/log-text.js';
import { monotonicMs } from '../core/support/timing.js';
import type { PostgresRelayControl } from './control/postgres-relay-control.js';
import type { RelayChange } from './control/relay-change.js';
import { lsnText } from './lsn.js';
import type { RestoredEvents } from './reader/queue-unread.js';
import type { RelayState } from './relay-state.js';

/** How often a switch to the WAL that the server did not allow is tried again. */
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
  private retrySwitchAt = 0;
  /** This process has made the initial switch to `wal`, and continues to `wal-only` once a reader is active. */
  private isWalOnlyPending = false;
  /** The time of the switch after which restored events were last looked for. */
  private markedAfterMs: number | undefined;

  constructor(
    private readonly control: PostgresRelayControl,
    private readonly restored: RestoredEvents,
    private readonly options: Pick<ResolvedOptions, 'relay' | 'wal'>,
    private readonly logger: Logger,
    private readonly onQueued: (destinations: readonly string[]) => void,
  ) {}

  async checkSlot(): Promise<void> {
    const state = await this.control.read();
    if (state.isEnding) return;
    if (state.slotState === 'lost') return this.replace(state);
    if (state.switchedAt === undefined && state.slot === undefined) return this.begin();
    await this.markRestoredEvents(state);
    const { retainedBytes = 0 } = state;
    if (this.isWalOnlyPending && state.reader !== undefined) await this.switchToWalOnly();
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

  /** Makes the initial switch to `wal`. Events are polled until it succeeds. */
  private async begin(): Promise<void> {
    if (monotonicMs() < this.retrySwitchAt) return;
    this.retrySwitchAt = monotonicMs() + RETRY_SWITCH_MS;
    try {
      const change = await this.control.switchToWal(byTheRelay(INITIAL_MODE_REASON));
      if (change.kind !== 'changed') {
        this.retrySwitchAt = 0;
        return;
      }
      this.logger.log('switched to the WAL relay');
      this.isWalOnlyPending = this.options.relay === 'wal-only';
    } catch (error) {
      this.logger.error(logLine('cannot switch to the WAL relay, polling continues', { error: describeError(error) }));
    }
  }

  private async switchToWalOnly(): Promise<void> {
    const change = await this.control.switchToWalOnly(byTheRelay(INITIAL_MODE_REASON), SWITCH_TIMEOUTS);
    if (change.kind === 'changed') this.logger.log('switched to wal-only mode');
    this.isWalOnlyPending = change.kind !== 'changed' && change.kind !== 'unchanged';
  }

  private async replace({ relay, slot, lost, isRestored }: RelayState): Promise<void> {
    const change = await this.control.replaceLostSlot(byTheRelay(`the replication slot was lost: ${lost}`));
    this.reportChange(change, 'the replication slot was lost, possibly unread events were queued from the event log', {
      slot,
      lost,
    });
    // The mode is a sequence, which logical replication does not copy.
    if (change.kind === 'changed' && isRestored && relay === 'poll') await this.begin();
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

import type { Relay } from '../core/config/module-options.js';
import { checkChange, type ManualChange } from '../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../core/support/background.js';
import { ConfigurationError, RelayNotChangedError } from '../core/support/errors.js';
import { monotonicMs, pause, wallClockMs } from '../core/support/timing.js';
import type { PostgresRelayControl } from './control/postgres-relay-control.js';
import type { DestinationTally, LostEvents, RelayChange, SwitchTimeouts } from './control/relay-change.js';
import type { RelayState } from './relay-state.js';

/** The result of `switchTo()`. */
export interface RelaySwitchReport {
  readonly from: RelayState['relay'];
  readonly to: RelayState['relay'];
  /** False if the requested mode was already active. */
  readonly isChanged: boolean;
  /** How long emits were blocked, in ms. */
  readonly pausedMs: number;
  /**
   * Deliveries queued from the event log because they may not have been read. Any that were already delivered arrive as
   * duplicates. It is 0 if the reader had reached the end of the WAL.
   */
  readonly queued: number;
  /** The range of `wal-only` events that may have been lost with the slot; undefined if none can have been lost. */
  readonly lost: LostEvents | undefined;
  /** The current WAL reader. */
  readonly reader: string | undefined;
  /** Events emitted since the `since` option, counted as delivered, pending, dead, discarded or unread. */
  readonly since: Date;
  readonly tallies: readonly DestinationTally[];
}

/** Timeouts of `switchTo()` in ms, and the period that its report covers. */
export interface RelaySwitchOptions {
  /** Maximum wait for the reader to reach the end of the WAL while emits are blocked; default 5,000 ms. */
  readonly catchUpMs?: number;
  /**
   * Maximum wait for emitting transactions to end while new emits are blocked, for each of five attempts; default 3,000
   * ms.
   */
  readonly lockTimeoutMs?: number;
  /** Maximum wait for a WAL reader to start; default 20,000 ms. */
  readonly readerWithinMs?: number;
  /** Start of the period that the report covers; default an hour ago. */
  readonly since?: Date;
}

const CHECK_EVERY_MS = 100;
const RETRY_BASE_MS = 50;
const HOUR_MS = 3_600_000;
/** How often a switch is tried while emitting transactions or another switch block it. */
const ATTEMPTS = 5;

/** Reports and switches the relay mode while applications are running. */
export class RelayService {
  constructor(
    private readonly control: PostgresRelayControl,

    /** Announces each destination that has new deliveries. */
    private readonly emitted: LocalNotifier<string>,
  ) {}

  /** Returns the relay mode, the WAL reader, its lag and the state of the replication slot. */
  status(): Promise<RelayState> {
    return this.control.read();
  }

  /**
   * Switches the relay mode without losing or reordering events. At most `queued` deliveries of the report are
   * duplicated. A switch to polling blocks emits until the reader reaches the end of the WAL. A switch to the WAL needs
   * a process with `relay: 'wal'`, and is reverted if no reader starts in time.
   *
   * @throws RelayNotChangedError if the server does not support the mode, no reader starts, or the event log cannot be
   * locked.
   * @throws ConfigurationError for an unknown mode, or a change without a name or a reason.
   */
  async switchTo(relay: Relay, change: ManualChange, options: RelaySwitchOptions = {}): Promise<RelaySwitchReport> {
    checkChange('switchTo', change);
    if (relay !== 'poll' && relay !== 'wal') {
      throw new ConfigurationError(`switchTo: the relay cannot be switched to "${relay}". Use "poll" or "wal".`);
    }
    const {
      catchUpMs = 5000,
      lockTimeoutMs = 3000,
      readerWithinMs = 20_000,
      since = new Date(wallClockMs() - HOUR_MS),
    } = options;
    const before = await this.control.read();
    const result = await this.change(before, relay, change, { lockTimeoutMs, catchUpMs }, readerWithinMs);
    for (const destination of result.destinations) this.emitted.announce(destination);
    const after = await this.control.read();
    return {
      from: before.relay,
      to: after.relay,
      isChanged: result.isChanged,
      pausedMs: Math.round(result.pausedMs),
      queued: result.queued,
      lost: result.lost,
      reader: after.reader,
      since,
      tallies: await this.control.tally(since),
    };
  }

  private async change(
    before: RelayState,
    relay: Relay,
    change: ManualChange,
    bounds: SwitchTimeouts,
    readerWithinMs: number,
  ): Promise<Changed> {
    if (relay === 'poll') return this.switchToPoll(change, bounds);
    const begun = await this.withRetries(() => this.control.switchToWal(change));
    if (begun.isChanged) await this.requireReader(change, readerWithinMs, bounds.lockTimeoutMs);
    if (before.relay !== 'wal-only') return begun;
    const left = await this.withRetries(() => this.control.leaveWalOnly(change, bounds));
    return { ...begun, isChanged: begun.isChanged || left.isChanged, pausedMs: begun.pausedMs + left.pausedMs };
  }

  private async switchToPoll(change: ManualChange, bounds: SwitchTimeouts): Promise<Changed> {
    try {
      return await this.withRetries(() => this.control.switchToPoll(change, bounds));
    } catch (error) {
      // If this fails too, the switch's lease expires after a minute, and a reader continues.
      await this.control.abandonSwitchToPoll().catch(() => undefined);
      throw error;
    }
  }

  private async withRetries(trySwitch: () => Promise<RelayChange>): Promise<Changed> {
    for (let attempt = 1; ; attempt += 1) {
      const change = await trySwitch();
      if (change.kind === 'changed') return { ...change, isChanged: true };
      if (change.kind === 'unchanged') return NOTHING_CHANGED;
      if (attempt >= ATTEMPTS) {
        throw new RelayNotChangedError(`the relay was not changed: ${OBSTACLES[change.kind]}`);
      }
      await pause(RETRY_BASE_MS * 2 ** attempt);
    }
  }

  private async requireReader(change: ManualChange, withinMs: number, lockTimeoutMs: number): Promise<void> {
    const giveUpAt = monotonicMs() + withinMs;
    while (monotonicMs() < giveUpAt) {
      const { reader, slotState } = await this.control.read();
      if (reader !== undefined && slotState === 'active') return;
      await pause(CHECK_EVERY_MS);
    }
    const undo = { by: change.by, reason: 'no WAL reader started' };
    await this.switchToPoll(undo, { lockTimeoutMs, catchUpMs: 0 });
    throw new RelayNotChangedError(
      `no WAL reader started within ${withinMs} ms, so the mode was reset to polling. Start an application with \`relay: 'wal'\`, then repeat the switch. If one is already running, check its application log.`,
    );
  }
}

type Changed = Omit<Extract<RelayChange, { kind: 'changed' }>, 'kind'> & { readonly isChanged: boolean };

const NOTHING_CHANGED: Changed = { isChanged: false, queued: 0, destinations: [], pausedMs: 0 };

const OBSTACLES = {
  'lock-timeout':
    'an emitting transaction did not end in time. End it (pg_stat_activity shows the oldest), or try again under lower load.',
  'switch-in-progress': 'another process is changing it. Check `outbox relay status`, and try again.',
  'reader-behind':
    "the reader did not reach the end of the WAL in time, and unread events are stored only there. If `outbox relay status` shows no reader, start the application with `relay: 'wal'`. Otherwise allow more time (`--catch-up`).",
} as const;

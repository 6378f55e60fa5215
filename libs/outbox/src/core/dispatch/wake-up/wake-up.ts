import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { ApplicationPool } from '../../database/application-clients.js';
import type { SqlClient } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { notifyDestinations, wakeUpChannel } from '../../database/wake-up-channel.js';
import { LocalNotifier } from '../../support/background.js';
import { resolvesWithin } from '../../support/deadline.js';
import { describeError, logLine } from '../../support/log-text.js';
import { waitFor } from '../../support/timing.js';
import { WakeUpListener } from './wake-up-listener.js';

export interface WakeUpParts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  /** Announces the destinations of events that were committed in this process. */
  readonly emitted: LocalNotifier<string>;
  readonly destinations: ReadonlySet<string>;
  readonly logger: Logger;
  readonly betweenProcesses: boolean;
}

export interface WokenLoop {
  wake(destination: string): void;
  /** How long the destination's last claim took. */
  readonly claimMs: (destination: string) => number;
  /** Called when notifications from other processes start or stop arriving. Initially they do not arrive. */
  relyOnWakeUps(areArriving: boolean): void;
}

/**
 * Carries the hint "there is work" to a running loop: directly within a process, by LISTEN and NOTIFY between
 * processes. A process notifies the others only when no loop runs in it (any more).
 */
export class WakeUp {
  private readonly notifier: WakeUpNotifier | undefined;
  private unsubscribe: () => void = () => undefined;
  private pacer: WakeUpPacer | undefined;
  private listener: WakeUpListener | undefined;

  constructor(private readonly parts: WakeUpParts) {
    const { dataSource, names, logger, betweenProcesses } = parts;
    if (betweenProcesses)
      this.notifier = new WakeUpNotifier(new ApplicationPool(dataSource), wakeUpChannel(names), logger);
  }

  /** @param loop undefined if this process runs no dispatch loop. */
  start(loop: WokenLoop | undefined): void {
    const { emitted, destinations, logger, betweenProcesses } = this.parts;
    if (loop !== undefined) {
      const wakeUps = new LocalNotifier<string>((error) =>
        logger.error(logLine('wake-up failed, continuing', { error: describeError(error) })),
      );
      wakeUps.subscribe((destination) => loop.wake(destination));
      this.pacer = new WakeUpPacer(destinations, (destination) => wakeUps.announce(destination), loop.claimMs);
      if (betweenProcesses) this.listen(loop, this.pacer);
    }
    this.unsubscribe = emitted.subscribe((destination) => {
      if (this.pacer === undefined) this.notifier?.notify(destination);
      else this.pacer.wake(destination);
    });
  }

  /** Stops waking the local loop. Later commits notify other processes instead. */
  async leaveLoop(): Promise<void> {
    this.pacer?.stop();
    this.pacer = undefined;
    await this.listener?.stop();
  }

  /** Wakes other processes, so that they claim the deliveries that this one has released. */
  async notifyOtherProcesses(): Promise<void> {
    for (const destination of this.parts.destinations) this.notifier?.notify(destination);
    // Wait for the NOTIFY now: TypeORM closes its pool next, and a closed pool never serves a queued request.
    await this.notifier?.stop();
  }

  /** Resolves when everything that was committed before is announced. */
  async flush(): Promise<void> {
    // Lets the callbacks of commits that have already finished run first. Fake timers would stop the global function.
    await yieldToEventLoop();
    await this.notifier?.stop();
  }

  /** Like `flush()`, but later commits are not announced. */
  async stop(): Promise<void> {
    await yieldToEventLoop(); // as in flush()
    this.unsubscribe();
    await this.notifier?.stop();
  }

  private listen(loop: WokenLoop, pacer: WakeUpPacer): void {
    const { dataSource, names, logger } = this.parts;
    let isLost = false;
    this.listener = new WakeUpListener(dataSource, wakeUpChannel(names), new ApplicationPool(dataSource), {
      onWake: (destination) => pacer.wake(destination),
      onListening: (areArriving) => {
        if (areArriving && isLost) logger.log('wake-up connection restored');
        if (areArriving) isLost = false;
        loop.relyOnWakeUps(areArriving);
      },
      onLost: (error) => {
        isLost = true;
        logger.warn(logLine('wake-up connection lost, polling continues', { error: describeError(error) }));
      },
      onPooled: () =>
        logger.warn(
          'wake-ups are blocked by the connection pooler (possibly PgBouncer in transaction mode), so events from other processes wait for the next poll. Give the DataSource a direct connection, or set "dispatcher.wakeUp" to false',
        ),
    });
    this.listener.start();
  }
}

/** The wake-ups of one destination since the loop was last woken. */
interface Waiting {
  readonly timer: NodeJS.Timeout;
  wakeUps: number;
}

/**
 * Coalesces wake-ups. It wakes the loop at once after a quiet period, then once for each burst, and once more shortly
 * after the last. The final call finds events that an earlier claim missed, because they were not visible yet or were
 * briefly locked by another dispatcher.
 */
export class WakeUpPacer {
  private readonly waiting = new Map<string, Waiting>();
  private readonly followUps = new Map<string, NodeJS.Timeout>();
  private isStopped = false;

  constructor(
    private readonly destinations: ReadonlySet<string>,
    private readonly wakeLoop: (destination: string) => void,
    private readonly claimMs: WokenLoop['claimMs'],
  ) {}

  /** @param destination undefined wakes all destinations. An unknown name is ignored. */
  wake(destination: string | undefined): void {
    if (destination === undefined) for (const each of this.destinations) this.wakeOne(each);
    else if (this.destinations.has(destination)) this.wakeOne(destination);
  }

  stop(): void {
    this.isStopped = true;
    for (const { timer } of this.waiting.values()) clearTimeout(timer);
    for (const timer of this.followUps.values()) clearTimeout(timer);
  }

  private wakeOne(destination: string): void {
    if (this.isStopped) return;
    const waiting = this.waiting.get(destination);
    if (waiting === undefined) this.wakeAndWait(destination, 1);
    else waiting.wakeUps += 1;
  }

  private wakeAndWait(destination: string, wakeUps: number): void {
    clearTimeout(this.followUps.get(destination));
    const followUpMs = gapMs(wakeUps, this.claimMs(destination));
    // While wake-ups are rare, a long wait would add latency and combine little.
    const waitMs = Math.min(followUpMs, wakeUps * SHORTEST_GAP_MS);
    const timer = setTimeout(() => this.endWait(destination), waitMs);
    const followUp = setTimeout(() => this.wakeLoop(destination), followUpMs);
    this.waiting.set(destination, { timer, wakeUps: 0 });
    this.followUps.set(destination, followUp);
    this.wakeLoop(destination);
  }

  private endWait(destination: string): void {
    const wakeUps = this.waiting.get(destination)?.wakeUps ?? 0;
    this.waiting.delete(destination);
    if (wakeUps > 0) this.wakeAndWait(destination, wakeUps);
  }
}

/** An unresponsive database must not delay the shutdown for longer than this. */
const STOP_TIMEOUT_MS = 2000;

/**
 * Wakes the dispatchers of other processes after a commit. The first notification is sent at once, and later ones are
 * coalesced to one every 5 to 25 ms. Only one is in flight, so they use at most one connection of the application's
 * pool. They are sent outside the business transaction, where NOTIFY would take a server-wide lock at commit. If one
 * fails, polling finds the events.
 */
export class WakeUpNotifier {
  private readonly waiting = new Set<string>();
  private readonly stopping = new AbortController();
  private wakeUps = 0;
  private sending: Promise<void> | undefined;
  private lastWait: Promise<unknown> | undefined;
  private hasFailed = false;

  constructor(
    private readonly client: SqlClient,
    private readonly channel: string,
    private readonly logger: Logger,
  ) {}

  /** Returns at once and never throws. */
  notify(destination: string): void {
    this.waiting.add(destination);
    this.wakeUps += 1;
    this.lastWait = undefined;
    this.sending ??= this.sendAll();
  }

  /** Sends the pending notifications immediately, and waits for them. Calls for the same ones share one time limit. */
  async stop(): Promise<void> {
    this.stopping.abort();
    if (this.sending === undefined) return;
    this.lastWait ??= resolvesWithin(STOP_TIMEOUT_MS, this.sending);
    await this.lastWait;
  }

  private async sendAll(): Promise<void> {
    while (this.waiting.size > 0) {
      const destinations = [...this.waiting];
      const gap = waitFor(gapMs(this.wakeUps), this.stopping.signal);
      this.waiting.clear();
      this.wakeUps = 0;
      await Promise.all([this.send(destinations), gap]);
    }
    // No await separates this from the loop's condition, so a new notification cannot be missed.
    this.sending = undefined;
  }

  private async send(destinations: readonly string[]): Promise<void> {
    try {
      await notifyDestinations(this.client, this.channel, destinations);
      this.hasFailed = false;
    } catch (error) {
      if (!this.hasFailed)
        this.logger.warn(logLine('wake-up not sent, polling will find the events', { error: describeError(error) }));
      this.hasFailed = true;
    }
  }
}

/** Long enough for a concurrent transaction to commit, without adding noticeable latency. */
const SHORTEST_GAP_MS = 5;
/** Under a high commit rate, fewer and larger claims leave more database capacity to the writers. */
const LONGEST_GAP_MS = 25;
/** Claims are slow on an overloaded machine. They then become rarer and larger, instead of adding to the load. */
const GAP_PER_CLAIM_TIME = 3;

/** The delay until the next claim or notification: at least one millisecond per wake-up coalesced into the previous one. */
export function gapMs(wakeUps: number, claimMs = 0): number {
  return Math.min(Math.max(SHORTEST_GAP_MS, wakeUps, Math.floor(claimMs * GAP_PER_CLAIM_TIME)), LONGEST_GAP_MS);
}

import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { ApplicationPool } from '../../database/data-source-client.js';
import type { SqlClient } from '../../database/sql-client.js';
import type { OutboxNames } from '../../database/table-names.js';
import { notifyDestinations, wakeUpChannel } from '../../database/wake-up-channel.js';
import { describeError } from '../../support/errors/describe-error.js';
import { logLine } from '../../support/runtime/log-line.js';
import { Signal } from '../../support/runtime/signal.js';
import { waitFor } from '../../support/runtime/wait.js';
import { WakeUpListener } from './wake-up-listener.js';

export interface WakeUpParts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  /** Announces the destinations of events that were committed in this process. */
  readonly emitted: Signal<string>;
  readonly destinations: ReadonlySet<string>;
  readonly logger: Logger;
  readonly betweenProcesses: boolean;
}

/** The running loop of this process. */
export interface WokenLoop {
  wake(destination: string): void;
  /** Told whether notifications of other processes arrive; until then they do not. */
  relyOnWakeUps(areArriving: boolean): void;
}

/**
 * Carries the hint "there is work" to a running loop: directly within a process, by LISTEN and NOTIFY between
 * processes. A process notifies the others only when no loop runs in it (any more).
 */
export class WakeUp {
  private readonly notifier: WakeUpNotifier | undefined;
  private unsubscribe: () => void = () => undefined;
  private pacer: LookPacer | undefined;
  private listener: WakeUpListener | undefined;

  constructor(private readonly parts: WakeUpParts) {
    const { dataSource, names, logger, betweenProcesses } = parts;
    if (betweenProcesses)
      this.notifier = new WakeUpNotifier(new ApplicationPool(dataSource), wakeUpChannel(names), logger);
  }

  /** @param loop that of this process; undefined when none runs. */
  start(loop: WokenLoop | undefined): void {
    const { emitted, destinations, logger, betweenProcesses } = this.parts;
    if (loop !== undefined) {
      const looks = new Signal<string>((error) =>
        logger.error(logLine('wake-up failed, continuing', { error: describeError(error) })),
      );
      looks.subscribe((destination) => loop.wake(destination));
      this.pacer = new LookPacer(destinations, (destination) => looks.announce(destination));
      if (betweenProcesses) this.listen(loop, this.pacer);
    }
    this.unsubscribe = emitted.subscribe((destination) => {
      if (this.pacer === undefined) this.notifier?.notify(destination);
      else this.pacer.wake(destination);
    });
  }

  /** The loop takes nothing more: from here on the others are told, first of what was committed and not looked for. */
  async leaveLoop(): Promise<void> {
    this.pacer?.stop();
    this.pacer = undefined;
    await this.listener?.stop();
  }

  /** The loop has given back what it held: whoever else runs may take it. */
  async tellOthers(): Promise<void> {
    for (const destination of this.parts.destinations) this.notifier?.notify(destination);
    // TypeORM closes its pool next, and a closed pool never serves a request that is still queued.
    await this.notifier?.stop();
  }

  /** Resolves when everything that was committed before is announced. */
  async stop(): Promise<void> {
    // Commits that were answered already call back in this turn of the event loop.
    await new Promise((resolve) => setImmediate(resolve));
    this.unsubscribe();
    await this.notifier?.stop();
  }

  private listen(loop: WokenLoop, pacer: LookPacer): void {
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

/** Wake-ups of one destination since its last look. */
interface Waiting {
  readonly timer: NodeJS.Timeout;
  wakeUps: number;
}

/**
 * Turns wake-ups into looks: the first of a quiet period at once, then one for all that come close together, and one
 * more a few milliseconds after the last. The first look may have come before the rows of a slower committer were
 * visible, or have skipped what another dispatcher held locked for a moment, with a snapshot that is older than the event.
 */
export class LookPacer {
  private readonly waiting = new Map<string, Waiting>();
  private isStopped = false;

  constructor(
    private readonly destinations: ReadonlySet<string>,
    private readonly look: (destination: string) => void,
  ) {}

  /** @param destination all of them when undefined; one that is not known here is left alone. */
  wake(destination: string | undefined): void {
    if (destination === undefined) for (const each of this.destinations) this.wakeOne(each);
    else if (this.destinations.has(destination)) this.wakeOne(destination);
  }

  stop(): void {
    this.isStopped = true;
    for (const { timer } of this.waiting.values()) clearTimeout(timer);
  }

  private wakeOne(destination: string): void {
    if (this.isStopped) return;
    const waiting = this.waiting.get(destination);
    if (waiting === undefined) this.lookFor(destination, 1);
    else waiting.wakeUps += 1;
  }

  private lookFor(destination: string, wakeUps: number): void {
    const timer = setTimeout(() => this.lookAgain(destination), gapMs(wakeUps));
    this.waiting.set(destination, { timer, wakeUps: 0 });
    this.look(destination);
  }

  private lookAgain(destination: string): void {
    const wakeUps = this.waiting.get(destination)?.wakeUps ?? 0;
    this.waiting.delete(destination);
    if (wakeUps > 0) this.lookFor(destination, wakeUps);
    else this.look(destination);
  }
}

/** Longest wait for the last statement; a database that does not answer must not keep the process. */
const STOP_TIMEOUT_MS = 2000;

/**
 * Wakes dispatchers of other processes after a COMMIT. The first notification of a quiet period goes at once, what
 * follows is coalesced to one per 5 to 25 ms and process, and never more than one is on its way, so that they
 * take at most one connection of the application's pool. Outside every business transaction, because a notification
 * inside takes a lock of the whole server at commit. It may fail: polling finds the events all the same.
 */
export class WakeUpNotifier {
  private readonly waiting = new Set<string>();
  private readonly stopping = new AbortController();
  private wakeUps = 0;
  private sending: Promise<void> | undefined;
  private hasFailed = false;

  constructor(
    private readonly client: SqlClient,
    private readonly channel: string,
    private readonly logger: Logger,
  ) {}

  /** Cheap, never throws. */
  notify(destination: string): void {
    this.waiting.add(destination);
    this.wakeUps += 1;
    this.sending ??= this.sendAll();
  }

  /** Sends what waits without further delay, and waits until it is sent. */
  async stop(): Promise<void> {
    this.stopping.abort();
    if (this.sending === undefined) return;
    const sent = new AbortController();
    await Promise.race([this.sending, waitFor(STOP_TIMEOUT_MS, sent.signal)]);
    sent.abort();
  }

  private async sendAll(): Promise<void> {
    while (this.waiting.size > 0) {
      const destinations = [...this.waiting];
      const gap = waitFor(gapMs(this.wakeUps), this.stopping.signal);
      this.waiting.clear();
      this.wakeUps = 0;
      await Promise.all([this.send(destinations), gap]);
    }
    // In the same turn as the look above: what is announced from here on starts anew.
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

/** Long enough for a transaction that was about to commit, short enough that nobody notices. */
const SHORTEST_GAP_MS = 5;
/** Where commits come faster than one a millisecond, few looks that find many events leave the database to its writers. */
const LONGEST_GAP_MS = 25;

/** Milliseconds until the next look or notification, a millisecond for each wake-up that the last one answered. */
export function gapMs(wakeUps: number): number {
  return Math.min(Math.max(SHORTEST_GAP_MS, wakeUps), LONGEST_GAP_MS);
}

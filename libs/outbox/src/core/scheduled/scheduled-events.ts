import type { Logger } from '@nestjs/common';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { type DispatcherPool, SHORT_LOCK_TIMEOUT_MS } from '../database/dispatcher-pool.js';
import type { SqlClient, SqlRow } from '../database/sql.js';
import { isCanceled, isLockTimeout } from '../database/sql-state.js';
import type { OutboxNames } from '../database/table-names.js';
import type { StorableEvent } from '../emit/store/event-store.js';
import { PostgresEventStore } from '../emit/store/postgres-event-store.js';
import { type LocalNotifier, runDetached } from '../support/background.js';
import { resolvesWithin } from '../support/deadline.js';
import { ConfigurationError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import type { TransactionClient } from '../transaction/connection/transaction-client.js';
import * as sql from './scheduled.sql.js';
import { readAccess } from './scheduled-tables.js';

const BATCH_EVENTS = 200;
const BATCH_BYTES = 4 * 1_048_576;
const BATCH_KEYS = 1000;
const MOVER_WAIT_MS = 5000;
/** Bounds how long a batch keeps the counters of its events locked. */
const MOST_STATEMENTS = 3;

/** How many calls of `promoteAggregate` can wait at once. Each has a connection outside the dispatcher's pool. */
const CONCURRENT_WAITS = 2;

export interface Promotion {
  readonly promoted: number;
  /** The destinations that have new deliveries. */
  readonly queuedFor: ReadonlySet<string>;
}

/** An ordered aggregate whose due events could not be taken. */
export interface BusyAggregate {
  readonly type: string;
  readonly id: string;
  readonly orderingKey: string;
  /** Identifies the transaction that locked the aggregate last. */
  readonly holder: string;
  /** The due time and place at which the pass that skipped it has ended. Both are undefined if it took nothing. */
  readonly skippedBefore: readonly unknown[];
}

/** The destinations that this dispatcher serves. Recording them keeps them from being reported as unconfigured. */
export interface Presence {
  readonly destinations: readonly string[];
  /** How long the destinations count as configured after each renewal. */
  readonly lastsMs: number;
}

/** The dispatcher's access to scheduled events and dedupe keys. Any number of processes may use it concurrently. */
export class PostgresScheduledStore {
  private readonly log: PostgresEventStore;
  private waitingPool: DispatcherPool | undefined;
  private isGranted = false;

  constructor(
    private readonly pool: Pick<DispatcherPool, 'query' | 'transaction' | 'forLockWaits'>,
    private readonly names: OutboxNames,
    private readonly presence: Presence,
  ) {
    this.log = new PostgresEventStore(names, { preparesStatements: false });
  }

  /**
   * @returns `dueInMs` is infinite if nothing is scheduled.
   * @throws ConfigurationError if the tables are in use and this role has no grant on them.
   */
  async next(): Promise<{ dueInMs: number; hasExpiredKeys: boolean; isRenewalDue: boolean }> {
    const { destinations, lastsMs } = this.presence;
    const hasAccess = this.isGranted || (await this.hasAccess());
    this.isGranted = false; // stays so if the query fails, because the grant may have been revoked
    const [row] = hasAccess
      ? (await this.pool.query(sql.readNextDueSql(this.names), [destinations, lastsMs])).rows
      : [];
    this.isGranted = hasAccess;
    return {
      dueInMs: Number(row?.due_in_ms ?? Number.POSITIVE_INFINITY),
      hasExpiredKeys: row?.has_expired_keys === true,
      isRenewalDue: row?.has_marks === true,
    };
  }

  /** Records that this dispatcher still serves destinations that another dispatcher has marked as unconfigured. */
  async renewPresence(): Promise<void> {
    const { destinations, lastsMs } = this.presence;
    await this.pool.query(sql.renewPresenceSql(this.names), [destinations, lastsMs]);
  }

  /** Moves one batch of due events to the log in one transaction, and reports the aggregates that it had to skip. */
  promote(): Promise<Promotion & { readonly skipped: readonly BusyAggregate[] }> {
    return this.pool.transaction(async (client) => {
      await waitForLock(client, MOVER_WAIT_MS, sql.lockMoverSql(this.names), []);
      const rows = await this.takeBatch(client);
      const last = rows.at(-1);
      const skippedBefore = [last?.dueAt, last?.place];
      const busy = await client.query(sql.readBusyAggregatesSql(this.names), skippedBefore);
      // The columns are named after the fields.
      const skipped = busy.rows.map((row) => ({ ...(row as SqlRow & BusyAggregate), skippedBefore }));
      return { ...(await this.append(client, rows)), skipped };
    });
  }

  /**
   * Waits for the aggregate, and then moves one batch of its due events. It holds no other lock while it waits, so it
   * cannot deadlock with a writer that cancels. Moves nothing if the time runs out or `signal` aborts.
   */
  async promoteAggregate(aggregate: BusyAggregate, waitMs: number, signal: AbortSignal): Promise<Promotion> {
    const promote = async (client: SqlClient): Promise<Promotion> => {
      await waitForLock(client, waitMs, sql.lockAggregateSql(this.names), [aggregate.type, aggregate.id]);
      const values = [BATCH_EVENTS, BATCH_BYTES, aggregate.type, aggregate.id, ...aggregate.skippedBefore];
      const { rows } = await client.query(sql.takeDueEventsOfAggregateSql(this.names), values);
      return this.append(client, rows.filter(isTaken));
    };
    try {
      this.waitingPool ??= this.pool.forLockWaits(CONCURRENT_WAITS);
      return await this.waitingPool.transaction(promote, signal);
    } catch (error) {
      if (signal.aborted || isLockTimeout(error) || isCanceled(error)) return { promoted: 0, queuedFor: new Set() };
      throw error;
    }
  }

  /** Deletes one batch of expired dedupe keys, or extends those of scheduled events, and returns their number. */
  async pruneKeys(): Promise<number> {
    return Number((await this.pool.query(sql.pruneDedupeKeysSql(this.names), [BATCH_KEYS])).rows[0]?.pruned);
  }

  async close(): Promise<void> {
    const { waitingPool } = this;
    this.waitingPool = undefined;
    await waitingPool?.close();
  }

  /** If held events take up much of the batch, repeats the statement without their aggregates. */
  private async takeBatch(client: SqlClient): Promise<readonly SqlRow[]> {
    const taken: SqlRow[] = [];
    const held: unknown[] = [];
    for (
      let count = 0;
      taken.length === 0 || (taken.length < BATCH_EVENTS / 2 && count < MOST_STATEMENTS);
      count += 1
    ) {
      const bytes = taken.reduce((room, { payloadBytes }) => room - Number(payloadBytes), BATCH_BYTES);
      const { rows } = await client.query(sql.takeDueEventsSql(this.names), [BATCH_EVENTS, bytes, held]);
      taken.push(...rows.filter(isTaken));
      if (rows.every(isTaken)) break;
      held.push(...rows.flatMap(({ heldChain }) => heldChain ?? []));
    }
    return taken;
  }

  /** Stores the due events through the same code as an emit. */
  private async append(client: SqlClient, rows: readonly SqlRow[]): Promise<Promotion> {
    // The statement names its columns after the fields.
    const events = rows.map(
      (row) =>
        ({
          ...row,
          orderingKey: row.orderingKey ?? undefined,
          orderedFor: row.orderedFor ?? undefined,
        }) as StorableEvent,
    );
    const transactionClient: TransactionClient = {
      query(build) {
        const { text, values } = build(null);
        return client.query(text, values);
      },
    };
    const { areQueued } = await this.log.insert(transactionClient, events);
    return {
      promoted: events.length,
      queuedFor: new Set(areQueued ? events.flatMap((event) => event.destinations) : []),
    };
  }

  private async hasAccess(): Promise<boolean> {
    const { isGranted, isUsed } = await readAccess(this.pool, this.names);
    if (isGranted || !isUsed) return isGranted;
    throw new ConfigurationError(
      `The dispatcher's database role cannot use ${this.names.scheduled} and ${this.names.dedupe}. Grant it select, insert, update and delete on both.`,
    );
  }
}

async function waitForLock(client: SqlClient, waitMs: number, text: string, values: readonly unknown[]): Promise<void> {
  await client.query(sql.SET_LOCK_TIMEOUT_SQL, [waitMs]);
  await client.query(text, values);
  await client.query(sql.SET_LOCK_TIMEOUT_SQL, [SHORT_LOCK_TIMEOUT_MS]);
}

function isTaken({ heldChain }: SqlRow): boolean {
  return heldChain === null;
}

const SHORTEST_INTERVAL_MS = 60_000;
/** The lifetime of a Presence without a loop. The next cron tick or `drain()` is unknown, so allow for a daily run. */
const WITHOUT_LOOP_MS = 36 * 3_600_000;

/** The record of this process's destinations is renewed after a third of its lifetime, so it survives a missed poll. */
export function presenceOf({ destinations, dispatcher }: ResolvedOptions): Presence {
  const loopMs = 3 * Math.max(SHORTEST_INTERVAL_MS, dispatcher.pollIntervalMs);
  return { destinations: [...destinations.keys()], lastsMs: dispatcher.schedule === 'loop' ? loopMs : WITHOUT_LOOP_MS };
}

const LOCKED_RETRY_MS = 50;
const FAILED_RETRY_MS = 1000;
/** Bounds the drift between the timer and the database's clock. */
const LONGEST_WAIT_MS = 60_000;

interface Pass {
  readonly promoted: number;
  /** Time until the next pass: 0 after progress, infinite if nothing is scheduled. */
  readonly waitMs: number;
}

/** Promotes scheduled events to the log when they are due, and deletes expired dedupe keys. Logs failures and never rejects. */
export class ScheduledEvents {
  private readonly busy = new BusyAggregates((...wait) => this.promoteAggregate(...wait));
  private lastPass: Promise<unknown> = Promise.resolve();
  private timer: NodeJS.Timeout | undefined;
  private isWoken = false;
  private isStopped = false;
  private isFailing = false;
  private isRenewalFailing = false;
  private hasEvents = false;

  constructor(
    private readonly store: PostgresScheduledStore,
    private readonly emitted: LocalNotifier<string>,
    private readonly logger: Logger,
  ) {}

  /** Promotes what is due in the background, and sets a timer for the next due time. */
  wake(): void {
    if (this.isWoken) return;
    this.isWoken = true;
    void this.inTurn(async () => {
      this.isWoken = false;
      const { waitMs } = await this.pass();
      clearTimeout(this.timer);
      if (Number.isFinite(waitMs)) this.timer = setTimeout(() => this.wake(), Math.min(waitMs, LONGEST_WAIT_MS));
    });
  }

  promoteBatch(): Promise<Pass> {
    return this.inTurn(() => this.pass());
  }

  /**
   * Moves all due events to the event log. The lock of a busy aggregate is awaited in the background, so that the other
   * events can be delivered. The next call briefly waits for that lock too.
   * @returns the number of promoted events, including those promoted in the background since the last call.
   */
  async promoteAll(): Promise<number> {
    const wasWaiting = this.busy.isWaiting;
    const promoted = await this.promoteBatches();
    if (wasWaiting && promoted === 0) await this.busy.settle();
    return promoted + this.busy.takePromoted();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.lastPass;
    clearTimeout(this.timer);
    await this.busy.stop();
    await this.store.close();
  }

  private async promoteBatches(): Promise<number> {
    for (let total = 0; ;) {
      const { promoted, waitMs } = await this.promoteBatch();
      total += promoted;
      if (waitMs > 0) return total;
    }
  }

  /** Passes run one at a time: a concurrent one would skip locked events and report that nothing is due. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = runDetached(() => this.lastPass.then(work));
    this.lastPass = result;
    return result;
  }

  private async pass(): Promise<Pass> {
    if (this.isStopped) return { promoted: 0, waitMs: Number.POSITIVE_INFINITY };
    try {
      const { dueInMs, hasExpiredKeys, isRenewalDue } = await this.store.next();
      this.hasEvents = Number.isFinite(dueInMs);
      const promoted = dueInMs > 0 ? 0 : await this.promote();
      const pruned = hasExpiredKeys ? await this.store.pruneKeys() : 0;
      if (isRenewalDue) await this.renewPresence();
      this.isFailing = false;
      if (promoted + pruned > 0) return { promoted, waitMs: 0 };
      return { promoted, waitMs: dueInMs > 0 ? Math.ceil(dueInMs) : LOCKED_RETRY_MS };
    } catch (error) {
      this.report(error);
      return { promoted: 0, waitMs: this.hasEvents ? FAILED_RETRY_MS : Number.POSITIVE_INFINITY };
    }
  }

  /** Only reports read `unconfigured_at`, so a failed update is just logged. The next pass tries again. */
  private async renewPresence(): Promise<void> {
    try {
      await this.store.renewPresence();
      this.isRenewalFailing = false;
    } catch (error) {
      if (this.isRenewalFailing) return;
      this.isRenewalFailing = true;
      const phrase = 'could not record the destinations of this dispatcher, so health may report them as unconfigured';
      this.logger.warn(logLine(phrase, { error: describeError(error) }));
    }
  }

  private report(error: unknown): void {
    // Claims already report an outage. A second warning is useful only if it delays scheduled events.
    const isRelevant = this.hasEvents || error instanceof ConfigurationError;
    if (!isRelevant || this.isFailing || this.isStopped) return;
    this.isFailing = true;
    this.logger.warn(logLine('could not process scheduled events, retrying', { error: describeError(error) }));
  }

  private async promote(): Promise<number> {
    const { skipped, ...promotion } = await this.store.promote();
    this.busy.queueFor(skipped);
    return this.announce(promotion);
  }

  private async promoteAggregate(aggregate: BusyAggregate, waitMs: number, signal: AbortSignal): Promise<number> {
    try {
      return this.announce(await this.store.promoteAggregate(aggregate, waitMs, signal));
    } catch (error) {
      this.report(error);
      return 0;
    }
  }

  private announce({ promoted, queuedFor }: Promotion): number {
    for (const destination of queuedFor) this.emitted.announce(destination);
    return promoted;
  }
}

const FIRST_WAIT_MS = 1000;
/** Covers the first wait for a lock, plus the time to open its connection. */
const SETTLE_MS = FIRST_WAIT_MS + 500;
/** Below the statement timeout of the dispatcher's connections. */
const CONTENDED_WAIT_MS = 20_000;

/** Waits up to `waitMs` for the aggregate's lock, and resolves to the number of promoted events. Never rejects. */
type PromoteAggregate = (aggregate: BusyAggregate, waitMs: number, signal: AbortSignal) => Promise<number>;

/**
 * Keeps the writers of an aggregate from starving its due events. A pass skips a locked aggregate, and one that always
 * has a writer is never unlocked. This class queues for the lock beside the passes, as another writer would.
 *
 * New: the aggregate gets one short wait.
 * Held: the same transaction still has the lock. Nothing waits, because a pass finds the aggregate free when it ends.
 * Contended: the lock has changed hands. The aggregate gets a long wait, ahead of the new ones.
 */
class BusyAggregates {
  private readonly stopped = new AbortController();
  /** Both maps are keyed by ordering key. */
  private readonly waits = new Map<string, Promise<void>>();
  private known = new Map<string, { readonly holder: string; readonly hasWaited: boolean }>();
  private promoted = 0;

  constructor(private readonly promote: PromoteAggregate) {}

  /** Starts waits for the aggregates that a pass skipped, as far as connections are free. */
  queueFor(skipped: readonly BusyAggregate[]): void {
    const before = this.known;
    this.known = new Map();
    const fresh: BusyAggregate[] = [];
    for (const aggregate of skipped) {
      const state = before.get(aggregate.orderingKey) ?? { holder: aggregate.holder, hasWaited: false };
      this.known.set(aggregate.orderingKey, state);
      if (state.holder !== aggregate.holder) this.startWait(aggregate, CONTENDED_WAIT_MS);
      else if (!state.hasWaited) fresh.push(aggregate);
    }
    for (const aggregate of fresh) this.startWait(aggregate, FIRST_WAIT_MS);
  }

  get isWaiting(): boolean {
    return this.waits.size > 0;
  }

  /** Resolves when the current waits have ended, or after `SETTLE_MS`. */
  async settle(): Promise<void> {
    await resolvesWithin(SETTLE_MS, Promise.all(this.waits.values()));
  }

  /** The number of events that waits have promoted since the last call. */
  takePromoted(): number {
    const { promoted } = this;
    this.promoted = 0;
    return promoted;
  }

  /** Gives running waits a moment to finish, so that a process that dispatches once and exits still promotes their events. */
  async stop(): Promise<void> {
    await this.settle();
    this.stopped.abort();
    await Promise.all(this.waits.values());
  }

  private startWait(aggregate: BusyAggregate, waitMs: number): void {
    const { orderingKey, holder } = aggregate;
    if (this.waits.has(orderingKey) || this.waits.size >= CONCURRENT_WAITS) return;
    this.known.set(orderingKey, { holder, hasWaited: true });
    const wait = this.promote(aggregate, waitMs, this.stopped.signal).then((promoted) => {
      this.promoted += promoted;
      this.waits.delete(orderingKey);
    });
    this.waits.set(orderingKey, wait);
  }
}

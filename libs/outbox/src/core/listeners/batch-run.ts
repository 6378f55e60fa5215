import { isDeepStrictEqual } from 'node:util';
import type { EntityManager } from 'typeorm';
import type { AroundHandler } from '../event/around-handler.js';
import { type EventHeaders, isPerEventHeader, type ReceivedEvent, runCausedByBatch } from '../event/envelope.js';
import { runForEvent } from '../event/event-context.js';
import type { BatchDelivery, BatchOutcome } from '../event/handlers.js';
import { copyJson, isPlainObject } from '../event/json.js';
import { copyHeaders } from '../event/origin.js';
import { OUT_OF_ORDER_HEADER } from '../event/out-of-order.js';
import { trackCopy } from '../event/values-to-mask.js';
import { type ApplyEvent, instanceFor } from '../inbox/apply-event.js';
import { runAround, runInEventContext } from '../inbox/handler-context.js';
import { orderedAggregateOf } from '../inbox/stale-events.js';
import { abandon, hasCommitted } from '../support/abandonment.js';
import { runIsolated } from '../support/background.js';
import {
  ConfigurationError,
  DeliveryError,
  DestinationUnavailableError,
  InboxUnavailableError,
  RetryLaterError,
} from '../support/errors.js';
import { deferUnlessDuplicate, InProcessContext, type Listener } from './listener.js';
import { runInSeparateContexts } from './separate-contexts.js';

/** Limits `smallerSizes`, whose entries are never removed if another process finishes their events. */
const MAX_REMEMBERED = 10_000;

interface Item extends BatchDelivery, Plannable {
  /** Set if the event cannot be passed to the listener. It fails with this error when its batch is reached. */
  readonly problem?: { readonly error: unknown };
  outcome?: BatchOutcome;
}

/**
 * Takes the events of one claim through a batch listener, one call after another, and finds the culprit of a failure:
 *
 * - A call that fails is rolled back, and its halves run in turn. Only an event that fails alone gets the error.
 * - The later events of that event's aggregate are held, and its retries run alone.
 * - An outage has no culprit, and smaller calls would meet it too. The whole call gets the error, and the rest is held.
 * - When the time is up, the running call is rolled back and the rest is held. That call's events run in calls of half the
 *   size next time, and only an event that has had the whole time alone gets the timeout. A call that has committed
 *   by then has succeeded, even if it has not returned.
 *
 * With `batch.isolate`, the events of a call that fails are held instead of halved. IsolatingBatchRun takes them from there.
 */
export class BatchRun {
  /** Resolves when the last transaction has ended, which can be after `run()` has resolved. */
  finished: Promise<void> = Promise.resolve();
  hasMetOutage = false;
  /** With `batch.isolate`, the event of each unfinished call of `runForEvent()`. */
  readonly eventWork: ReceivedEvent[] = [];
  private readonly failedAggregates = new Set<string | undefined>();
  private running: readonly Item[] = [];
  private noteRunningCommitted: () => void = () => undefined;
  private calls = 0;

  /** @param smallerSizes the reduced batch size of each event that failed or timed out. Shared by all runs. */
  constructor(
    private readonly listener: Listener,
    private readonly smallerSizes: Map<string, number>,
    private readonly signal: AbortSignal,
  ) {}

  /** Resolves at the latest when the signal aborts. Never rejects. */
  async run(deliveries: readonly BatchDelivery[]): Promise<BatchOutcome[]> {
    const items = deliveries.map((delivery) => this.toItem(delivery));
    this.finished = this.runAll(planBatches(items));
    if (!(await this.finishesInTime())) this.noteTimeout();
    return items.map(({ outcome }) => outcome ?? 'held');
  }

  private toItem(delivery: BatchDelivery): Item {
    const { event } = delivery;
    const { batch } = this.listener.form;
    const maxSize = this.smallerSizes.get(event.id) ?? batch?.size ?? 1;
    const sharesContext = !batch?.isolate && this.listener.handler.inbox.options.aroundHandler !== undefined;
    const keyOf = batch?.groupBy ?? (sharesContext ? headersKey : undefined);
    if (!this.listener.takes(event)) return { ...delivery, maxSize: 1, key: event };
    try {
      return { ...delivery, maxSize, key: keyOf && runIsolated(() => keyOf(event)) };
    } catch (error) {
      return { ...delivery, maxSize: 1, key: event, problem: { error } };
    }
  }

  private async runAll(batches: Item[][]): Promise<void> {
    for (let batch = batches.shift(); batch !== undefined; batch = batches.shift()) {
      if (this.signal.aborted || this.hasMetOutage) return;
      const items = batch.filter(({ event }) => !this.failedAggregates.has(orderedAggregateOf(event)));
      if (items.length > 0) batches.unshift(...(await this.runOne(items)));
    }
  }

  /** Calls the listener once. If a batch fails, returns its two halves to be run next. */
  private async runOne(items: Item[]): Promise<Item[][]> {
    const [first] = items as [Item]; // it is not empty
    let recorded: ReadonlySet<ReceivedEvent> | undefined;
    this.running = items;
    this.calls += 1;
    try {
      if (first.problem !== undefined) throw first.problem.error;
      if (!this.listener.takes(first.event)) {
        const { inbox, consumer } = this.listener.handler;
        first.outcome = await deferUnlessDuplicate(inbox, consumer, first.event);
        this.smallerSizes.delete(first.event.id);
        return [];
      }
      // Copy the events, so that retries of a failed batch do not see what the listener has changed.
      const events = items.map(({ event }) => (items.length > 1 ? copyOf(event) : event));
      const attempt = { number: Math.max(...items.map((item) => item.attempt)), signal: this.signal };
      // Nest captures this array for `@Payload()` before duplicates are known, so they are removed in place.
      const payloads = events.map(({ payload }) => payload);
      const apply = this.applying(events, (fresh) => {
        recorded = new Set(fresh);
        payloads.splice(0, payloads.length, ...fresh.map(({ payload }) => payload));
      });
      const context = new InProcessContext(events[0] as ReceivedEvent, attempt);
      this.noteRunningCommitted = () => {
        for (const [index, item] of items.entries()) {
          item.outcome = recorded?.has(events[index] as ReceivedEvent) ? 'processed' : 'duplicate';
          this.smallerSizes.delete(item.event.id);
        }
      };
      await runIsolated(() => this.listener.call(context, payloads, apply, this.signal));
      this.noteRunningCommitted();
      return [];
    } catch (error) {
      if (this.signal.aborted) return [];
      // Once the events are recorded, a transient error is no outage: one event may cause it, as in a deadlock.
      this.hasMetOutage =
        error instanceof DestinationUnavailableError || (recorded === undefined && isInboxOutage(error));
      const half = Math.ceil(items.length / 2);
      if (this.hasMetOutage) for (const item of items) item.outcome = { error };
      else if (items.length === 1) this.blame(first, error);
      else if (!this.listener.form.batch?.isolate) return [items.slice(0, half), items.slice(half)];
      return [];
    }
  }

  /** Records all events in one statement, and calls the listener with the new ones. */
  private applying(
    events: readonly ReceivedEvent[],
    onRecorded: (fresh: readonly ReceivedEvent[]) => void,
  ): ApplyEvent {
    return async (handler, _first, call) => {
      const { service, options } = handler.inbox;
      const callWith = (manager: EntityManager, fresh: readonly [ReceivedEvent, ...ReceivedEvent[]]) => {
        onRecorded(fresh);
        const isSeparate = this.listener.form.batch?.isolate && fresh.length > 1;
        const work = async (): Promise<unknown> => {
          const instances: (object | undefined)[] = [];
          for (const event of fresh) {
            const build = () => instanceFor(handler, event);
            instances.push(await (isSeparate ? runForEvent(event, build) : build()));
          }
          this.signal.throwIfAborted();
          return call({ manager, instance: instances, envelope: fresh });
        };
        const around = options.aroundHandler;
        return isSeparate
          ? runInSeparateContexts(
              fresh,
              { around, manager, eligibility: this.listener.eligibility, eventWork: this.eventWork },
              work,
            )
          : runInBatchContext(fresh, around, work);
      };
      await service.processBatch(handler.consumer, events, callWith, this.signal);
      return { outcome: 'processed', result: undefined };
    };
  }

  private blame(item: Item, error: unknown): void {
    item.outcome = { error };
    this.limitNextCall([item], 1);
    const aggregate = orderedAggregateOf(item.event);
    if (aggregate !== undefined) this.failedAggregates.add(aggregate);
  }

  private noteTimeout(): void {
    const unfinished = this.running.filter(({ outcome }) => outcome === undefined);
    const [only] = unfinished;
    if (only !== undefined && unfinished.length === 1 && this.calls === 1) {
      this.blame(only, new DeliveryError(`${this.listener.handler.where} did not finish in time`, this.signal.reason));
    } else {
      this.limitNextCall(unfinished, Math.ceil(unfinished.length / 2));
    }
  }

  private limitNextCall(items: readonly Item[], size: number): void {
    if (this.smallerSizes.size > MAX_REMEMBERED) this.smallerSizes.clear();
    for (const { event } of items) this.smallerSizes.set(event.id, size);
  }

  /** When the signal aborts, the running call is abandoned, which rolls it back. */
  private finishesInTime(): Promise<boolean> {
    const { signal } = this;
    return new Promise((resolve) => {
      const abort = (): void => {
        if (hasCommitted(signal)) this.noteRunningCommitted();
        resolve(false);
        abandon(signal);
      };
      signal.addEventListener('abort', abort, { once: true });
      if (signal.aborted) abort();
      void this.finished.then(() => resolve(true));
    });
  }
}

/** RetryLaterError is not an outage: a guard can throw it to defer one event before anything is recorded. */
function isInboxOutage(error: unknown): boolean {
  return error instanceof InboxUnavailableError && !(error instanceof RetryLaterError);
}

function copyOf(event: ReceivedEvent): ReceivedEvent {
  return { ...event, headers: copyHeaders(event.headers), payload: trackCopy(event.payload, copyJson(event.payload)) };
}

/** One event of a batch listener, and what decides which call it shares. */
interface Plannable {
  readonly event: ReceivedEvent;
  /** Only events with the same key share a call. */
  readonly key: unknown;
  /** The size of the largest batch that may contain the event. */
  readonly maxSize: number;
}

/** Divides events into as few calls as their keys allow. Run in turn, the calls keep the order of each aggregate. */
function planBatches<Item extends Plannable>(items: readonly Item[]): Item[][] {
  const batches: Item[][] = [];
  const openByKey = new Map<unknown, { readonly index: number; readonly batch: Item[]; maxSize: number }>();
  const lastIndexOfAggregate = new Map<string | undefined, number>();
  for (const item of items) {
    const aggregate = orderedAggregateOf(item.event);
    const earliest = lastIndexOfAggregate.get(aggregate) ?? 0;
    let open = openByKey.get(item.key);
    if (open === undefined || open.index < earliest || open.batch.length >= Math.min(open.maxSize, item.maxSize)) {
      open = { index: batches.length, batch: [], maxSize: item.maxSize };
      openByKey.set(item.key, open);
      batches.push(open.batch);
    }
    open.batch.push(item);
    open.maxSize = Math.min(open.maxSize, item.maxSize);
    if (aggregate !== undefined) lastIndexOfAggregate.set(aggregate, open.index);
  }
  return batches;
}

/** The default key with `aroundHandler`: the headers, apart from those that the library sets for each event. */
function headersKey({ headers }: ReceivedEvent): string {
  return JSON.stringify(Object.entries(sharedHeaders(headers)).sort());
}

/**
 * Runs a batch listener in the context of its events. The hook must not apply one event's tenant to another, so it can read
 * only values that are equal in all of them. Reading any other fails the call, even if the hook catches the error.
 */
async function runInBatchContext<T>(
  events: readonly [ReceivedEvent, ...ReceivedEvent[]],
  around: AroundHandler | undefined,
  handler: () => Promise<T>,
): Promise<T> {
  if (events.length === 1) return runInEventContext({ event: events[0] }, around, handler);
  if (around === undefined) return runCausedByBatch(handler);
  let differing: string | undefined;
  const check = (): void => {
    if (differing !== undefined) throw notSharedError(differing);
  };
  const comparable = events.map((event) => ({ ...event, headers: sharedHeaders(event.headers) }));
  const shared = sharedView(comparable, 'event', (path) => {
    differing = path;
    check();
  });
  // The cast is safe, because the view has every member of an event.
  const result = await runAround(shared as ReceivedEvent, around, () => {
    check();
    return runCausedByBatch(handler);
  });
  check();
  return result;
}

/** Returns the value that all `values` share. For differing objects, returns a view that compares members on access. */
function sharedView(values: readonly unknown[], path: string, onDifference: (path: string) => void): unknown {
  const [first] = values;
  if (values.every((value) => isDeepStrictEqual(value, first))) return first;
  if (!values.every(isPlainObject)) return onDifference(path);
  const view = {};
  for (const name of new Set(values.flatMap((value) => Object.keys(value)))) {
    const members = (): unknown[] => values.map((value) => value[name]);
    const get = (): unknown => sharedView(members(), `${path}.${name}`, onDifference);
    Object.defineProperty(view, name, { get, enumerable: true });
  }
  return view;
}

function notSharedError(path: string): ConfigurationError {
  return new ConfigurationError(
    `"aroundHandler" reads ${path}, which differs within a batch, so the batch is split. If that is the tenant, return it from "batch.groupBy".`,
  );
}

function sharedHeaders(headers: EventHeaders): EventHeaders {
  return Object.fromEntries(
    Object.entries(headers).filter(([name]) => !isPerEventHeader(name) && name !== OUT_OF_ORDER_HEADER),
  );
}

import type { EntityManager } from 'typeorm';
import type { ReceivedEvent } from '../event/envelope.js';
import type { BatchDelivery, BatchOutcome } from '../event/event-handlers.js';
import { copyJson } from '../event/json-object.js';
import { type ApplyEvent, instanceFor } from '../inbox/apply-event.js';
import { positionOf } from '../inbox/order/position.js';
import { InboxUnavailableError } from '../support/errors/inbox-errors.js';
import { DestinationUnavailableError, RetryLaterError } from '../support/errors/retry-control.js';
import { DeliveryError } from '../support/errors/runtime-errors.js';
import { abandon } from '../support/runtime/abandonment.js';
import { runIsolated } from '../support/runtime/detached.js';
import { headersKey, runInBatchContext } from './batch-context.js';
import { InProcessContext } from './in-process-context.js';
import type { Listener } from './listener.js';
import { type Plannable, planBatches } from './plan-batches.js';
import { deferUnknownType } from './unknown-type.js';

/** Bounds what is remembered about events that another process has finished. */
const MAX_REMEMBERED = 10_000;

interface Item extends BatchDelivery, Plannable {
  /** Set if it cannot be part of any call. It gets this error in its turn. */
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
 *   size next time, and only an event that has had the whole time alone gets the timeout.
 */
export class BatchRun {
  /** Resolves when the last transaction has ended, which can be after `run()` has resolved. */
  finished: Promise<void> = Promise.resolve();
  private readonly failedAggregates = new Set<string | undefined>();
  private running: readonly Item[] = [];
  private calls = 0;
  private hasMetOutage = false;

  /** @param smallerSizes by event id, for events that have failed or whose call has timed out. All runs of the listener share it. */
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
    const keyOf = batch?.groupBy ?? (this.listener.handler.inbox.options.aroundHandler && headersKey);
    try {
      if (!this.listener.takes(event)) throw deferUnknownType(this.listener.handler.consumer, event);
      return { ...delivery, maxSize, key: keyOf && runIsolated(() => keyOf(event)) };
    } catch (error) {
      return { ...delivery, maxSize: 1, key: event, problem: { error } };
    }
  }

  private async runAll(batches: Item[][]): Promise<void> {
    for (let batch = batches.shift(); batch !== undefined; batch = batches.shift()) {
      if (this.signal.aborted || this.hasMetOutage) return;
      const items = batch.filter(({ event }) => !this.failedAggregates.has(aggregateOf(event)));
      if (items.length > 0) batches.unshift(...(await this.runOne(items)));
    }
  }

  /** Returns the halves of a call that has failed. */
  private async runOne(items: Item[]): Promise<Item[][]> {
    const [first] = items as [Item]; // it is not empty
    let recorded: ReadonlySet<ReceivedEvent> | undefined;
    this.running = items;
    this.calls += 1;
    try {
      if (first.problem !== undefined) throw first.problem.error;
      // If the call fails, its halves must not see what the listener has changed.
      const events = items.map(({ event }) => (items.length > 1 ? copyOf(event) : event));
      const attempt = { number: Math.max(...items.map((item) => item.attempt)), signal: this.signal };
      // Nest takes the value of `@Payload()` before the new events are known, and reads it afterwards.
      const payloads = events.map(({ payload }) => payload);
      const apply = this.applying(events, (fresh) => {
        recorded = new Set(fresh);
        payloads.splice(0, payloads.length, ...fresh.map(({ payload }) => payload));
      });
      const context = new InProcessContext(events[0] as ReceivedEvent, attempt);
      await runIsolated(() => this.listener.call(context, payloads, apply));
      for (const [index, item] of items.entries()) {
        item.outcome = recorded?.has(events[index] as ReceivedEvent) ? 'processed' : 'duplicate';
        this.smallerSizes.delete(item.event.id);
      }
      return [];
    } catch (error) {
      if (this.signal.aborted) return [];
      // After the record, a transient error of the database can be that of one event, such as a deadlock.
      this.hasMetOutage =
        error instanceof DestinationUnavailableError || (recorded === undefined && isInboxOutage(error));
      const half = Math.ceil(items.length / 2);
      if (this.hasMetOutage) for (const item of items) item.outcome = { error };
      else if (items.length === 1) this.blame(first, error);
      else return [items.slice(0, half), items.slice(half)];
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
        return runInBatchContext(fresh, options.aroundHandler, async () => {
          const instances: (object | undefined)[] = [];
          for (const event of fresh) instances.push(await instanceFor(handler, event));
          this.signal.throwIfAborted();
          return call({ manager, instance: instances, envelope: fresh });
        });
      };
      await service.processBatch(handler.consumer, events, callWith, this.signal);
      return { outcome: 'processed', result: undefined };
    };
  }

  private blame(item: Item, error: unknown): void {
    item.outcome = { error };
    this.limitNextCall([item], 1);
    const aggregate = aggregateOf(item.event);
    if (aggregate !== undefined) this.failedAggregates.add(aggregate);
  }

  private noteTimeout(): void {
    const unfinished = this.running.filter(({ outcome }) => outcome === undefined);
    const [only] = unfinished;
    if (only !== undefined && unfinished.length === 1 && this.calls === 1) {
      this.blame(only, new DeliveryError(`${this.listener.handler.where} did not finish in time.`));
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
        resolve(false);
        abandon(signal);
      };
      signal.addEventListener('abort', abort, { once: true });
      if (signal.aborted) abort();
      void this.finished.then(() => resolve(true));
    });
  }
}

/** A guard can defer one event with RetryLaterError, before anything is recorded. */
function isInboxOutage(error: unknown): boolean {
  return error instanceof InboxUnavailableError && !(error instanceof RetryLaterError);
}

function copyOf(event: ReceivedEvent): ReceivedEvent {
  return { ...event, headers: { ...event.headers }, payload: copyJson(event.payload) };
}

function aggregateOf(event: ReceivedEvent): string | undefined {
  return positionOf(event)?.aggregate;
}

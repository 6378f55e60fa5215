import { setMaxListeners } from 'node:events';
import type { BatchDelivery, BatchOutcome, HandlerSlots } from '../event/handlers.js';
import { orderedAggregateOf } from '../inbox/stale-events.js';
import { markStatedLimit, statedLimitOf } from '../support/abandonment.js';
import { DeliveryError } from '../support/errors.js';
import { monotonicMs } from '../support/timing.js';
import { BatchRun } from './batch-run.js';
import type { Listener } from './listener.js';

const SHARED_WAIT_MS = 2000;
const SAMPLE_MS = 100;
/** A call that starts later than this has not had its time, so a timeout costs it no attempt. */
const LATE_START_MS = 1000;

/** The ordered events of one aggregate, or one unordered event. */
type Chain = readonly BatchDelivery[];

/**
 * Takes the events of one claim through a listener with `batch.isolate`, in two steps:
 *
 * 1. Together: the events that have not failed before share one call, if BatchEligibility allows it. It is rolled back if it
 *    fails or an event is slow.
 * 2. Alone: each remaining event gets its own call. These run concurrently, as far as there are free slots, so one that
 *    hangs delays only the later events of its aggregate.
 *
 * After an outage, or when the time is up, the rest is held.
 */
export class IsolatingBatchRun {
  private readonly runs: BatchRun[] = [];
  private readonly outcomes = new Map<BatchDelivery, BatchOutcome>();
  private readonly startedAtMs = monotonicMs();

  /** @param smallerSizes see BatchRun. An event that is listed runs alone. */
  constructor(
    private readonly listener: Listener,
    private readonly smallerSizes: Map<string, number>,
    private readonly slots: HandlerSlots | undefined,
    private readonly signal: AbortSignal,
  ) {}

  /** Resolves when the last transaction has ended. Read it after `run()`. */
  get finished(): Promise<void> {
    return Promise.all(this.runs.map((run) => run.finished)).then(() => undefined);
  }

  private get isStopped(): boolean {
    return this.signal.aborted || this.runs.some((run) => run.hasMetOutage);
  }

  /** Resolves at the latest when the signal aborts. Never rejects. */
  async run(deliveries: readonly BatchDelivery[]): Promise<BatchOutcome[]> {
    setMaxListeners(0, this.signal); // one for each running call
    const unsuspected = chainsOf(deliveries).filter((chain) => chain.every((one) => this.mayShare(one)));
    const sharing = new Set(unsuspected.flat());
    if (sharing.size > 1) await this.callTogether(deliveries.filter((one) => sharing.has(one)));
    await this.runConcurrently(chainsOf(deliveries.filter((one) => this.outcomeOf(one) === 'held')));
    return deliveries.map((one) => this.outcomeOf(one));
  }

  private mayShare({ event, attempt }: BatchDelivery): boolean {
    if (!this.listener.eligibility.allows(event)) return false;
    return attempt <= 1 && !this.smallerSizes.has(event.id) && this.listener.takes(event);
  }

  /** Only waits inside `runForEvent()` count. The rest is slow under load, which a call for each event would increase. */
  private async callTogether(deliveries: readonly BatchDelivery[]): Promise<void> {
    const limit = new AbortController();
    let waitedMs = 0;
    const timer = setInterval(() => {
      const awaited = this.runs.flatMap(({ eventWork }) => eventWork);
      if (awaited.length > 0) waitedMs += SAMPLE_MS;
      if (waitedMs < SHARED_WAIT_MS) return;
      for (const event of awaited) this.listener.eligibility.noteSlow(event);
      limit.abort(new DeliveryError(`the batch has waited ${waitedMs} ms for single events, so each runs alone.`));
    }, SAMPLE_MS);
    await this.call(deliveries, limit);
    clearInterval(timer);
  }

  /** One chain at a time runs in the caller's slot, so that there is progress even if no other slot becomes free. */
  private async runConcurrently(chains: Chain[]): Promise<void> {
    if (chains.length === 0) return;
    const noneLeft = new AbortController();
    const inOwnSlot = async (): Promise<void> => {
      while (chains.length > 0) await this.callInTurn(chains.shift());
      noneLeft.abort();
    };
    const running = [inOwnSlot()];
    while (chains.length > 0) {
      const release = await this.slots?.acquire(this.listener.handler.consumer, noneLeft.signal);
      if (release === undefined) break;
      running.push(this.callInTurn(chains.shift()).finally(release));
    }
    await Promise.all(running);
  }

  private async callInTurn(chain: Chain = []): Promise<void> {
    for (const delivery of chain) {
      const isLate = monotonicMs() - this.startedAtMs > LATE_START_MS;
      await this.call([delivery], new AbortController());
      if (typeof this.outcomeOf(delivery) === 'string') continue;
      if (isLate && this.signal.aborted) this.outcomes.delete(delivery);
      return;
    }
  }

  /** Each call has its own signal, so that giving it up does not interrupt the others. */
  private async call(deliveries: readonly BatchDelivery[], controller: AbortController): Promise<void> {
    if (this.isStopped) return;
    const { signal } = controller;
    const abort = (): void => controller.abort(this.signal.reason);
    this.signal.addEventListener('abort', abort);
    markStatedLimit(signal, statedLimitOf(this.signal));
    const run = new BatchRun(this.listener, this.smallerSizes, signal);
    this.runs.push(run);
    const outcomes = await run.run(deliveries);
    this.signal.removeEventListener('abort', abort);
    for (const [index, delivery] of deliveries.entries()) this.outcomes.set(delivery, outcomes[index] ?? 'held');
  }

  private outcomeOf(delivery: BatchDelivery): BatchOutcome {
    return this.outcomes.get(delivery) ?? 'held';
  }
}

function chainsOf(deliveries: readonly BatchDelivery[]): Chain[] {
  const chains = new Map<unknown, Chain>();
  for (const delivery of deliveries) {
    const key = orderedAggregateOf(delivery.event) ?? delivery;
    chains.set(key, [...(chains.get(key) ?? []), delivery]);
  }
  return [...chains.values()];
}

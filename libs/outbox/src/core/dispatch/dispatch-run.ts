import { setMaxListeners } from 'node:events';
import { runIsolated } from '../support/background.js';
import { monotonicMs, untilAborted } from '../support/timing.js';
import type { ClaimCapacity, PlannedClaim } from './claim/claim-planner.js';
import { AT_ONCE, ClaimState, type NextClaim, RESUME } from './claim/claim-state.js';
import { chainsOf, type HeldClaim, LeaseKeeper } from './claim/held-claim.js';
import { addSummaries, type DispatchSummary, nothingDispatched } from './dispatch-summary.js';
import { type Group, NO_OUTCOMES, OutcomeWriter, reportReaped } from './finalize/outcome-writer.js';
import type { Published } from './finalize/settle-outcomes.js';
import { publishChains, releaseChains } from './publish/publish-chains.js';
import { type Job, PublishWindow } from './publish/publish-window.js';
import { failureOf } from './retry/retry-rule.js';
import type { RunOptions, RunParts } from './run-parts.js';
import type { Claim, ClaimAnswer } from './store/delivery-store.js';
import { destinationReceiver } from './store/receiver-store.js';

const AFTER_FAILED_CLAIM: NextClaim = { kind: 'back-off', ms: 100 };
const AFTER_FAULT: NextClaim = { kind: 'back-off', ms: 1000 };
/** The interval between concurrent claims while one aggregate fills each batch. They rarely find anything else. */
const SPARE_CLAIM_EVERY_MS = 200;

/**
 * Takes the deliveries of one destination through their three steps (docs/contributing/decisions/0007):
 *
 * 1. `claim` leases due deliveries, when ClaimState wants that and the window has room.
 * 2. `publish` calls the transport for each job that gets a slot of the window, and applies the retry rule.
 * 3. `finalize` writes the outcomes. It shares a round trip with the next claim when there is one.
 *
 * The steps of different deliveries overlap. After every change, `step` starts whatever has become possible.
 *
 * Three fields adjust when a claim starts, independently of each other. `slotWaits` stops claims while the transport has no
 * slot for what was claimed. `spareClaimAt` spaces them out while one aggregate is the whole backlog. `wasFull` lets a batch
 * listener with a backlog skip its wait for more events.
 */
export class DispatchRun {
  private readonly state = new ClaimState();
  private readonly window: PublishWindow;
  private readonly writer: OutcomeWriter;
  private readonly alarm = new Alarm(() => this.ring());
  /** Whether a claim was a full batch, and no later one has shown that the backlog has ended. */
  private wasFull = false;
  /** Set while one aggregate fills the claims: the monotonic time before which no claim starts beside other work. */
  private spareClaimAt: number | undefined;
  private tasks = 0;
  /** Counts calls that timed out waiting for a transport slot. Nothing is claimed until a slot is free again. */
  private slotWaits = 0;
  private summary = nothingDispatched;
  private readonly faults: unknown[] = [];
  private end: (() => void) | undefined;

  constructor(
    private readonly parts: RunParts,
    private readonly options: RunOptions,
  ) {
    const { destination } = parts;
    this.window = new PublishWindow(destination, options.mode === 'once' ? 1 : destination.batchesInFlight);
    this.writer = new OutcomeWriter(parts, (summary) => this.count(summary));
    // Each run and each held claim adds an abort listener.
    setMaxListeners(0, options.draining, options.cutOff);
  }

  /** Resolves when the run has ended and every outcome is written. */
  async run(): Promise<DispatchSummary> {
    const { draining } = this.options;
    const onDraining = (): void => this.step();
    draining.addEventListener('abort', onDraining);
    this.parts.planner.requestSweep();
    await new Promise<void>((resolve) => {
      this.end = resolve;
      this.step();
    });
    draining.removeEventListener('abort', onDraining);
    if (this.faults.length > 0) throw this.faults[0];
    return this.summary;
  }

  /** Signals that there may be new events. In the loop, a batch listener without a backlog waits for more first. */
  wake(): void {
    const hasBacklog = this.wasFull && !this.isQuiet;
    this.state.wake(hasBacklog || this.options.mode !== 'loop' ? 0 : this.parts.destination.listenerBatch?.waitMs);
    this.step();
  }

  /** Like `wake`, but the next claim is preceded by a sweep (see ClaimPlanner). */
  poll(): void {
    this.parts.planner.requestSweep();
    this.wake();
  }

  get isRunning(): boolean {
    return this.end !== undefined;
  }

  get claimMs(): number {
    return this.parts.planner.claimMs;
  }

  private get isQuiet(): boolean {
    return this.tasks === 0 && this.writer.isEmpty;
  }

  private waitsWithSpareClaim(now: number): boolean {
    return this.tasks > 0 && this.spareClaimAt !== undefined && now < this.spareClaimAt;
  }

  private step(): void {
    const { state, window, writer, end } = this;
    if (end === undefined) return;
    const { mode, draining, hasTime } = this.options;
    if (draining.aborted) state.stop();
    if (hasTime?.() === false) for (const job of window.evict(Number.POSITIVE_INFINITY)) this.release(job);
    for (let job = window.start(); job !== undefined; job = window.start()) this.spawn(this.publish.bind(this, job));
    for (const job of window.evict(this.evictionCutOff())) this.release(job);
    // A wait that ends during this step may have held a claim back, so it still needs the alarm.
    const beforeClaims = monotonicMs();
    while (this.startRoundTrip());
    if (this.isQuiet && (draining.aborted || (mode !== 'loop' && !state.isBackingOff))) {
      this.alarm.clear();
      this.end = undefined;
      end();
      return;
    }
    const claimAt = this.waitsWithSpareClaim(beforeClaims) ? (this.spareClaimAt ?? 0) : Number.POSITIVE_INFINITY;
    const dueAt = Math.min(claimAt, state.isIdle ? this.parts.planner.dueAt : state.endsAt);
    this.alarm.at(Math.min(dueAt, writer.flushAt, mode === 'once' ? Number.POSITIVE_INFINITY : window.evictAt));
  }

  private ring(): void {
    this.state.tick();
    if (this.parts.planner.dueAt <= monotonicMs()) this.state.wake();
    this.step();
  }

  /** Starts to finalize, to claim, or both. Returns false if neither is due. */
  private startRoundTrip(): boolean {
    let capacity = this.reserve();
    const groups = capacity !== undefined || this.writer.shouldFlush ? this.writer.collect() : [];
    if (capacity === undefined && groups.length === 0) return false;
    if (capacity === undefined && (groups.some(freesWork) || this.parts.endpoints?.hasResumable)) {
      this.state.wake();
      capacity = this.reserve();
    }
    this.spawn(() => (capacity === undefined ? this.finalize(groups) : this.claim(capacity, groups)));
    return true;
  }

  private reserve(): ClaimCapacity | undefined {
    if (this.options.hasTime?.() === false) return undefined;
    const { memory, destination } = this.parts;
    const hasMemory = this.writer.isEmpty || memory.roomFor(destination) > 0;
    const hasRoom =
      hasMemory && this.writer.acceptsClaims && this.slotWaits === 0 && !this.waitsWithSpareClaim(monotonicMs());
    const capacity = this.state.wantsClaim && hasRoom ? this.window.reserve(this.claimMs) : undefined;
    if (capacity === undefined) return undefined;
    this.state.startClaim();
    if (this.tasks > 0 && this.spareClaimAt !== undefined) this.spareClaimAt = monotonicMs() + SPARE_CLAIM_EVERY_MS;
    return capacity;
  }

  /** Step 1. The outcomes in `groups` are written first, in the same transaction. */
  private async claim(capacity: ClaimCapacity, groups: readonly Group[]): Promise<void> {
    const { connection, planner, store, log, memory, destination } = this.parts;
    const { mode, draining } = this.options;
    const bytes = Math.max(1, memory.roomFor(destination));
    memory.add(destination, 'reserved', bytes);
    try {
      // Without a connection nothing has been claimed, so there are no outcomes.
      if (!connection.isConnected) return this.state.follow(await connection.open(draining));
      const planned = await planner.plan(mode === 'once' ? { maxFollowers: capacity.maxFollowers } : capacity, bytes);
      const result =
        groups.length > 0
          ? await this.finalize(groups, planned)
          : await log.withAvailability('claim', () => store.claim(planned.request)).catch(() => undefined);
      const next = await planner.recordResult(planned, result);
      if (result === undefined && groups.length > 0) this.state.follow(AT_ONCE);
      else if (result === undefined && !this.writer.isEmpty) this.state.follow(AFTER_FAILED_CLAIM);
      else if (mode === 'once' && result?.kind === 'nothing' && result.throttledMs !== undefined) this.state.stop();
      else this.state.follow(next);
      if (result?.kind === 'claimed') this.hold(result.claim, planned);
    } finally {
      memory.add(destination, 'reserved', -bytes);
      this.window.unreserve(capacity);
    }
  }

  /** Step 2. Whatever happens, each delivery of the job gets an outcome or stays in the job. */
  private async publish(job: Job): Promise<void> {
    let results: Published[] | undefined;
    try {
      const published = await publishChains(this.parts, this.options, job.claim, job.chains);
      results = published.results;
      if (published.next?.kind === 'pause') this.parts.planner.expectProbe();
      if (published.next !== undefined) this.state.follow(published.next);
      if (published.slotFreed !== undefined) this.spawn(this.waitForSlot.bind(this, published.slotFreed));
      if (this.parts.destination.rateLimit && !job.claim.visit.isProbe) await this.refundRate(results);
    } finally {
      this.writer.add(job.claim, results ?? releaseChains(job.chains), job.chains);
      this.window.finish(job);
    }
  }

  private async waitForSlot(slotFreed: Promise<void>): Promise<void> {
    this.slotWaits += 1;
    await untilAborted(slotFreed, this.options.draining, () => undefined).finally(() => {
      this.slotWaits -= 1;
    });
    this.state.wake();
  }

  /** Refunds the rate limit that the claim charged for deliveries that were never sent. */
  private async refundRate(results: readonly Published[]): Promise<void> {
    const unsent = results.filter(
      ({ outcome, endpoint }) => outcome.kind === 'held' || (endpoint && failureOf(outcome)?.scope === 'host'),
    );
    if (unsent.length === 0) return;
    await this.parts.planner.refundRate(unsent.length);
    this.state.follow(RESUME);
  }

  /** Step 3. Returns the result of the `planned` claim, which shares the transaction. */
  private async finalize(groups: readonly Group[], planned?: PlannedClaim): Promise<ClaimAnswer | undefined> {
    const result = await this.writer.write(groups, planned?.request);
    const missedWork = planned === undefined && groups.some(freesWork);
    if (missedWork || groups.some(endsIsolation) || this.parts.endpoints?.hasResumable) this.state.wake();
    return result;
  }

  private hold(claim: Claim, { requestedAt, busyAt, openings }: PlannedClaim): void {
    const { store, destination } = this.parts;
    if (this.options.mode === 'once') this.state.stop();
    if (claim.reaped.length > 0) {
      this.spawn(async () => {
        this.count(await reportReaped(this.parts, claim));
        this.state.wake();
      });
    }
    if (claim.deliveries.length === 0) return;
    const isFull = claim.lastUs !== undefined || claim.deliveries.length >= destination.batchSize;
    if (isFull) this.state.endGathering();
    const chains = chainsOf(claim);
    // A claim can be small despite a backlog: another claim holds the aggregates, or one has used up its equal share.
    const mayHideBacklog =
      !this.writer.isEmpty || chains.some(({ length }) => length * chains.length >= destination.batchSize);
    this.wasFull = isFull || (this.wasFull && mayHideBacklog);
    const isOneAggregate = chains.length === 1 && claim.deliveries.length >= Math.max(2, destination.batchSize);
    this.spareClaimAt = isOneAggregate ? (this.spareClaimAt ?? monotonicMs() + SPARE_CLAIM_EVERY_MS) : undefined;
    const receiver = destinationReceiver(destination.name);
    const held: HeldClaim = {
      lease: new LeaseKeeper(store, claim, destination.leaseMs, { requestedAt, busyAt }, this.options.cutOff),
      visit: { receiver, endpoint: undefined, isProbe: claim.isProbe, isFailing: claim.isFailing === true },
      openings,
      hasFollowers: chains.length < claim.deliveries.length,
      finished: [],
      ...NO_OUTCOMES,
      state: 'open',
    };
    this.writer.hold(held);
    this.window.add(held, chains);
  }

  /** Jobs whose `evictAt` is not after this time go back to the queue. */
  private evictionCutOff(): number {
    if (this.options.draining.aborted) return Number.POSITIVE_INFINITY;
    return this.options.mode === 'once' ? Number.NEGATIVE_INFINITY : monotonicMs();
  }

  private release({ claim, chains }: Job): void {
    this.writer.add(claim, releaseChains(chains));
    if (claim.visit.isProbe) this.spawn(() => this.parts.breakers.giveProbeBack(claim.visit));
  }

  private spawn(task: () => Promise<unknown>): void {
    const done = (): void => {
      this.tasks -= 1;
      this.step();
    };
    this.tasks += 1;
    runIsolated(task).then(done, (error: unknown) => {
      this.noteFault(error);
      done();
    });
  }

  private noteFault(error: unknown): void {
    const { onFault } = this.options;
    if (onFault === undefined) {
      this.faults.push(error);
      this.state.stop();
    } else {
      this.state.follow(AFTER_FAULT);
      onFault(error);
    }
  }

  private count(summary: DispatchSummary): void {
    this.summary = addSummaries(this.summary, summary);
  }
}

function freesWork({ claim, outcomes, results, endsChain }: Group): boolean {
  return claim.isProbe || endsChain || outcomes.delivered.length < results.length;
}

function endsIsolation({ results }: Group): boolean {
  return results.some(({ delivery }) => delivery.isIsolated);
}

/** For a longer wait the timer fires early, and the caller sets it again. */
const LONGEST_ALARM_MS = 60_000;

/** A single timer that fires at the earliest requested time. */
class Alarm {
  private timer: NodeJS.Timeout | undefined;
  private ringsAt = 0;

  constructor(private readonly ring: () => void) {}

  /** @param time monotonic; infinite for never. */
  at(time: number): void {
    if (time === Number.POSITIVE_INFINITY || (this.timer !== undefined && this.ringsAt <= time + 1)) return;
    const delayMs = Math.ceil(Math.min(Math.max(time - monotonicMs(), 1), LONGEST_ALARM_MS));
    const ringsAt = monotonicMs() + delayMs;
    if (this.timer !== undefined && this.ringsAt <= ringsAt) return;
    this.clear();
    this.ringsAt = ringsAt;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      this.ring();
    }, delayMs);
  }

  clear(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}

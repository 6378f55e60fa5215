import { setMaxListeners } from 'node:events';
import { runIsolated } from '../runtime/index.js';
import type { Claim, ClaimAnswer } from '../store/queue/index.js';
import { Alarm } from './alarm.js';
import { BatchWait } from './batch-wait.js';
import { ClaimCompetition } from './claim-competition.js';
import type { ClaimPlanner, PlannedClaim, Room } from './claim-planner.js';
import type { DispatchParts } from './dispatch-parts.js';
import { addSummaries, type DispatchSummary, nothingDispatched } from './dispatch-summary.js';
import { chainsOf, type HeldClaim } from './held-claim.js';
import { LeaseKeeper } from './lease-keeper.js';
import type { OutageWatch } from './outage-watch.js';
import { type Group, OutcomeWriter } from './outcome-writer.js';
import { publishChains, releaseChains } from './publish-chains.js';
import { type Job, LONGEST_WAIT_MS, PublishWindow } from './publish-window.js';
import { reportReaped } from './report-outcomes.js';
import type { Published } from './settle-outcomes.js';
import type { TransportConnection } from './transport-connection.js';

/** How long an outcome waits for others, to be written with them. */
const LINGER_MS = 10;
/** A claim that met the locks of another dispatcher is repeated after 1 to 6 ms, up to 20 times. */
const CONTENTION_WAIT_MS = 5;
const CONTENTION_ROUNDS = 20;
/** A batch that is published within this time is cheaper to wait for than to claim around. */
const DEFERRAL_MS = 5;

export interface RunParts extends DispatchParts {
  readonly planner: ClaimPlanner;
  readonly outages: OutageWatch;
  readonly connection: TransportConnection;
}

export interface RunOptions {
  /** `once` ends after one claim, `drain` when nothing is due, and `loop` only when `draining` aborts. */
  readonly mode: 'once' | 'drain' | 'loop';
  /** Nothing more starts once it aborts. */
  readonly draining: AbortSignal;
  /** Running publishes are interrupted once it aborts. */
  readonly cutOff: AbortSignal;
  /** Receives unexpected errors. Without it, the run stops claiming and rejects. */
  readonly onFault?: (error: unknown) => void;
}

/** Keeps a window of publishes full. After every change, `step` starts whatever has become possible (docs/decisions/0007). */
export class DispatchRun {
  private readonly window: PublishWindow;
  private readonly writer: OutcomeWriter;
  private readonly competition = new ClaimCompetition();
  private readonly nextDue = new Alarm(() => this.claimNow());
  /** No claim starts while this is set: the last one met contention or the rate limit. */
  private readonly backOff = new Alarm(() => this.claimNow());
  private readonly batchWait: BatchWait;
  /** One claim is wanted after the running ones, unless another starts first. */
  private readonly deferred: Alarm = new Alarm(() =>
    this.window.isClaiming ? this.deferred.within(DEFERRAL_MS) : this.claimNow(),
  );
  private readonly linger = new Alarm(() => this.step({ flushes: true }));
  private readonly eviction = new Alarm(() => this.evict(LONGEST_WAIT_MS));
  /** One claim is wanted. */
  private isWoken = true;
  /** The last claim was full, so several may run at once. */
  private hasBacklog = false;
  /** It is repeated after the next write or wake-up. */
  private hasFailedClaim = false;
  private isConnecting = false;
  private hasStoppedClaiming = false;
  private contentions = 0;
  private tasks = 0;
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
    this.batchWait = new BatchWait(destination, () => this.claimNow());
    // Each run and each held claim listens.
    setMaxListeners(0, options.draining, options.cutOff);
  }

  /** Resolves when the run has ended and every outcome is written. */
  async run(): Promise<DispatchSummary> {
    const { draining } = this.options;
    const onDraining = (): void => this.evict(0);
    draining.addEventListener('abort', onDraining);
    await new Promise<void>((resolve) => {
      this.end = resolve;
      this.step();
    });
    draining.removeEventListener('abort', onDraining);
    if (this.faults.length > 0) throw this.faults[0];
    return this.summary;
  }

  /** There may be work. Cheap, and always safe to call. */
  wake(): void {
    if (!this.isWoken && this.options.mode === 'loop') {
      const isBusy = this.tasks > 0 || !this.writer.isEmpty || this.deferred.isSet || this.backOff.isSet;
      this.batchWait.begin({ isBusy });
    }
    this.claimNow();
  }

  private claimNow(): void {
    this.isWoken = true;
    this.step();
  }

  private step({ flushes = false } = {}): void {
    const { window, writer, end } = this;
    if (end === undefined) return;
    const { mode, draining } = this.options;
    for (let job = window.start(); job !== undefined; job = window.start()) this.spawn(this.publish.bind(this, job));
    while (this.startExchange({ flushes }));
    if (writer.hasOutcomes) this.linger.within(LINGER_MS);
    else this.linger.clear();
    if (window.hasWaiting && mode !== 'once') this.eviction.within(LONGEST_WAIT_MS / 4);
    const isOver = draining.aborted || (mode !== 'loop' && !this.backOff.isSet && !this.deferred.isSet);
    if (isOver && this.tasks === 0 && writer.isEmpty) {
      for (const alarm of [this.nextDue, this.backOff, this.batchWait, this.deferred, this.eviction]) alarm.clear();
      this.end = undefined;
      end();
    } else if (!this.isWoken || this.parts.breaker.remainingMs() > 0) {
      const dueInMs = this.parts.planner.dueInMs();
      if (dueInMs !== undefined) this.nextDue.within(dueInMs);
    }
  }

  /** Starts a round trip with the outcomes so far, a claim, or both. Returns false if neither is due. */
  private startExchange({ flushes }: { readonly flushes: boolean }): boolean {
    const { writer } = this;
    let room = this.isWoken || this.hasBacklog ? this.reserve() : undefined;
    const groups = writer.hasOutcomes && (room !== undefined || flushes || writer.isRipe) ? writer.collect() : [];
    if (groups.some(freesWork)) room ??= this.reserve();
    if (room === undefined && groups.length === 0) return false;
    if (room !== undefined) {
      this.isWoken = false;
      this.deferred.clear();
    }
    this.spawn(() => this.exchange(groups, room));
    return true;
  }

  private reserve(): Room | undefined {
    const { breaker, connection } = this.parts;
    const isPaused = this.backOff.isSet || this.batchWait.isRunning || this.isConnecting || breaker.remainingMs() > 0;
    if (isPaused || this.hasStoppedClaiming || this.options.draining.aborted || !this.writer.acceptsClaims)
      return undefined;
    if (connection.isConnected) return this.window.reserve();
    this.isConnecting = true;
    this.spawn(async () => {
      this.isWoken = await connection.open(this.options.draining);
      this.isConnecting = false;
    });
    return undefined;
  }

  private async exchange(groups: readonly Group[], room: Room | undefined): Promise<void> {
    const { planner, log, store } = this.parts;
    const planned =
      room && (await planner.plan(this.options.mode === 'once' ? { maxFollowers: room.maxFollowers } : room));
    const answer =
      planned !== undefined && groups.length === 0
        ? await log.askingDatabase('claim', () => store.claim(planned.request)).catch(() => undefined)
        : await this.writer.write(groups, planned?.request);
    if (groups.some(({ outcomes }) => outcomes.rescheduled.length > 0))
      this.spawn(() => this.parts.outages.written(groups));
    if (room !== undefined) this.hasFailedClaim = answer === undefined;
    const needsClaim = (group: Group): boolean =>
      this.hasFailedClaim || endsIsolation(group) || (answer === undefined && freesWork(group));
    if (groups.some(needsClaim)) this.isWoken = true;
    if (room === undefined || planned === undefined) return;
    const leavesMore = await planner.answered(planned, answer);
    this.window.unreserve(room);
    if (this.options.mode !== 'once' && this.competition.isLikelyAfter(answer, this.window)) {
      this.hasBacklog = false;
      this.deferred.within(DEFERRAL_MS);
    } else {
      this.pace(answer);
      if (leavesMore) this.isWoken = true;
    }
    if (answer?.kind === 'claimed') this.hold(answer.claim, planned);
  }

  private pace(answer: ClaimAnswer | undefined): void {
    this.hasBacklog = answer?.kind === 'claimed' && answer.claim.lastUs !== undefined && !answer.claim.isProbe;
    this.contentions =
      answer?.kind === 'contended' && !answer.madeProgress ? (this.contentions + 1) % CONTENTION_ROUNDS : 0;
    if (this.contentions > 0) this.backOff.within(1 + this.parts.random() * CONTENTION_WAIT_MS);
    if (answer?.kind === 'nothing' && answer.throttledMs !== undefined && this.options.mode !== 'once') {
      this.backOff.within(answer.throttledMs);
    }
  }

  private hold(claim: Claim, { askedAt, trips }: PlannedClaim): void {
    const { store, destination } = this.parts;
    if (this.options.mode === 'once') this.hasStoppedClaiming = true;
    if (claim.reaped.length > 0) {
      this.spawn(async () => {
        this.count(await reportReaped(this.parts, claim));
        this.isWoken = true;
      });
    }
    if (claim.deliveries.length === 0) return;
    if (this.batchWait.noteClaim(claim)) this.isWoken = true;
    const lease = new LeaseKeeper(store, claim, destination.leaseMs, askedAt, this.options.cutOff);
    const chains = chainsOf(claim);
    const hasFollowers = chains.length < claim.deliveries.length;
    const held: HeldClaim = { lease, trips, hasFollowers, finished: [], state: 'open' };
    this.writer.hold(held);
    this.window.add(held, chains);
  }

  private async publish(job: Job): Promise<void> {
    let results: Published[] | undefined;
    try {
      results = await publishChains(this.parts, job.claim, job.chains, this.options.draining);
      await this.parts.outages.judge(job.claim.lease.claim, results, {
        isAlone: this.window.jobs + job.chains.length === 2,
      });
    } finally {
      this.writer.add(job.claim, results ?? releaseChains(job.chains));
      this.window.finish(job);
    }
  }

  private evict(waitedMs: number): void {
    for (const { claim, chains } of this.window.evict(waitedMs)) {
      this.writer.add(claim, releaseChains(chains));
      if (claim.lease.claim.isProbe) this.spawn(() => this.parts.breaker.giveProbeBack());
    }
    this.step();
  }

  private spawn(task: () => Promise<void>): void {
    const done = (): void => {
      this.tasks -= 1;
      this.step();
    };
    this.tasks += 1;
    runIsolated(task).then(done, (error: unknown) => {
      const { onFault } = this.options;
      if (onFault === undefined) this.hasStoppedClaiming = this.faults.push(error) > 0;
      else this.backOff.within(LONGEST_WAIT_MS);
      onFault?.(error);
      done();
    });
  }

  private count(summary: DispatchSummary): void {
    this.summary = addSummaries(this.summary, summary);
  }
}

/** Whether something can be due after the write that was not due before. */
function freesWork({ claim, outcomes, results }: Group): boolean {
  const isOrdered = results.some(({ delivery }) => delivery.orderingKey !== undefined);
  return claim.isProbe || isOrdered || outcomes.delivered.length < results.length;
}

function endsIsolation({ results }: Group): boolean {
  return results.some(({ delivery }) => delivery.isIsolated);
}

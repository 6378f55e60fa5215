import { capabilitiesOf, type ResolvedDestination } from '../../config/resolve-destination.js';
import { monotonicMs } from '../../support/timing.js';
import type { ClaimCapacity } from '../claim/claim-planner.js';
import { type Chain, type HeldClaim, keysOf } from '../claim/held-claim.js';

/**
 * The window claims ahead what it expects to start soon, so that a backlog is taken in large claims. That time grows with
 * the duration of a claim: with a fixed one, a slow machine would make smaller claims, which would slow it further.
 */
const LOOK_AHEAD_PER_CLAIM_TIME = 50;
const SHORTEST_LOOK_AHEAD_MS = 100;
const LONGEST_LOOK_AHEAD_MS = 500;
/** Deliveries that cannot start within this time return to the queue for other dispatchers. */
const LONGEST_WAIT_MS = 1000;
/** The weight of the latest call in the moving geometric mean of call durations. */
const SMOOTHING = 0.1;

/** What one slot publishes: a chain, or all chains of a claim for a transport that takes batches. */
export interface Job {
  readonly claim: HeldClaim;
  readonly chains: readonly Chain[];
  /** The number of deliveries behind the heads, as of the job's last call. */
  followers: number;
  /** Monotonic time at which the job last started to wait or to run. */
  since: number;
  hasRun: boolean;
}

/**
 * Accounts for the slots of one destination: what runs, what waits for a slot, and how much more may be claimed.
 *
 * Three schedulers limit calls. A delivery passes them in this order, and keeps each slot while it requests the next.
 * They are separate because each shares a different resource:
 *
 * 1. PublishWindow shares a destination's concurrency among aggregates, first in, first out. A job that waits for a
 *    second goes back to the queue.
 * 2. EndpointSlots shares the same number of calls among endpoints and hosts, if the transport has `locate`. A delivery
 *    without a slot is postponed, so a slow endpoint cannot fill the window.
 * 3. ListenerSlots shares the application's connection pool among listeners, through `Transport.acquireSlot`. A
 *    delivery that waits for five seconds goes back to the queue.
 *
 * `dispatchOnce()` makes no second claim, so its deliveries wait at each level instead.
 */
export class PublishWindow {
  private readonly takesBatches: boolean;
  private readonly slots: number;
  private readonly running = new Set<Job>();
  private waiting: Job[] = [];
  private readonly reserved = new Set<ClaimCapacity>();
  private followers = 0;
  private hasSeenOrdered = false;
  private typicalMs: number | undefined;

  constructor(
    private readonly destination: ResolvedDestination,
    private readonly batchesInFlight: number,
  ) {
    this.takesBatches = capabilitiesOf(destination).batch;
    const batches = destination.listenerBatch?.overlaps === false ? 1 : batchesInFlight;
    this.slots = batches * (this.takesBatches ? 1 : destination.callsPerBatch);
  }

  private get jobs(): number {
    return this.running.size + this.waiting.length;
  }

  /** Monotonic time at which the job that has waited longest goes back to the queue; infinite if none waits. */
  get evictAt(): number {
    return (this.waiting[0]?.since ?? Number.POSITIVE_INFINITY) + LONGEST_WAIT_MS;
  }

  /**
   * Reserves room for a claim until `unreserve`. Returns undefined if a claim is not worthwhile yet.
   *
   * @param claimMs how long the last claim took.
   */
  reserve(claimMs: number): ClaimCapacity | undefined {
    const { batchSize, rateLimit } = this.destination;
    const { batchesInFlight, reserved } = this;
    if (reserved.size >= batchesInFlight) return undefined;
    const reservedOf = (limit: 'maxChains' | 'maxFollowers'): number =>
      [...reserved].reduce((sum, room) => sum + (room[limit] ?? 0), 0);
    let maxChains: number | undefined;
    if (this.takesBatches) {
      // Count only jobs that have not run yet, so that a job that needs several calls does not block new claims.
      const fresh = [...this.running, ...this.waiting].filter(({ hasRun }) => !hasRun).length;
      const claimsAhead = rateLimit === undefined && this.typicalMs !== undefined && this.typicalMs < LONGEST_WAIT_MS;
      if (fresh + reserved.size >= (claimsAhead ? batchesInFlight : this.slots)) return undefined;
    } else {
      const ahead = this.lookAhead(claimMs);
      const free = this.slots + ahead - this.jobs - reservedOf('maxChains');
      if (free < Math.max(1, ahead / 2)) return undefined;
      maxChains = Math.min(free, Math.ceil((this.slots + ahead) / batchesInFlight));
    }
    // Followers have their own budget, so that a slow aggregate cannot use up the room of others. A rate limit is
    // charged at the claim, so everything claimed must start at once.
    const spare = batchSize * batchesInFlight - this.followers - reservedOf('maxFollowers');
    const startsLater = !(this.takesBatches && capabilitiesOf(this.destination).keepsOrderPerKey);
    const maxFollowers = rateLimit && startsLater ? 0 : Math.max(0, Math.min(batchSize, spare));
    const runningKeys = [...this.running, ...this.waiting].flatMap(({ chains }) => keysOf(chains));
    // Without a share, a few chains would take the whole budget, and the others would need a claim for each event.
    const followersPerChain = startsLater
      ? Math.ceil((batchSize * batchesInFlight) / (runningKeys.length + 1))
      : undefined;
    const room = { maxChains, maxFollowers, followersPerChain, runningKeys, mayNarrow: !startsLater };
    reserved.add(room);
    return room;
  }

  unreserve(room: ClaimCapacity): void {
    this.reserved.delete(room);
  }

  add(claim: HeldClaim, chains: readonly Chain[]): void {
    this.hasSeenOrdered ||= chains.some(([head]) => head?.orderingKey !== undefined);
    const isAlone = (chain: Chain): boolean => !this.takesBatches || chain[0]?.isIsolated === true;
    const groups = [chains.filter((chain) => !isAlone(chain)), ...chains.filter(isAlone).map((chain) => [chain])];
    const since = monotonicMs();
    for (const group of groups.filter(({ length }) => length > 0)) {
      const job = { claim, chains: group, followers: 0, since, hasRun: false };
      this.recount(job);
      this.waiting.push(job);
    }
  }

  /** Gives a free slot to the next job, until `finish`. */
  start(): Job | undefined {
    const job = this.running.size < this.slots ? this.waiting.shift() : undefined;
    if (job === undefined) return undefined;
    job.since = monotonicMs();
    this.running.add(job);
    return job;
  }

  /** Frees the slot after a call. A job with deliveries left waits for its next turn. */
  finish(job: Job): void {
    const now = monotonicMs();
    const tookMs = Math.max(1, now - job.since);
    this.typicalMs = (this.typicalMs ?? tookMs) ** (1 - SMOOTHING) * tookMs ** SMOOTHING;
    this.running.delete(job);
    this.recount(job);
    job.since = now;
    job.hasRun = true;
    if (job.chains.some(({ length }) => length > 0)) this.waiting.push(job);
  }

  /** Removes the jobs whose wait is over by `time`. Nothing is claimed ahead until another call ends. */
  evict(time: number): Job[] {
    if (this.waiting.length === 0 || this.evictAt > time) return [];
    const latest = time - LONGEST_WAIT_MS;
    const evicted = this.waiting.filter(({ since }) => since <= latest);
    this.waiting = this.waiting.filter(({ since }) => since > latest);
    for (const job of evicted) this.followers -= job.followers;
    if (evicted.length > 0) this.typicalMs = undefined;
    return evicted;
  }

  private lookAhead(claimMs: number): number {
    const { batchSize, rateLimit } = this.destination;
    if (this.typicalMs === undefined || rateLimit !== undefined) return 0;
    // An aggregate queues again after each of its events, so a longer queue would slow it.
    const longestMs = this.hasSeenOrdered ? SHORTEST_LOOK_AHEAD_MS : LONGEST_LOOK_AHEAD_MS;
    const aheadMs = Math.min(Math.max(SHORTEST_LOOK_AHEAD_MS, claimMs * LOOK_AHEAD_PER_CLAIM_TIME), longestMs);
    const expected = Math.floor((this.slots * aheadMs) / this.typicalMs);
    return Math.max(0, Math.min(expected, batchSize * this.batchesInFlight - this.slots));
  }

  private recount(job: Job): void {
    const followers = job.chains.reduce((sum, { length }) => sum + Math.max(0, length - 1), 0);
    this.followers += followers - job.followers;
    job.followers = followers;
  }
}

import type {
  Claim,
  Finalization,
  WindowRequest,
} from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { byHand } from '../../../support/by-hand.js';
import {
  claimRequest,
  DESTINATION,
  type Emitted,
  OTHER_DESTINATION,
  type PendingCommit,
  type StoreUnderTest,
} from '../../../support/store-under-test.js';
import type { SeededRandom } from '../../../system/simulation/seeded-random.js';

/** One random operation that is applied to every store. Returns the result of the store. */
export interface Step {
  readonly name: string;
  readonly apply: (store: StoreUnderTest) => Promise<unknown>;
}

const AGGREGATES = ['a', 'b', 'c', 'd'];
const MOST_COMMITS = 3;

/** Draws steps that fit the results of the stores so far, including stale and repeated ones. */
export class StepSource {
  private readonly claims: Claim[] = [];
  private readonly unfinished = new Set<Claim>();
  /** The commits that have begun and not ended, each with its counterpart in every store. */
  private readonly commits = new Set<Map<StoreUnderTest, PendingCommit>>();
  private emitted = 0;
  private lastUs: number | undefined;

  /**
   * Which ordered deliveries fit into a small claim depends on what PostgreSQL has set aside, and the other store sets
   * nothing aside. Small claims, hints and a clock that goes back are therefore compared with unordered deliveries.
   */
  constructor(
    private readonly random: SeededRandom,
    readonly hasOrdered: boolean,
  ) {}

  /** A claim that both stores returned; later steps refer to it. */
  note(claim: Claim): void {
    this.claims.push(claim);
    this.lastUs = claim.lastUs ?? this.lastUs;
    this.unfinished.add(claim);
  }

  next(): Step {
    const kind = this.random.weighted({
      emit: 12,
      beginCommit: this.commits.size < MOST_COMMITS ? 5 : 0,
      endCommit: this.commits.size > 0 ? 5 : 0,
      sweep: this.hasOrdered ? 1 : 0,
      claim: 26,
      finalize: this.claims.length > 0 ? 11 : 0,
      finalizeAndClaim: this.claims.length > 0 ? 11 : 0,
      renew: this.claims.length > 0 ? 8 : 0,
      pass: 14,
      trip: 2,
      close: 3,
      giveProbeBack: 2,
      redrive: 3,
      discard: 2,
      unblock: 2,
    });
    return this[kind]();
  }

  private emit(): Step {
    const events = this.events();
    return { name: `emit ${JSON.stringify(events)}`, apply: (store) => store.emit(...events) };
  }

  private beginCommit(): Step {
    const events = this.events();
    const inStores = new Map<StoreUnderTest, PendingCommit>();
    this.commits.add(inStores);
    return {
      name: `begin the commit of ${JSON.stringify(events)}`,
      apply: async (store) =>
        inStores
          .set(store, await store.beginCommit(...events))
          .get(store)
          ?.ids.join(),
    };
  }

  private endCommit(): Step {
    const inStores = this.random.pick([...this.commits]);
    this.commits.delete(inStores);
    const [first] = inStores.values();
    return { name: `end the commit of ${first?.ids}`, apply: async (store) => inStores.get(store)?.commit() };
  }

  private sweep(): Step {
    const [destination, isUnordered] = [this.destination(), this.random.chance(0.7)];
    return {
      name: `sweep ${destination}${isUnordered ? ' as unordered' : ''}`,
      apply: (store) => store.deliveries.sweep(destination, 1, { isUnordered }),
    };
  }

  private events(): Emitted[] {
    const events = Array.from(
      { length: this.random.between(1, 4) },
      (): Emitted => ({
        destination: this.destination(),
        aggregate: this.hasOrdered && this.random.chance(0.65) ? this.random.pick(AGGREGATES) : undefined,
        isNumbered: this.random.chance(0.3),
        bytes: this.random.between(1, 60),
      }),
    );
    this.emitted += events.length;
    return events;
  }

  private claim(): Step {
    const request = this.request();
    return { name: `claim ${JSON.stringify(request)}`, apply: (store) => store.deliveries.claim(request) };
  }

  private finalizeAndClaim(): Step {
    const claim = this.someClaim();
    this.unfinished.delete(claim);
    const [outcomes, request] = [this.outcomesOf(claim), this.request()];
    return {
      name: `finalize ${claim.token} ${JSON.stringify(outcomes)} and claim ${JSON.stringify(request)}`,
      apply: async (store) => (await store.deliveries.finalizeAndClaim(claim, outcomes, request)).answer,
    };
  }

  private request(): WindowRequest {
    const request = claimRequest({
      destination: this.destination(),
      batchSize: this.hasOrdered ? 1000 : this.random.between(1, 5),
      batchBytes: this.random.pick([1, 80, 10_000]),
      leaseMs: this.random.pick([200, 1000]),
      maxAttempts: this.random.between(1, 3),
      fromUs: !this.hasOrdered && this.random.chance(0.2) ? this.lastUs : undefined,
    });
    return { ...request, mayIsolate: this.random.chance(0.7), maxFollowers: this.random.pick([0, 1000, 1000]) };
  }

  private finalize(): Step {
    const claim = this.someClaim();
    this.unfinished.delete(claim);
    const outcomes = this.outcomesOf(claim);
    return {
      name: `finalize ${claim.token} ${JSON.stringify(outcomes)}`,
      apply: (store) => store.deliveries.finalize(claim, outcomes),
    };
  }

  private renew(): Step {
    const claim = this.someClaim();
    const ids = this.random.some(idsIn(claim), 0.8);
    const leaseMs = this.random.pick([200, 1000]);
    return { name: `renew ${claim.token} ${ids}`, apply: (store) => store.deliveries.renew(claim, ids, leaseMs) };
  }

  private pass(): Step {
    const ms = this.random.pick([1, 5, 20, 199, 200, 201, 1000, 1001, ...(this.hasOrdered ? [] : [-30, -500])]);
    return { name: `pass ${ms} ms`, apply: (store) => store.passTime(ms) };
  }

  private trip(): Step {
    const request = {
      destination: this.destination(),
      isProbe: this.random.chance(0.5),
      baseMs: 50,
      capMs: 300,
      jitter: this.random.pick([0.5, 1]),
      error: 'refused',
    };
    return { name: `trip ${JSON.stringify(request)}`, apply: (store) => store.breakers.trip(request) };
  }

  private close(): Step {
    const destination = this.destination();
    return { name: `close ${destination}`, apply: (store) => store.breakers.close(destination) };
  }

  private giveProbeBack(): Step {
    const destination = this.destination();
    return { name: `give back ${destination}`, apply: (store) => store.breakers.giveProbeBack(destination) };
  }

  private redrive(): Step {
    const ids = this.someIds();
    return { name: `redrive ${ids}`, apply: (store) => store.deadLetters.redrive({ ids }, byHand) };
  }

  private discard(): Step {
    const ids = this.someIds();
    return { name: `discard ${ids}`, apply: (store) => store.deadLetters.discard({ ids }, byHand) };
  }

  private unblock(): Step {
    const ids = this.someIds();
    return { name: `unblock ${ids}`, apply: (store) => store.deliveries.unblock(ids) };
  }

  private destination(): string {
    return this.random.chance(0.85) ? DESTINATION : OTHER_DESTINATION;
  }

  /** Mostly one that waits for its outcome, at times one that has it or was taken over. */
  private someClaim(): Claim {
    const open = [...this.unfinished];
    return open.length > 0 && this.random.chance(0.75) ? this.random.pick(open) : this.random.pick(this.claims);
  }

  private someIds(): string[] {
    return Array.from({ length: 4 }, () => String(this.random.between(1, Math.max(1, this.emitted))));
  }

  private outcomesOf(claim: Claim): Finalization {
    const drawn = idsIn(claim).map((id) => ({
      id,
      kind: this.random.weighted({ delivered: 4, rescheduled: 3, dead: 1, released: 2 }),
    }));
    const idsOf = (wanted: string): string[] => drawn.filter(({ kind }) => kind === wanted).map(({ id }) => id);
    return {
      delivered: idsOf('delivered'),
      released: idsOf('released'),
      dead: idsOf('dead').map((id) => ({ id, error: 'given up', blocksKey: this.random.chance(0.7) })),
      rescheduled: idsOf('rescheduled').map((id) => {
        const delayMs = this.random.pick([0, 10, 300]);
        return { id, delayMs, refundAttempt: this.random.chance(0.5), error: 'failed' };
      }),
    };
  }
}

/** What was reaped too: a success that comes late may name it. */
function idsIn(claim: Claim): string[] {
  return [...claim.deliveries, ...claim.reaped].map(({ id }) => id);
}

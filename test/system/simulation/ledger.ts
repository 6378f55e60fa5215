import type { Claim } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { EventEnvelope } from '../../../libs/outbox/src/core/event/envelope.js';
import type { InMemoryDelivery } from '../../support/in-memory/in-memory-queue.js';

/** What is known of a delivery from the calls alone, without believing the store. */
export interface LedgerEntry {
  readonly id: string;
  readonly event: EventEnvelope;
  readonly orderingKey: string | undefined;
  state: 'pending' | 'dead' | 'gone';
  /** Claims that took it, less the refunds, since it was emitted or redriven. */
  attempts: number;
  /** Leases in a row that expired before its last claim. */
  expiries: number;
  isIsolated: boolean;
  /** Of its last claim. */
  token: number;
  /** That claim has not told its outcome. */
  isOpen: boolean;
  /** Its lease had expired when another claim took its aggregate. A renewal or a clock step does not make it valid again. */
  isSuperseded: boolean;
  /** Ids of the events of its key that became visible in front of it after it had been claimed. */
  readonly latecomers: Set<string>;
  /** Later events of its key have been let past it, for good. */
  isPassed: boolean;
  isDiscarded: boolean;
  /** How often the destination took it in. */
  arrivals: number;
  /** The destination will never accept it. */
  isHopeless: boolean;
}

export interface ClaimRecord {
  readonly claim: Claim;
  /** Until when its process may believe in the lease, by the process's own clock. */
  deadline: number;
  readonly published: Set<string>;
  /** Deliveries whose success was told to the dispatcher. */
  readonly acknowledged: Set<string>;
  /** The failures as the destination reported them. */
  readonly failures: Map<string, { readonly didNothing: boolean }>;
  /** Set when a process has received it. */
  process?: string;
}

export interface RunningCall {
  readonly record: ClaimRecord;
  readonly entry: LedgerEntry;
  readonly signal: AbortSignal;
}

export interface BreakerRecord {
  failures: number;
  resumeAt: number;
}

/** How often things happened that a run need not have; a suite in which they never happen checks nothing. */
export interface Counts {
  claims: number;
  takeovers: number;
  reaped: number;
  renewals: number;
  staleWrites: number;
  lateSuccesses: number;
  repeatedArrivals: number;
  stalePublications: number;
  probes: number;
  isolations: number;
  partialFinalizes: number;
  freeFailures: number;
  chargedFailures: number;
  hopelessDeadLetters: number;
  crashes: number;
  redriven: number;
  skipped: number;
  /** Events that became visible in front of a leased one of their key. */
  lateCommits: number;
  publications: number;
  /** Longest time until everything is settled once nothing goes wrong any more. */
  longestCalmMs: number;
}

/** The independent account that the checks compare the store and the dispatchers with. */
export class Ledger {
  /** In the order in which they became visible. */
  readonly entries = new Map<string, LedgerEntry>();
  readonly claims = new Map<number, ClaimRecord>();
  /** The calls of all processes that have not ended. */
  readonly running = new Set<RunningCall>();
  readonly breaker: BreakerRecord = { failures: 0, resumeAt: 0 };
  readonly counts: Counts = {
    claims: 0,
    takeovers: 0,
    reaped: 0,
    renewals: 0,
    staleWrites: 0,
    lateSuccesses: 0,
    repeatedArrivals: 0,
    stalePublications: 0,
    probes: 0,
    isolations: 0,
    partialFinalizes: 0,
    freeFailures: 0,
    chargedFailures: 0,
    hopelessDeadLetters: 0,
    crashes: 0,
    redriven: 0,
    skipped: 0,
    lateCommits: 0,
    publications: 0,
    longestCalmMs: 0,
  };

  open({ id, envelope, orderingKey }: InMemoryDelivery): void {
    this.entries.set(id, {
      id,
      event: envelope,
      orderingKey,
      state: 'pending',
      attempts: 0,
      expiries: 0,
      isIsolated: false,
      token: 0,
      isOpen: false,
      isSuperseded: false,
      latecomers: new Set(),
      isPassed: false,
      isDiscarded: false,
      arrivals: 0,
      isHopeless: false,
    });
    const claimed = this.othersOfKey(this.entry(id)).filter(
      (other) => Number(other.id) > Number(id) && other.token > 0,
    );
    for (const { latecomers } of claimed) latecomers.add(id);
    if (claimed.some(({ isOpen }) => isOpen)) this.counts.lateCommits += 1;
  }

  entry(id: string): LedgerEntry {
    const entry = this.entries.get(id);
    if (entry === undefined) throw new Error(`delivery ${id} was never written`);
    return entry;
  }

  claim(token: string): ClaimRecord {
    const record = this.claims.get(Number(token));
    if (record === undefined) throw new Error(`no claim with token ${token} took effect`);
    return record;
  }

  /** Under this claim, or under an earlier one of its process whose lease expired during the call. */
  was(step: 'published' | 'acknowledged', id: string, record: ClaimRecord): boolean {
    if (record[step].has(id)) return true;
    const claims = [...this.claims.values()];
    const ofProcess = claims.filter((other) => other.process === record.process);
    // A release or a retry resets `expiries`, so any claim, also of another process, can have found the lease expired.
    const hasExpired = claims.some(({ claim }) => claim.deliveries.some((one) => one.id === id && one.expiries));
    return hasExpired && ofProcess.some((other) => other[step].has(id));
  }

  /** Events of the same aggregate that were committed before it and may still have to be delivered before it. */
  aheadOf(entry: LedgerEntry): LedgerEntry[] {
    return this.inFrontOf(entry).filter(({ id }) => !entry.latecomers.has(id));
  }

  /** Like `aheadOf`, but with its latecomers, which a new claim must not pass either. */
  inFrontOf(entry: LedgerEntry): LedgerEntry[] {
    return this.othersOfKey(entry).filter((other) => Number(other.id) < Number(entry.id) && !other.isPassed);
  }

  /** The other unfinished events of its aggregate. */
  othersOfKey(entry: LedgerEntry): LedgerEntry[] {
    if (entry.orderingKey === undefined) return [];
    return [...this.entries.values()].filter(
      (other) => other !== entry && other.orderingKey === entry.orderingKey && other.state !== 'gone',
    );
  }
}

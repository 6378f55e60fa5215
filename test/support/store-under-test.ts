import assert from 'node:assert/strict';
import type {
  Claim,
  ClaimAnswer,
  ClaimRequest,
  Finalization,
} from '../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { BreakerStore } from '../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import type { ManualChange } from '../../libs/outbox/src/core/manual-changes/manual-change.js';
import type { DeadLetterStore } from '../../libs/outbox/src/operations/dead-letters/dead-letter.service.js';

/** A `DispatchStore` with methods for one claim at a time. */
export interface DeliveryStore {
  /** Makes a destination known. Called once before its first claim. */
  prepare(destination: string): Promise<void>;
  /** Counts the attempt of what it takes. */
  claim(request: ClaimRequest): Promise<ClaimAnswer>;
  /** Extends the lease of the deliveries in `ids` that the claim still holds, and returns their number. */
  renew(claim: Claim, ids: readonly string[], leaseMs: number): Promise<number>;
  /** Writes all outcomes; returns how many were not held any more and did not change. */
  finalize(claim: Claim, outcomes: Finalization): Promise<number>;
  /** `finalize` and then `claim`, both or neither: one round trip and one commit for the whole step from batch to batch. */
  finalizeAndClaim(
    claim: Claim,
    outcomes: Finalization,
    request: ClaimRequest,
  ): Promise<{ readonly missed: number; readonly answer: ClaimAnswer }>;
  /** Unblocks the aggregates of these dead letters. */
  unblock(ids: readonly string[]): Promise<void>;
  /** With `isUnordered`, takes the deliveries without a sequence or a valid lease out of their order. */
  sweep(destination: string, perReceiver: number, options?: { readonly isUnordered: boolean }): Promise<boolean>;
}

/** A delivery to be written: ordered within `aggregate` when that is given. */
export interface Emitted {
  readonly destination?: string;
  readonly aggregate?: string;
  /** Whether an event with an `aggregate` gets a sequence; default true. */
  readonly isNumbered?: boolean;
  /** Payload bytes; default 10. */
  readonly bytes?: number;
}

/** Deliveries that have their ids, but are not visible yet. */
export interface PendingCommit {
  readonly ids: readonly string[];
  commit(): Promise<void>;
}

/** A snapshot of a delivery row, with times in ms of the store's clock. */
export interface DeliveryState {
  readonly id: string;
  readonly status: 'pending' | 'dead' | 'done';
  readonly holdsKey: boolean;
  readonly attempts: number;
  readonly availableAt: number;
  readonly leaseUntil: number | undefined;
  readonly token: string;
  readonly error: string | undefined;
}

/** A snapshot of the queue that can be compared between stores. */
export interface QueueState {
  /** Oldest first. */
  readonly deliveries: readonly DeliveryState[];
  readonly breakers: readonly { readonly destination: string; readonly failures: number; readonly resumeAt: number }[];
  /** Ids of archived deliveries. */
  readonly archive: readonly string[];
}

/**
 * A store with the controls that the contract tests need. Its clock advances only through `passTime`.
 */
export interface StoreUnderTest {
  readonly deliveries: DeliveryStore;
  readonly breakers: BreakerStore;
  readonly deadLetters: DeadLetterStore;
  /** Writes deliveries as a committed transaction would, and returns their ascending ids. */
  emit(...events: readonly Emitted[]): Promise<string[]>;
  /** Like `emit`, but stops in the last moment of the commit. The events get no sequence. */
  beginCommit(...events: readonly Emitted[]): Promise<PendingCommit>;
  /** Time of the store's clock, in ms since 1970. */
  now(): number;
  /** Advances the store's clock. */
  passTime(ms: number): Promise<void>;
  /** The queue as it is now. */
  state(): Promise<QueueState>;
  /** Removes all data and destinations, and resets ids, tokens and the clock. */
  reset(): Promise<void>;
  /** Releases connections and other resources after the suite. */
  close(): Promise<void>;
}

export const DESTINATION = 'one';
export const OTHER_DESTINATION = 'two';
export const START_MS = Date.UTC(2026, 0, 1);

/** The operator and reason of redrives and discards in the cases. */
export const byHand: ManualChange = { by: 'the contract', reason: 'the receiver was mended' };

export function claimRequest(overrides: Partial<ClaimRequest> = {}): ClaimRequest {
  return {
    destination: DESTINATION,
    owner: 'test',
    leaseMs: 1000,
    batchSize: 100,
    batchBytes: 100_000,
    maxAttempts: 3,
    ...overrides,
  };
}

export async function mustClaim(store: StoreUnderTest, overrides: Partial<ClaimRequest> = {}): Promise<Claim> {
  return claimIn(await store.deliveries.claim(claimRequest(overrides)));
}

export function claimIn(answer: ClaimAnswer): Claim {
  if (answer.kind !== 'claimed') assert.fail(`expected a claim, got ${JSON.stringify(answer)}`);
  return answer.claim;
}

export const nothing: ClaimAnswer = { kind: 'nothing', isProbe: false };

export const idsOf = (claim: Claim): string[] => claim.deliveries.map(({ id }) => id);

export function finalization(outcomes: Partial<Finalization>): Finalization {
  return { delivered: [], rescheduled: [], dead: [], released: [], ...outcomes };
}

export function rescheduled(id: string, delayMs: number, { refund = false } = {}): Finalization {
  return finalization({ rescheduled: [{ id, delayMs, refundAttempt: refund, error: 'failed' }] });
}

export function dead(id: string, { blocks = true } = {}): Finalization {
  return finalization({ dead: [{ id, error: 'given up', blocksKey: blocks }] });
}

import type { Claim, ClaimAnswer, ClaimRequest, DeliveryStore, Finalization } from './delivery-store.js';

/** A claim for the free part of a window. A chain is one unordered delivery, or a head with its followers. */
export interface WindowRequest extends ClaimRequest {
  readonly maxChains?: number | undefined;
  readonly maxFollowers?: number | undefined;
  /** Whether the claim may prefer long chains to many, because a whole chain is published in one call. */
  readonly mayNarrow?: boolean;
  /** Whether one delivery that may have stopped a process can be taken. Undefined turns isolation off. */
  readonly mayIsolate?: boolean | undefined;
  /** Shared by all claims: one delivery per `spacingMs`. Unused time accumulates up to `burstMs`. */
  readonly rate?: { readonly spacingMs: number; readonly burstMs: number } | undefined;
  /** Postponed deliveries to make due first. */
  readonly resumes?: readonly Resume[] | undefined;
}

/** The oldest deliveries that are postponed for one receiver. */
export interface Resume {
  readonly receiver: string;
  readonly count: number;
  /** Otherwise an open circuit breaker allows none. */
  readonly ignoresBreaker: boolean;
}

/** The deliveries that wait for a retry after a failure at one receiver. */
export interface EarlyRetries {
  readonly destination: string;
  readonly receiver: string;
  readonly afterId: string;
  /** The time of each attempt from the first one. A delivery whose last attempt was not due yet keeps its backoff. */
  readonly attemptTimesMs: readonly number[];
}

/** Outcomes of some deliveries of one claim. The others stay leased. */
export interface ClaimOutcomes {
  readonly claim: Claim;
  readonly outcomes: Finalization;
}

export interface Finalized {
  /** For each group, how many deliveries were no longer held. */
  readonly missed: readonly number[];
  /** Undefined without a request. */
  readonly answer: ClaimAnswer | undefined;
}

/** What the dispatcher needs beyond the public store contract. */
export interface DispatchStore extends Pick<DeliveryStore, 'prepare' | 'unblock'> {
  claim(request: WindowRequest): Promise<ClaimAnswer>;
  /** Extends the leases, and returns the ids of the deliveries that are still held. */
  renewHeld(claim: Claim, ids: readonly string[], leaseMs: number): Promise<readonly string[]>;
  /** Writes all outcomes and then claims, in one round trip and one transaction. */
  finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined): Promise<Finalized>;
  /** Refunds the expired leases of these aggregates, whose heads were reaped. */
  refundFollowers(destination: string, keys: readonly string[]): Promise<void>;
  /** Returns the `fromUs` of the newest due delivery that has never failed, if bad events may be holding it up. */
  findUntried(destination: string): Promise<number | undefined>;
  /** Makes some retries due. Returns the `afterId` for the next ones, or undefined if there are no more. */
  retryEarly(request: EarlyRetries): Promise<string | undefined>;
  /** Gives time back to the rate limit. */
  refundRate(destination: string, ms: number): Promise<void>;
  /**
   * Makes due what waits for nothing: the head of an aggregate that a trigger should have resumed, and up to `perReceiver`
   * postponed deliveries of each receiver that can take them. Returns whether any delivery was postponed.
   */
  sweep(destination: string, perReceiver: number): Promise<boolean>;
}

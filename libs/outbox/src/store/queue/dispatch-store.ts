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
export interface DispatchStore extends Pick<DeliveryStore, 'prepare' | 'renew' | 'unblock'> {
  claim(request: WindowRequest): Promise<ClaimAnswer>;
  /** Writes all outcomes and then claims, in one round trip and one transaction. */
  finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined): Promise<Finalized>;
  /** Refunds the expired leases of these aggregates, whose heads were reaped. */
  refundFollowers(destination: string, keys: readonly string[]): Promise<void>;
  /**
   * Returns the `fromUs` of a due delivery that has never failed, if bad events may have opened the circuit breaker.
   *
   * @param position from 0 (oldest) to 1 (newest).
   */
  findUntried(destination: string, position: number): Promise<number | undefined>;
  /**
   * Makes due what waits for nothing: the head of an aggregate that a trigger should have resumed, and up to `perReceiver`
   * postponed deliveries of each receiver that can take them. Returns whether any delivery was postponed.
   */
  sweep(destination: string, perReceiver: number): Promise<boolean>;
}

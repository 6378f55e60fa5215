import type { EventEnvelope } from '../../event/envelope.js';

/** Begins the error of a call that ran out of time. Stored histories contain it, and a claim looks for it there. */
export const TIMEOUT_PHRASE = 'no response within';

/** The destination, limits and lease duration of a claim. */
export interface ClaimRequest {
  readonly destination: string;
  /** The dispatcher's name, for operators. Only the token affects correctness. */
  readonly owner: string;
  readonly leaseMs: number;
  /** The maximum number of deliveries. It applies separately to ordered and unordered ones. */
  readonly batchSize: number;
  /** The maximum payload bytes, separately for ordered and unordered deliveries. The first is taken whatever its size. */
  readonly batchBytes: number;
  readonly maxAttempts: number;
  /** The claim may skip deliveries that became due before this time, in µs since 1970. Undefined scans all of them. */
  readonly fromUs?: number | undefined;
}

/** A delivery held under a claim's fencing token. */
export interface ClaimedDelivery {
  readonly id: string;
  /** Attempts including this one, since the last redrive. */
  readonly attempts: number;
  /** The number of the last redrive or replay that queued the delivery, or 0. */
  readonly redrives: number;
  /** 64-bit key of the aggregate; undefined for unordered events. */
  readonly orderingKey: string | undefined;
  /** Milliseconds since the delivery was written, by the database's clock. */
  readonly ageMs: number;
  /** Milliseconds since its last redrive, if it had one. */
  readonly redriveAgeMs?: number | undefined;
  /** When it first failed since it was queued or redriven, in ms since 1970 by the database's clock. */
  readonly failedAtMs?: number | undefined;
  /** How many earlier attempts reached their hard limit, also before a redrive. Undefined if none did. */
  readonly timeouts?: number | undefined;
  /** The key of the endpoint or host at which it last failed, or for which it was postponed. */
  readonly receiver?: string | undefined;
  /** Set if `envelope` is undefined. */
  readonly eventId?: string | undefined;
  /** The size of the payload. */
  readonly payloadBytes?: number;
  /** Leases in a row that expired before this claim. Writing an outcome refunds their attempts. */
  readonly expiries?: number;
  /** The delivery may have crashed a process. A dispatcher holds one such delivery for each destination. */
  readonly isIsolated?: boolean;
  /** Undefined when the row in the log is missing or cannot be read; `problem` has the reason. */
  readonly envelope: EventEnvelope | undefined;
  readonly problem: string | undefined;
  /** Where the payload has sensitive values, as the member names that lead to each. */
  readonly sensitivePaths?: readonly (readonly string[])[] | undefined;
}

/** The time from the queueing or the last redrive to the claim. */
export function waitedMs({ ageMs, redriveAgeMs }: ClaimedDelivery): number {
  return redriveAgeMs ?? ageMs;
}

/** A delivery that this claim made a dead letter, because its last attempt ended without an outcome. */
export interface ReapedDelivery {
  readonly id: string;
  readonly eventId: string;
  readonly attempts: number;
  readonly orderingKey: string | undefined;
  readonly type: string | undefined;
}

/** Deliveries that a dispatcher holds under one token and one lease. */
export interface Claim {
  /** Fencing token; every later write names it. */
  readonly token: string;
  readonly destination: string;
  /** The circuit breaker is open, and this claim's single delivery tests whether the destination has recovered. */
  readonly isProbe: boolean;
  /** The destination has accepted nothing since its last failure. */
  readonly isFailing?: true | undefined;
  /** The time of the claim, in ms since 1970 by the database's clock. */
  readonly atMs?: number | undefined;
  /** Set for a full claim whose deliveries were due before the destination's last outage ended: the time of that end. */
  readonly recoveredAtMs?: number;
  readonly deliveries: readonly ClaimedDelivery[];
  readonly reaped: readonly ReapedDelivery[];
  /** For a full claim, the due time of its last delivery in µs since 1970. Undefined if it took everything that was due. */
  readonly lastUs: number | undefined;
}

/** The result of a claim. Only `claimed` contains deliveries. */
export type ClaimAnswer =
  | { readonly kind: 'claimed'; readonly claim: Claim }
  /**
   * Nothing was claimed. With `isProbe`, the claim holds the probe, which the caller must release. `nextDueMs` is the
   * time until the next retry, if there is one. `throttledMs` is the time until the rate limit allows a due delivery.
   */
  | {
      readonly kind: 'nothing';
      readonly isProbe: boolean;
      readonly isFailing?: true | undefined;
      readonly nextDueMs?: number | undefined;
      readonly throttledMs?: number;
    }
  /** Ordered deliveries were in the way. Claim again: at once if it `madeProgress`, otherwise in a moment. */
  | { readonly kind: 'contended'; readonly madeProgress?: boolean }
  /** An operator has paused the destination. */
  | { readonly kind: 'paused-by-hand' }
  /** The circuit breaker is open for `resumeMs`, or until a probe succeeds. */
  | { readonly kind: 'breaker-open'; readonly resumeMs: number };

/** A delivery to retry later. */
export interface Rescheduled {
  readonly id: string;
  /** From now, by the database's clock. */
  readonly delayMs: number;
  /** The part of the delay that an early retry must not shorten. */
  readonly retryAfterMs?: number | undefined;
  /**
   * The longest that the schedule takes to reach this attempt. Any further time was an outage or a pause, which early
   * retries must not make up for.
   */
  readonly scheduleMs?: number | undefined;
  readonly refundAttempt: boolean;
  readonly error: string;
  /** The label of its endpoint. */
  readonly endpoint?: string | undefined;
  /** The key of the receiver at which it failed, or for which it is postponed. */
  readonly receiver?: string | undefined;
  /** The delivery was not sent. It keeps its last error, and becomes due early when its receiver is resumed. */
  readonly isPostponed?: boolean;
}

/** A delivery to mark as a dead letter. */
export interface DeadLettered {
  readonly id: string;
  readonly error: string;
  /** Ordered events: hold the later ones of the aggregate until an operator intervenes. */
  readonly blocksKey: boolean;
  /** The label of its endpoint. */
  readonly endpoint?: string | undefined;
}

/** The outcomes of one claim. Each delivery appears in one list. */
export interface Finalization {
  readonly delivered: readonly string[];
  readonly rescheduled: readonly Rescheduled[];
  readonly dead: readonly DeadLettered[];
  /** Not tried: available again at once, attempt refunded. */
  readonly released: readonly string[];
}

/** A claim for the free part of a window. A chain is one unordered delivery, or a head with its followers. */
export interface WindowRequest extends ClaimRequest {
  readonly maxChains?: number | undefined;
  readonly maxFollowers?: number | undefined;
  /** A chain's share of the followers. It may also have those that are among the oldest due deliveries. */
  readonly followersPerChain?: number | undefined;
  /** The ordering keys of chains that the caller is still publishing. It claims again after their last outcome. */
  readonly runningKeys?: readonly string[] | undefined;
  /** Whether the claim may prefer long chains to many, because a whole chain is published in one call. */
  readonly mayNarrow?: boolean;
  /** Whether the claim may take one delivery that is suspected of crashing a process. Undefined disables isolation. */
  readonly mayIsolate?: boolean | undefined;
  /** Such a delivery may have to wait for other suspects, so no crash is blamed on it before `markIsolated`. */
  readonly defersBlame?: boolean;
  /** Shared by all claims: one delivery per `spacingMs`. Unused time accumulates up to `burstMs`. */
  readonly rate?: { readonly spacingMs: number; readonly burstMs: number } | undefined;
  /** Postponed deliveries to make due first. */
  readonly resumes?: readonly Resume[] | undefined;
}

/** The oldest deliveries that are postponed for one receiver. */
export interface Resume {
  readonly receiver: string;
  readonly count: number;
  /** Whether to resume them even while the circuit breaker is open. */
  readonly ignoresBreaker: boolean;
}

/** The deliveries that wait for a retry after a failure at one receiver. */
export interface EarlyRetries {
  readonly destination: string;
  readonly receiver: string;
  readonly afterId: string;
  /** When each attempt is due, counted from the first. No delivery gets more than one attempt ahead of this. */
  readonly attemptTimesMs: readonly number[];
  readonly limit: number;
  /** Their earliest due time, in ms since 1970. Default: now. */
  readonly dueAtMs?: number | undefined;
}

/** The deliveries of a destination that wait for their backoff. */
export interface WaitingRetries {
  readonly examined: number;
  /** Whether there may be more than were examined. */
  readonly hasMore: boolean;
  /** Those of the examined ones that wait for over a minute, even with an early retry. */
  readonly left: number;
}

/** Outcomes of some deliveries of one claim. The others stay leased. */
export interface ClaimOutcomes {
  readonly claim: Claim;
  readonly outcomes: Finalization;
  /** An earlier write may have committed without a response. The dead letters that it stored do not count as missed. */
  readonly isRepeated?: boolean;
}

export function deliveryIdsOf({ delivered, rescheduled, dead, released }: Finalization): string[] {
  return [...delivered, ...rescheduled.map(({ id }) => id), ...dead.map(({ id }) => id), ...released];
}

export interface Finalized {
  /** For each group, the ids of the deliveries that were no longer held. */
  readonly missed: readonly (readonly string[])[];
  /** The result of the claim; undefined if no claim was requested. */
  readonly answer: ClaimAnswer | undefined;
}

/**
 * The queue of deliveries. Contract: the database's clock decides; every write after the claim names its token and
 * changes only deliveries that still carry it; two claims never hold one delivery, nor one aggregate, under valid leases.
 */
export interface DispatchStore {
  /** Registers a destination before its first claim. */
  prepare(destination: string): Promise<void>;
  /** Unblocks the aggregates of these dead letters. */
  unblock(ids: readonly string[]): Promise<void>;
  /** Leases due deliveries and counts their attempt. */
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
  countWaitingRetries(destination: string, attemptTimesMs: readonly number[]): Promise<WaitingRetries>;
  /** Records that an isolated delivery is about to be sent, so that a crash is blamed on it. See `defersBlame`. */
  markIsolated(claim: Claim, id: string): Promise<void>;
  refundRate(destination: string, ms: number): Promise<void>;
  /**
   * Resumes deliveries that a claim cannot see: the head of an aggregate that a trigger should have resumed, and up to
   * `perReceiver` postponed deliveries of each receiver that can take them. Returns whether another sweep should
   * follow soon.
   *
   * @param options.isUnordered first takes queued events without a sequence out of their order.
   */
  sweep(destination: string, perReceiver: number, options?: { readonly isUnordered: boolean }): Promise<boolean>;
}

import type { TextRow } from '../../database/sql-client.js';
import type { Claim, ClaimAnswer } from '../queue/delivery-store.js';
import { CLAIM_COLUMNS, isDelivery, isReaped, toClaimedDelivery, toReapedDelivery } from './claimed-row.js';

/** What a claim reports besides its deliveries. Empty for a destination that was never prepared. */
export interface ClaimFacts {
  readonly token?: string;
  readonly nowMs?: number;
  readonly isProbe?: boolean;
  /** Neither an operator nor the circuit breaker kept the claim out. */
  readonly admits?: boolean;
  readonly isFailing?: boolean | null;
  readonly isPaused?: boolean;
  readonly resumeMs?: number;
  /** Nothing was taken, because lanes must be shared first. */
  readonly needsLanes?: boolean;
  /** The time until the rate limit allows the next delivery. */
  readonly throttledMs?: number | null;
  /** How far the claim came, in µs since 1970; null if it left nothing. */
  readonly lastUs?: number | null;
  /** The key of each delivery that waits behind another one, and the time of the first. */
  readonly blocked?: { readonly keys: readonly string[]; readonly fromUs: number } | null;
  readonly nextDueMs?: number | null;
}

export function factsOf(rows: readonly TextRow[]): ClaimFacts {
  const withFacts = rows.find((row) => row[CLAIM_COLUMNS.facts] != null);
  return JSON.parse(withFacts?.[CLAIM_COLUMNS.facts] ?? '{}');
}

/** @param madeProgress whether a claim that met only waiting deliveries can expect the next one to get further. */
export function toAnswer(
  destination: string,
  rows: readonly TextRow[],
  facts: ClaimFacts,
  { madeProgress }: { readonly madeProgress: boolean },
): ClaimAnswer {
  const found = rows.filter(isDelivery);
  const isProbe = facts.isProbe ?? false;
  const isFailing = facts.isFailing || undefined;
  if (found.length > 0) {
    const claim: Claim = {
      token: String(facts.token),
      destination,
      lane: undefined,
      isProbe,
      isFailing,
      atMs: facts.nowMs,
      deliveries: found
        .filter((row) => !isReaped(row))
        .map(toClaimedDelivery)
        .sort(byId),
      reaped: found.filter(isReaped).map(toReapedDelivery).sort(byId),
      lastUs: facts.lastUs ?? undefined,
    };
    return { kind: 'claimed', claim };
  }
  if (facts.isPaused) return { kind: 'paused-by-hand' };
  if (facts.admits === false) return { kind: 'paused', resumeMs: Math.max(0, facts.resumeMs ?? 0) };
  if (facts.needsLanes || facts.blocked) return { kind: 'contended', madeProgress };
  if (facts.throttledMs != null && facts.lastUs != null) {
    return { kind: 'nothing', isProbe: false, isFailing, throttledMs: facts.throttledMs };
  }
  return { kind: 'nothing', isProbe, isFailing, nextDueMs: facts.nextDueMs ?? undefined };
}

/** 64-bit numbers without a sign, as text: the shorter is the smaller. */
function byId(one: { readonly id: string }, other: { readonly id: string }): number {
  return one.id.length - other.id.length || (one.id < other.id ? -1 : 1);
}

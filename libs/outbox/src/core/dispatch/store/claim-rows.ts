import { DEAD } from '../../database/fragments.sql.js';
import type { TextRow } from '../../database/sql.js';
import type { EventEnvelope, EventHeaders } from '../../event/envelope.js';
import { parseStoredJson } from '../../event/json.js';
import { splitMarks } from '../../event/sensitive.js';
import { describeError } from '../../support/log-text.js';
import type { Claim, ClaimAnswer, ClaimedDelivery, ReapedDelivery } from './delivery-store.js';

/** What a claim reports besides its deliveries. Empty for a destination that was never prepared. */
export interface ClaimFacts {
  readonly token?: string;
  readonly nowMs?: number;
  readonly isProbe?: boolean;
  /** True unless a pause or an open circuit breaker prevented the claim. */
  readonly admits?: boolean;
  readonly isFailing?: boolean | null;
  readonly recoveredAtMs?: number | null;
  readonly isPaused?: boolean;
  readonly resumeMs?: number;
  /** Nothing was taken, because an ordered delivery is due and the claim was of the variant `unordered`. */
  readonly needsOrder?: boolean;
  /** The time until the rate limit allows the next delivery. */
  readonly throttledMs?: number | null;
  /** The due time that the claim reached, in µs since 1970; null if it took everything that was due. */
  readonly lastUs?: number | null;
  /** The ordering keys of the deliveries that wait behind a head, and the earliest of their due times. */
  readonly blocked?: { readonly keys: readonly string[]; readonly fromUs: number } | null;
  readonly nextDueMs?: number | null;
}

export function factsOf(rows: readonly TextRow[]): ClaimFacts {
  const withFacts = rows.find((row) => row[CLAIM_COLUMNS.facts] != null);
  return JSON.parse(withFacts?.[CLAIM_COLUMNS.facts] ?? '{}');
}

/** @param madeProgress whether a claim that met only waiting deliveries can expect the next one to get further. */
export function toClaimResult(
  destination: string,
  rows: readonly TextRow[],
  facts: ClaimFacts,
  { madeProgress }: { readonly madeProgress: boolean },
): ClaimAnswer {
  const found = rows.filter(isDelivery);
  const isProbe = facts.isProbe ?? false;
  const isFailing = facts.isFailing || undefined;
  if (found.length > 0) {
    const { lastUs, recoveredAtMs } = facts;
    const isLeftByOutage = lastUs != null && recoveredAtMs != null && lastUs <= recoveredAtMs * 1000;
    const claim: Claim = {
      token: String(facts.token),
      destination,
      isProbe,
      isFailing,
      atMs: facts.nowMs,
      deliveries: found
        .filter((row) => !isReaped(row))
        .map(toClaimedDelivery)
        .sort(byId),
      reaped: found.filter(isReaped).map(toReapedDelivery).sort(byId),
      lastUs: lastUs ?? undefined,
      ...(isLeftByOutage && { recoveredAtMs }),
    };
    return { kind: 'claimed', claim };
  }
  if (facts.isPaused) return { kind: 'paused-by-hand' };
  if (facts.admits === false) return { kind: 'breaker-open', resumeMs: Math.max(0, facts.resumeMs ?? 0) };
  if (facts.needsOrder || facts.blocked) return { kind: 'contended', madeProgress };
  if (facts.throttledMs != null && facts.lastUs != null) {
    return { kind: 'nothing', isProbe: false, isFailing, throttledMs: facts.throttledMs };
  }
  return { kind: 'nothing', isProbe, isFailing, nextDueMs: facts.nextDueMs ?? undefined };
}

/** Compares unsigned 64-bit ids as text: a shorter id is smaller. */
function byId(one: { readonly id: string }, other: { readonly id: string }): number {
  return one.id.length - other.id.length || (one.id < other.id ? -1 : 1);
}

/** Columns of the claim statement, in its order. */
export const CLAIM_COLUMNS = {
  id: 0,
  eventId: 1,
  status: 2,
  orderingKey: 3,
  attempts: 4,
  redrives: 5,
  ageMs: 6,
  loggedId: 7,
  type: 8,
  aggregatetype: 9,
  aggregateid: 10,
  payload: 11,
  headers: 12,
  version: 13,
  sequence: 14,
  createdMs: 15,
  payloadBytes: 16,
  expiries: 17,
  isIsolated: 18,
  failedAtMs: 19,
  redriveAgeMs: 20,
  receiver: 21,
  timeouts: 22,
  facts: 23,
} as const;

const NO_HEADERS = '{}';
/** Offsets the floating-point error before a time is truncated to milliseconds, as node-postgres does. */
const ROUNDING_MS = 0.0005;
const REAPED = String(DEAD);

export function isDelivery(row: TextRow): boolean {
  return row[CLAIM_COLUMNS.id] !== null;
}

function isReaped(row: TextRow): boolean {
  return row[CLAIM_COLUMNS.status] === REAPED;
}

function toReapedDelivery(row: TextRow): ReapedDelivery {
  return {
    id: text(row, 'id'),
    eventId: text(row, 'eventId'),
    attempts: Number(text(row, 'attempts')),
    orderingKey: row[CLAIM_COLUMNS.orderingKey] ?? undefined,
    type: row[CLAIM_COLUMNS.type] ?? undefined,
  };
}

/** An unreadable row is returned with a `problem`, so that it becomes a dead letter without failing its batch. */
function toClaimedDelivery(row: TextRow): ClaimedDelivery {
  const { envelope, problem, sensitivePaths } = readEnvelope(row);
  const timeouts = optionalNumber(row, 'timeouts') ?? 0;
  return {
    id: text(row, 'id'),
    attempts: Number(text(row, 'attempts')),
    redrives: Number(text(row, 'redrives')),
    orderingKey: row[CLAIM_COLUMNS.orderingKey] ?? undefined,
    ageMs: Math.round(Number(text(row, 'ageMs'))),
    payloadBytes: Number(text(row, 'payloadBytes')),
    expiries: Number(text(row, 'expiries')),
    isIsolated: row[CLAIM_COLUMNS.isIsolated] === 't',
    failedAtMs: optionalNumber(row, 'failedAtMs'),
    redriveAgeMs: optionalNumber(row, 'redriveAgeMs'),
    receiver: row[CLAIM_COLUMNS.receiver] || undefined,
    ...(timeouts > 0 && { timeouts }),
    ...(envelope === undefined && { eventId: text(row, 'eventId') }),
    ...(sensitivePaths && { sensitivePaths }),
    envelope,
    problem,
  };
}

function readEnvelope(row: TextRow): Pick<ClaimedDelivery, 'envelope' | 'problem' | 'sensitivePaths'> {
  if (row[CLAIM_COLUMNS.loggedId] === null) {
    return { envelope: undefined, problem: `event ${text(row, 'eventId')} is not in the event log any more` };
  }
  try {
    const stored = toEnvelope(row);
    const { headers, paths } = splitMarks(stored.headers);
    return { envelope: paths ? { ...stored, headers } : stored, problem: undefined, sensitivePaths: paths };
  } catch (error) {
    return { envelope: undefined, problem: `event ${text(row, 'eventId')} cannot be read: ${describeError(error)}` };
  }
}

function toEnvelope(row: TextRow): EventEnvelope {
  const payload = row[CLAIM_COLUMNS.payload];
  const headers = text(row, 'headers');
  const sequence = row[CLAIM_COLUMNS.sequence];
  const isOrdered = row[CLAIM_COLUMNS.orderingKey] != null;
  return {
    id: text(row, 'eventId'),
    type: row[CLAIM_COLUMNS.type] ?? '',
    aggregateType: text(row, 'aggregatetype'),
    aggregateId: text(row, 'aggregateid'),
    payload: payload == null ? null : parseStoredJson(payload),
    headers: headers === NO_HEADERS ? {} : (JSON.parse(headers) as EventHeaders),
    version: Number(text(row, 'version')),
    sequence: sequence == null ? undefined : BigInt(sequence),
    ...((isOrdered || sequence != null) && { isOrdered }),
    createdAt: new Date(Math.floor(Number(text(row, 'createdMs')) + ROUNDING_MS)),
  };
}

function optionalNumber(row: TextRow, column: keyof typeof CLAIM_COLUMNS): number | undefined {
  const value = row[CLAIM_COLUMNS[column]];
  return value == null ? undefined : Number(value);
}

/** @throws TypeError if the column is null. */
function text(row: TextRow, column: keyof typeof CLAIM_COLUMNS): string {
  const value = row[CLAIM_COLUMNS[column]];
  if (value == null) throw new TypeError(`${column} is null`);
  return value;
}

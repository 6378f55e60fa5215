import { DEAD } from '../../database/delivery-state.js';
import type { TextRow } from '../../database/sql-client.js';
import type { EventEnvelope, EventHeaders } from '../../event/envelope.js';
import { parseStoredJson } from '../../event/exact-json.js';
import { splitMarks } from '../../event/sensitive/stored-marks.js';
import { describeError } from '../../support/errors/describe-error.js';
import type { ClaimedDelivery, ReapedDelivery } from '../queue/delivery-store.js';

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
  facts: 22,
} as const;

const NO_HEADERS = '{}';
/** Seconds in double precision are off by less than this; a time is cut to milliseconds, as by node-postgres. */
const ROUNDING_MS = 0.0005;
const REAPED = String(DEAD);

export function isDelivery(row: TextRow): boolean {
  return row[CLAIM_COLUMNS.id] !== null;
}

export function isReaped(row: TextRow): boolean {
  return row[CLAIM_COLUMNS.status] === REAPED;
}

export function toReapedDelivery(row: TextRow): ReapedDelivery {
  return {
    id: text(row, 'id'),
    eventId: text(row, 'eventId'),
    attempts: Number(text(row, 'attempts')),
    orderingKey: row[CLAIM_COLUMNS.orderingKey] ?? undefined,
    type: row[CLAIM_COLUMNS.type] ?? undefined,
  };
}

/** A row that cannot be read is handed on with its problem, so that it is parked alone and its batch goes on. */
export function toClaimedDelivery(row: TextRow): ClaimedDelivery {
  const { envelope, problem, sensitivePaths } = readEnvelope(row);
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
  return {
    id: text(row, 'eventId'),
    type: row[CLAIM_COLUMNS.type] ?? '',
    aggregateType: text(row, 'aggregatetype'),
    aggregateId: text(row, 'aggregateid'),
    payload: payload == null ? null : parseStoredJson(payload),
    headers: headers === NO_HEADERS ? {} : (JSON.parse(headers) as EventHeaders),
    version: Number(text(row, 'version')),
    sequence: sequence == null ? undefined : BigInt(sequence),
    createdAt: new Date(Math.floor(Number(text(row, 'createdMs')) + ROUNDING_MS)),
  };
}

function optionalNumber(row: TextRow, column: keyof typeof CLAIM_COLUMNS): number | undefined {
  const value = row[CLAIM_COLUMNS[column]];
  return value == null ? undefined : Number(value);
}

/** @throws TypeError for null, which no such column of a readable row is. */
function text(row: TextRow, column: keyof typeof CLAIM_COLUMNS): string {
  const value = row[CLAIM_COLUMNS[column]];
  if (value == null) throw new TypeError(`${column} is null`);
  return value;
}

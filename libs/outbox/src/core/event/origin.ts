import { hash } from 'node:crypto';
import { datePathsOf, rememberDates } from './date-marks.js';

/**
 * Digests of the aggregates whose events led to an event, the earliest first. It is stored with the event, so that an
 * erasure finds it after retention has removed its causes.
 */
export type Origin = readonly string[];

/** The entry for aggregates that were not recorded. */
export const UNTRACED = '?';
const LONGEST_ORIGIN = 16;
const DIGEST_LENGTH = 32;

/** By the headers of a claimed event. The origin is no part of the envelope, so that no transport can send it. */
const origins = new WeakMap<object, Origin | undefined>();

export interface HandledEvent {
  readonly id: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly aggregateType?: unknown;
  readonly aggregateId?: unknown;
}

/** It is stored: keep the format. */
export function originDigest({ aggregateType, aggregateId }: Omit<HandledEvent, 'id'>): string {
  return hash('sha256', JSON.stringify([String(aggregateType), String(aggregateId)]), 'hex').slice(0, DIGEST_LENGTH);
}

/** The origin of the events that a handler emits for this event. */
export function originAfter(event: HandledEvent): Origin {
  const { headers = {}, aggregateType, aggregateId } = event;
  // Another service can use the same aggregate type and id for someone else.
  if (!origins.has(headers)) return [UNTRACED];
  const earlier = origins.get(headers) ?? (headers?.['causation-id'] === undefined ? [] : [UNTRACED]);
  const own = aggregateType == null || aggregateId == null ? UNTRACED : originDigest(event);
  const origin = [...new Set([...earlier, own])];
  return origin.length > LONGEST_ORIGIN ? [UNTRACED, ...origin.slice(1 - LONGEST_ORIGIN)] : origin;
}

/** Marks the headers as read from an outbox, with the origin that they recorded, if any. */
export function rememberOrigin(headers: object, origin: Origin | undefined): void {
  origins.set(headers, origin);
}

/** A copy that has the same origin and marked dates. */
export function copyHeaders<Headers extends object>(headers: Headers): Headers {
  const copy = { ...headers };
  if (origins.has(headers)) rememberOrigin(copy, origins.get(headers));
  rememberDates(copy, datePathsOf(headers));
  return copy;
}

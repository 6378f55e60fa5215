import { AsyncLocalStorage } from 'node:async_hooks';
import { createHash, randomInt } from 'node:crypto';
import { v7 } from 'uuid';
import { type HandledEvent, type Origin, originAfter, UNTRACED } from './origin.js';

/** String metadata of an event, such as the trace context, tenant or correlation id. */
export type EventHeaders = Readonly<Record<string, string>>;

/** An event with its metadata. The id is the same in every retry and redrive. */
export interface EventEnvelope {
  /** UUID version 7, lower case. */
  readonly id: string;
  /** Event type, for example `order.placed`; at most 255 characters. */
  readonly type: string;
  /** The aggregate type, for example `order`; at most 255 characters. */
  readonly aggregateType: string;
  /** The aggregate id, which forms the ordering key together with the aggregate type. At most 255 characters. */
  readonly aggregateId: string;
  readonly payload: unknown;
  readonly headers: EventHeaders;
  /** Version of the payload's shape, from 1. */
  readonly version: number;
  /** Position among the events of this aggregate that have `ordered: true`, from 1 without gaps; undefined for the others. */
  readonly sequence: bigint | undefined;
  /** True if the event must keep its place among those of its aggregate at this destination. */
  readonly isOrdered?: boolean;
  /** Database time at which the row was written. */
  readonly createdAt: Date;
}

/** The W3C Trace Context headers. Other propagated headers, such as baggage, are not meant for every receiver. */
export const TRACE_HEADERS: readonly string[] = ['traceparent', 'tracestate'];

/** An event as a consumer receives it. Optional fields depend on the producer. */
export interface ReceivedEvent {
  /** The stable event id, which the consumer uses to detect duplicates. */
  readonly id: string;
  /** The producer (CloudEvents `source`). */
  readonly source: string;
  readonly type: string;
  readonly payload: unknown;
  /** Set by a source whose payload differs between deliveries. A duplicate must match this instead of the payload. */
  readonly stableContent?: unknown;
  /** @internal What a stored record of this event may have been made from, instead of `stableContent`. */
  readonly formerStableContent?: unknown;
  readonly headers: EventHeaders;
  readonly version: number;
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
  /** Position among the events of its aggregate that have `ordered: true`, from 1 without gaps. */
  readonly sequence: bigint | undefined;
  /** Whether the event keeps its place among those of its aggregate. If absent, it does so if it has a `sequence`. */
  readonly isOrdered?: boolean;
  readonly createdAt: Date | undefined;
  /** Set only for a listener, if a replay, a redrive or a backfill has queued the event. */
  readonly isResent?: boolean;
}

/** An aggregate alone implies no order: unordered events and those of other producers have one too. */
export function keepsOrder({ isOrdered, sequence }: Partial<Pick<ReceivedEvent, 'isOrdered' | 'sequence'>>): boolean {
  return isOrdered ?? sequence !== undefined;
}

/** Why an event waits for a deployment of its handler. An HTTP sender recognizes this text. */
export function describeNewerVersion({ type, version }: Pick<ReceivedEvent, 'type' | 'version'>): string {
  return `version ${version} of "${type}" is newer than the handler's classes. Deploy a handler for it.`;
}

/** Why an event waits for a route that accepts its type. An HTTP sender recognizes this text. */
export function describeUnknownType({ type }: Pick<ReceivedEvent, 'type'>): string {
  return `the route does not accept events of type ${JSON.stringify(type)}. Deploy a handler for it.`;
}

/** A new event id: UUID version 7 (RFC 9562), so that ids of one process sort by the time they were made. */
export function newEventId(): string {
  return v7();
}

/** Makes the ids of one due time ascend. Its random start keeps the ids of different processes apart. */
let scheduledCounter = randomInt(2 ** 31);

/** An id for a scheduled event. It carries the due time, so that the event enters the log's partition of that day. */
export function newEventIdAt(dueAtMs: number): string {
  return v7({ msecs: Math.floor(dueAtMs), seq: scheduledCounter++ });
}

const CORRELATION_ID = 'correlation-id';
const CAUSATION_ID = 'causation-id';
/** A received correlation id is ignored unless it matches, so that an unstorable id cannot fail the handler's emits. */
const USABLE_ID = /^[^\p{Cc}\p{Cs}]{1,255}$/u;

/** What a handler is running for. Empty for a batch, which has no single cause. */
interface Cause {
  readonly event?: HandledEvent;
  readonly headers?: EventHeaders;
}

const causes = new AsyncLocalStorage<{ cause: Cause | undefined }>();

/** Runs the handler of a received event, which is the cause of every event that the handler emits. */
export function runCausedBy<T>(event: HandledEvent, handler: () => Promise<T>): Promise<T> {
  const received = event.headers?.[CORRELATION_ID];
  const correlationId = typeof received === 'string' && USABLE_ID.test(received) ? received : event.id;
  return runWithCause({ event, headers: { [CORRELATION_ID]: correlationId, [CAUSATION_ID]: event.id } }, handler);
}

/** Runs the handler of several events. What it emits is recorded as having an unknown origin. */
export function runCausedByBatch<T>(handler: () => Promise<T>): Promise<T> {
  return runWithCause({}, handler);
}

async function runWithCause<T>(cause: Cause | undefined, handler: () => Promise<T>): Promise<T> {
  const store = { cause };
  try {
    return await causes.run(store, handler);
  } finally {
    // Clear the cause, because timers and connections that the handler created keep its async context.
    store.cause = undefined;
  }
}

/** The correlation and causation ids for an event that is emitted now; undefined outside a handler. */
export function causationHeaders(): EventHeaders | undefined {
  return causes.getStore()?.cause?.headers;
}

/** The origin of an event that is emitted now; undefined outside a handler, or if its headers name another cause. */
export function currentOrigin(headersJson: string): Origin | undefined {
  const cause = causes.getStore()?.cause;
  if (cause === undefined) return undefined;
  const named: unknown = JSON.parse(headersJson)[CAUSATION_ID];
  if (named !== undefined && named !== cause.event?.id) return undefined;
  return cause.event === undefined ? [UNTRACED] : originAfter(cause.event);
}

/** Whether the library sets this header anew for each event, for its cause or its trace. */
export function isPerEventHeader(name: string): boolean {
  return [CORRELATION_ID, CAUSATION_ID, ...TRACE_HEADERS].includes(name);
}

const EMPTY_ID = /^(?:[\s\p{Cc}\p{Default_Ignorable_Code_Point}]*|null|undefined|NaN|None|""|\[object Object\])$/u;

/** True for invisible characters only, and for what a sender gets by converting a missing id to text. */
export function isPlaceholderId(id: string): boolean {
  return EMPTY_ID.test(id.trim());
}

/**
 * 64-bit key of an aggregate, as signed decimal text for PostgreSQL's bigint: the first eight bytes of
 * SHA-256 over `length of type:type:id`. It is computed here, not in SQL, because it is stored and must be the same on
 * every PostgreSQL version. Two aggregates that share a key only wait for each other; nothing is lost or reordered.
 */
export function orderingKey(aggregateType: string, aggregateId: string): string {
  return createHash('sha256')
    .update(`${aggregateType.length}:${aggregateType}:${aggregateId}`)
    .digest()
    .readBigInt64BE(0)
    .toString();
}

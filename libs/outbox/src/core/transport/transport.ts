import { isUriReference } from '../event/cloud-event.js';
import type { EventEnvelope } from '../event/envelope.js';
import { ConfigurationError } from '../support/errors.js';
import type { PublishOutcome } from './publish-outcome.js';

/** An event to publish to one destination. */
export interface OutgoingEvent {
  readonly envelope: EventEnvelope;
  /** Name of the destination, as in the configuration. */
  readonly destination: string;
  /** The attempt number, from 1; a redrive counts from 1 again. */
  readonly attempt: number;
  /** The number of the redrive or replay, or 0 for the original delivery. Include it in the broker's deduplication id. */
  readonly redrives: number;
}

/** The guarantees that a transport declares. The contract suite tests exactly what is declared here. */
export interface TransportCapabilities {
  /**
   * True: `publish` takes many events at once. False: the dispatcher calls it with one event at a time, concurrently up
   * to the destination's `concurrency`, and keeps the order per aggregate itself.
   */
  readonly batch: boolean;
  /**
   * Only with `batch`: within one call, events of one aggregate are published in the order given, and after one that
   * was not delivered none of its aggregate is published (their outcome is `held`). Without it the dispatcher never
   * puts two ordered events of one aggregate into the same call.
   */
  readonly keepsOrderPerKey: boolean;
  /** The destination drops duplicates by id within its deduplication window. */
  readonly deduplicates: boolean;
}

/** One of the receivers of a destination. Each has its own circuit breaker and its own share of the concurrent calls. */
export interface Endpoint {
  /** Identifies it, and is stored and shown to operators; at most 200 characters. It must contain no secret. */
  readonly label: string;
  /** Endpoints of one host fail together when it cannot be reached. */
  readonly host: string;
  /** The most concurrent calls to that host. */
  readonly maxCallsToHost: number;
}

/** The application that a destination belongs to. */
export interface TransportHost {
  /** Name of the destination, as in the configuration. */
  readonly destination: string;
  /** Event types that are routed to it. */
  readonly types: readonly string[];
  /** Everything that the application provides under a token. */
  findAll<T>(token: symbol): readonly T[];
  /** Makes shutdown wait, within `shutdownGraceMs`, for work that continues after `publish` has returned. */
  waitAtShutdown?(work: Promise<unknown>): void;
}

/**
 * Publishes events to one destination. Contract:
 *
 * - The outcomes have the length and the order of `batch`.
 * - `delivered` only when the destination acknowledged that event.
 * - `signal` aborts on timeout (its reason is a `TimeoutError`), lease loss or shutdown. Stop, close what was opened
 *   for the call, and return. The outcome still counts until six times `publishTimeoutMs`, or for 100 ms at shutdown.
 *   A listener can get longer; see that option.
 * - A rejection counts as `retry` for every event of the call and is reported as unclassified. In a call with one event,
 *   NonRetryableError, RetryLaterError and DestinationUnavailableError choose the outcome.
 * - Calls overlap; a transport that cannot run them concurrently must queue them.
 */
export interface Transport {
  /** The guarantees that the transport declares. */
  readonly capabilities: TransportCapabilities;
  /** Publishes the events and returns one outcome for each, in the same order. */
  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]>;
  /** Called once at startup, before the first publish. If it throws, startup fails. */
  attach?(host: TransportHost): void;
  /**
   * Waits for capacity before each publish of a transport without `batch`, outside `publishTimeoutMs`; optional. Resolves to
   * a function that frees the slot, or to undefined as soon as `signal` aborts. Must not reject.
   */
  acquireSlot?(destination: string, signal: AbortSignal): Promise<(() => void) | undefined>;
  /**
   * Returns the endpoint of an event, before each publish of a transport without `batch`; optional. The publish may not
   * follow. If it resolves to undefined or rejects, the event is published without one. After `publishTimeoutMs` it is
   * deferred.
   */
  readonly locate?: ((event: OutgoingEvent) => Promise<Endpoint | undefined>) | undefined;
  /** @internal Replaces the destination's limits when its dispatcher is created, for a transport whose options come late. */
  fitLimits?(): { readonly publishTimeoutMs: number; readonly leaseMs: number };
  /** Called before the first publish, and again if it fails. */
  connect?(): Promise<void>;
  /** Called once when the dispatcher has stopped. */
  close?(): Promise<void>;
}

const DEFAULT_SOURCE = '/nestjs-transactional-outbox';

/**
 * Checking the source at startup spares a dead letter per event later.
 *
 * @throws ConfigurationError
 */
export function requireSource(transport: string, source: string = DEFAULT_SOURCE): string {
  if (isUriReference(source)) return source;
  throw new ConfigurationError(`${transport}: "source" must be a URI reference, for example "/orders".`);
}

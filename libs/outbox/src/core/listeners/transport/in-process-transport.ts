import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../../event/envelope.js';
import { type BatchOutcome, EVENT_HANDLERS, type EventHandlers, LISTENER_HANDLERS } from '../../event/handlers.js';
import { STALE_EVENT, StaleEventError } from '../../event/out-of-order.js';
import {
  ConfigurationError,
  DestinationUnavailableError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  RetryLaterError,
} from '../../support/errors.js';
import { describeErrorInDetail } from '../../support/log-text.js';
import { checkOptions, type OptionNames } from '../../support/options.js';
import { delivered, held, lateRetry, type PublishOutcome, withCause } from '../../transport/publish-outcome.js';
import {
  type OutgoingEvent,
  requireSource,
  type Transport,
  type TransportCapabilities,
  type TransportHost,
} from '../../transport/transport.js';

/** Settings of InProcessTransport. */
export interface InProcessTransportOptions {
  /** CloudEvents `source` of the events; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<InProcessTransportOptions> = { source: true };

/**
 * Delivers to the `@OnOutboxEvent` handlers of the same application: the destination's name is that of the consumer.
 * Each consumer is a separate destination with its own attempts, dead letters and order. `delivered` means that the
 * handler has returned, and that its transaction, if it has one, is committed with the record of the event.
 */
export class InProcessTransport implements Transport {
  // The path from `publish` to a listener's commit:
  //
  // 1. listeners/in-process-handlers.ts finds the listener for the destination and event type.
  // 2. listeners/listener.ts creates a message, and inbox/nest/handler-caller.ts runs the guards and interceptors.
  // 3. inbox/inbound-message.ts admits the message, and passes it to inbox/apply-event.ts.
  // 4. inbox/inbox.service.ts opens a transaction, and records the event with inbox/store/postgres-inbox-store.ts.
  // 5. Unless it is a duplicate, apply-event.ts builds the event instance and calls the method.
  // 6. transaction/owned-transaction.ts commits the record together with the listener's writes.

  readonly capabilities: TransportCapabilities = { batch: false, keepsOrderPerKey: false, deduplicates: true };
  readonly #source: string;
  /** By destination: automatic listeners share one transport. */
  readonly #handlers = new Map<string, EventHandlers | undefined>();
  #waitAtShutdown: TransportHost['waitAtShutdown'];

  /** @throws ConfigurationError when `source` is not a URI reference. */
  constructor(options: InProcessTransportOptions = {}) {
    checkOptions('InProcessTransport', options, OPTION_NAMES);
    this.#source = requireSource('InProcessTransport', options.source);
  }

  /** @throws ConfigurationError when there is no InboxModule, or the consumer has no callable handler for a routed type. */
  attach({ destination, types, findAll, waitAtShutdown }: TransportHost): void {
    const hasConsumer = (inbox: EventHandlers): boolean => inbox.typesOf(destination) !== undefined;
    const inboxes = [...findAll<EventHandlers>(EVENT_HANDLERS)];
    // Ask only if needed: a host that an application wrote may throw for a token that no module provides.
    if (!inboxes.some(hasConsumer)) inboxes.push(...findAll<EventHandlers>(LISTENER_HANDLERS).filter(Boolean));
    if (inboxes.length === 0) {
      throw new ConfigurationError(
        `destination "${destination}" is delivered in this process, which needs the inbox to apply each event once. Import InboxModule.forRoot({ … }) in the root module, and add ...inboxMigrations() to the migrations of the DataSource.`,
      );
    }
    const handlers = inboxes.find(hasConsumer);
    const taken = handlers?.typesOf(destination);
    const missing = types.filter((type) => !(taken?.has(type) ?? false));
    if (missing.length > 0) {
      throw new ConfigurationError(
        `destination "${destination}" is delivered in this process, but no handler accepts ${missing.map((type) => `"${type}"`).join(', ')}. Put @OnOutboxEvent('${destination}', …) on one, or change the routes.`,
      );
    }
    if (handlers === undefined) {
      new Logger('Outbox').warn(
        `The in-process destination "${destination}" has neither a listener nor a route, so its settings have no effect. Give it the name in the listener's @OnOutboxEvent(), or remove it from "destinations".`,
      );
    }
    handlers?.requireCallable(destination);
    this.#handlers.set(destination, handlers);
    this.#waitAtShutdown = waitAtShutdown;
  }

  /** Waits until fewer listeners are running than `listenerConcurrency` of InboxModule allows. */
  acquireSlot(destination: string, signal: AbortSignal): Promise<(() => void) | undefined> {
    return (
      this.#handlers.get(destination)?.slots(destination)?.acquire(destination, signal) ?? Promise.resolve(undefined)
    );
  }

  async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    if (signal.aborted) return batch.map(() => held);
    const destination = batch[0]?.destination ?? '';
    const handlers = this.#handlers.get(destination);
    if (!handlers?.takesBatches(destination)) {
      return Promise.all(batch.map((event) => this.#handle(event, signal)));
    }
    const deliveries = batch.map((outgoing) => ({ event: this.#received(outgoing), attempt: outgoing.attempt }));
    return (await handlers.handleBatch(destination, deliveries, signal)).map(toPublishOutcome);
  }

  #received({ envelope, redrives }: OutgoingEvent): ReceivedEvent {
    return { ...envelope, source: this.#source, ...(redrives > 0 && { isResent: true }) };
  }

  /** Awaits the listener even after the signal aborts, because its late result still counts. Never rejects. */
  async #handle(outgoing: OutgoingEvent, signal: AbortSignal): Promise<PublishOutcome> {
    const { destination, attempt } = outgoing;
    try {
      const handlers = this.#handlers.get(destination);
      if (handlers === undefined) throw new ConfigurationError('the application has not started yet.');
      const handled = handlers.handle(destination, this.#received(outgoing), { number: attempt, signal });
      signal.addEventListener('abort', () => this.#waitAtShutdown?.(handled));
      return toPublishOutcome(await handled);
    } catch (error) {
      const outcome = toPublishOutcome({ error });
      if (!signal.aborted || outcome.kind === 'dead') return outcome;
      return withCause(
        lateRetry(outcome, `the listener did not finish in time: ${describeErrorInDetail(error)}`),
        error,
      );
    }
  }
}

function toPublishOutcome(outcome: BatchOutcome): PublishOutcome {
  if (outcome === 'processed') return delivered;
  if (outcome === 'duplicate') return { kind: 'delivered', duplicate: true };
  return outcome === 'held' ? held : withCause(outcomeOfError(outcome.error), outcome.error);
}

function outcomeOfError(error: unknown): PublishOutcome {
  const text = describeErrorInDetail(error);
  if (error instanceof StaleEventError) return { kind: 'dead', error: text, code: STALE_EVENT };
  // NonRetryableError extends InboxRefusedError.
  if (error instanceof InboxRefusedError || error instanceof InboxConflictError) return { kind: 'dead', error: text };
  if (error instanceof DestinationUnavailableError) return { kind: 'unreachable', error: text };
  if (error instanceof RetryLaterError) return { kind: 'defer', reason: text, delayMs: error.delayMs };
  if (error instanceof InboxUnavailableError) {
    return { kind: 'defer', reason: text, delayMs: error.retryAfterSeconds * 1000 };
  }
  return { kind: 'retry', error: text };
}

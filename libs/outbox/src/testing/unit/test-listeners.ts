import { type EmitOptions, perEventOptionsOf } from '../../core/emit/prepare-event.js';
import { definitionOf } from '../../core/event/definition.js';
import { newEventId, type ReceivedEvent } from '../../core/event/envelope.js';
import type { EventQueue, QueuedEvent } from '../../core/event/handlers.js';
import { fromStoredEvent } from '../../core/inbox/routes/background-event.js';
import type { InProcessHandlers } from '../../core/listeners/in-process-handlers.js';
import type { Listener } from '../../core/listeners/listener.js';
import { runDetached } from '../../core/support/background.js';
import { ConfigurationError, InboxConflictError, InboxRefusedError } from '../../core/support/errors.js';
import type { EmittedEvent } from '../test-store.js';
import type { MemoryTransactions } from './memory-transactions.js';
import { RecordingOutbox, type RecordingOutboxOptions } from './recording-outbox.js';

interface Delivery {
  readonly consumer: string;
  readonly event: ReceivedEvent;
  /** The number of the next attempt. */
  readonly attempt: number;
}

/** Keeps the events of background routes until a test delivers them. */
export class MemoryEventQueue implements EventQueue {
  /** Oldest first. */
  private waiting: Delivery[] = [];
  private readonly digests = new Set<string>();

  constructor(private readonly transactions: MemoryTransactions) {}

  delivers(): boolean {
    return true;
  }

  async add({ destination, type, aggregateType, aggregateId, payload, dedupe }: QueuedEvent): Promise<boolean> {
    const digest = dedupe.digest.toString('hex');
    if (this.digests.has(digest)) return false;
    this.digests.add(digest);
    const stored = { id: newEventId(), source: '/nestjs-transactional-outbox', type, aggregateType, aggregateId };
    const event = {
      ...stored,
      payload: JSON.parse(payload),
      headers: {},
      version: 1,
      sequence: undefined,
      createdAt: undefined,
    };
    this.waiting.push({ consumer: destination, event, attempt: 1 });
    return true;
  }

  async erase({
    aggregateType,
    aggregateId,
    dryRun,
  }: Parameters<EventQueue['erase']>[0]): ReturnType<EventQueue['erase']> {
    const erased = this.waiting.filter(({ event }) => {
      const received = fromStoredEvent(event);
      return received.aggregateType === aggregateType && received.aggregateId === aggregateId;
    });
    this.transactions.onCommit(() => {
      if (!dryRun) this.waiting = this.waiting.filter((delivery) => !erased.includes(delivery));
    });
    return { events: erased.length };
  }

  /** Delivers the waiting events in turn, and returns their number. An event that fails stays first, unless no retry can help. */
  async drain(deliver: (delivery: Delivery) => Promise<unknown>): Promise<number> {
    let count = 0;
    for (let next = this.waiting.shift(); next !== undefined; next = this.waiting.shift()) {
      try {
        await deliver(next);
      } catch (error) {
        const isDead = error instanceof InboxRefusedError || error instanceof InboxConflictError;
        if (!isDead) this.waiting.unshift({ ...next, attempt: next.attempt + 1 });
        throw error;
      }
      count += 1;
    }
    return count;
  }
}

type Outcome = 'processed' | 'duplicate';

/** Delivers events to the `@OnOutboxEvent` methods of a module that imports OutboxTestingModule. */
export class TestListeners {
  /** @internal */
  constructor(
    private readonly inboxes: readonly InProcessHandlers[],
    private readonly options: RecordingOutboxOptions,
    private readonly queue: MemoryEventQueue,
    private readonly hasListener: RecordingOutbox['hasListener'],
  ) {}

  /**
   * Serializes an event and calls each of its listeners in turn, with guards, interceptors, pipes and deduplication.
   *
   * @param event an instance of an event class, or an entry of `RecordingOutbox.events`.
   * @param options `id` is the event id, by default the recorded or a new one.
   * @returns the outcome for each consumer.
   * @throws the first error of a listener; ConfigurationError if the event has no listener.
   */
  async deliver(
    event: object,
    options: EmitOptions & { readonly id?: string } = {},
  ): Promise<Record<string, 'processed' | 'duplicate'>> {
    const outcomes: Record<string, Outcome> = {};
    const delivered = await this.deliverReceived(await this.receive(event, options));
    for (const [consumer, [outcome]] of Object.entries(delivered)) if (outcome) outcomes[consumer] = outcome;
    return outcomes;
  }

  /**
   * Like `deliver`, for several events. A batch listener gets them together, as from the dispatcher.
   *
   * @returns for each consumer, the outcomes of its events.
   * @throws the first error of a listener; ConfigurationError if an event has no listener.
   */
  async deliverAll(
    events: readonly object[],
    options: EmitOptions = {},
  ): Promise<Record<string, ('processed' | 'duplicate')[]>> {
    const received: ReceivedEvent[] = [];
    const each = perEventOptionsOf(events, options);
    for (const [index, event] of events.entries()) {
      received.push(...(await this.receive(event, { ...options, each: each?.slice(index, index + 1) })));
    }
    return this.deliverReceived(received);
  }

  /**
   * Runs the methods of background routes for the requests that were stored so far, in their order.
   *
   * @returns how many there were.
   * @throws the first error of a method. Its event stays stored for the next call, unless it is invalid or the error is a
   *   NonRetryableError.
   */
  runBackground(): Promise<number> {
    return this.queue.drain(async ({ consumer, event, attempt }) => {
      const inbox = this.inboxes.find(({ consumers }) => consumers.includes(consumer));
      await runDetached(() =>
        inbox?.handle(consumer, event, { number: attempt, signal: new AbortController().signal }),
      );
    });
  }

  private async receive(
    event: object,
    { id, ...options }: EmitOptions & { readonly id?: string },
  ): Promise<ReceivedEvent[]> {
    const sender = new RecordingOutbox(this.options);
    sender.hasListener = this.hasListener;
    const recorded = isRecorded(event) ? [event] : await sender.emit([event], options).then(() => sender.events);
    return recorded.map(({ destinations: _destinations, deliverAt: _deliverAt, ...envelope }) => ({
      ...envelope,
      id: id ?? envelope.id,
      source: '/nestjs-transactional-outbox',
      ...(!isRecorded(event) && { isOrdered: definitionOf(event).ordered !== false }),
    }));
  }

  private async deliverReceived(events: readonly ReceivedEvent[]): Promise<Record<string, Outcome[]>> {
    const byConsumer = new Map<string, { readonly inbox: InProcessHandlers; readonly own: ReceivedEvent[] }>();
    for (const event of events) {
      for (const { inbox, consumer } of this.listenersOf(event.type)) {
        const dispatched = asDispatchedTo(inbox.listenersOf(consumer), event);
        byConsumer.set(consumer, { inbox, own: [...(byConsumer.get(consumer)?.own ?? []), dispatched] });
      }
    }
    const outcomes: Record<string, Outcome[]> = {};
    for (const [consumer, { inbox, own }] of byConsumer) {
      outcomes[consumer] = await (inbox.takesBatches(consumer) ? asBatch : oneByOne)(inbox, consumer, own);
    }
    return outcomes;
  }

  private listenersOf(type: string): { inbox: InProcessHandlers; consumer: string }[] {
    const found = this.inboxes.flatMap((inbox) =>
      inbox.consumers.filter((consumer) => inbox.typesOf(consumer)?.has(type)).map((consumer) => ({ inbox, consumer })),
    );
    if (found.length > 0) return found;
    throw new ConfigurationError(
      `No @OnOutboxEvent method handles "${type}". Add the listener to the providers of the testing module.`,
    );
  }
}

/** Sets `isOrdered` as a claim does. A recorded event has no class, so that of the listener stands in. */
function asDispatchedTo(
  listeners: readonly Listener[],
  { isOrdered: byClass, ...event }: ReceivedEvent,
): ReceivedEvent {
  const isNumbered = event.sequence !== undefined;
  const known = listeners.flatMap(({ handler }) => handler.knownClasses ?? []).find(({ type }) => type === event.type);
  const isOrdered =
    (byClass ?? (isNumbered || known?.ordered !== false)) &&
    listeners.every(({ form }) => form.settings.ordered !== false);
  return isOrdered || isNumbered ? { ...event, isOrdered } : event;
}

async function oneByOne(
  inbox: InProcessHandlers,
  consumer: string,
  events: readonly ReceivedEvent[],
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const event of events) outcomes.push(await runDetached(() => inbox.handle(consumer, event)));
  return outcomes;
}

async function asBatch(
  inbox: InProcessHandlers,
  consumer: string,
  events: readonly ReceivedEvent[],
): Promise<Outcome[]> {
  const deliveries = events.map((event) => ({ event, attempt: 1 }));
  const outcomes = await runDetached(() => inbox.handleBatch(consumer, deliveries, new AbortController().signal));
  const failure = outcomes.find((outcome) => typeof outcome === 'object');
  if (failure !== undefined) throw failure.error;
  return outcomes as Outcome[]; // without a failure or a timeout, nothing is held
}

function isRecorded(event: object): event is EmittedEvent {
  return event.constructor === Object && 'payload' in event && 'destinations' in event;
}

import type { EmitOptions } from '../../core/emit/emit-options.js';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { InProcessHandlers } from '../../core/listeners/in-process-handlers.js';
import { runDetached } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import type { EmittedEvent } from '../test-store.js';
import type { MemoryEventQueue } from './memory-event-queue.js';
import { RecordingOutbox, type RecordingOutboxOptions } from './recording-outbox.js';

type Outcome = 'processed' | 'duplicate';

/** Delivers events to the `@OnOutboxEvent` methods of a module that imports OutboxTestingModule. */
export class TestListeners {
  /** @internal */
  constructor(
    private readonly inboxes: readonly InProcessHandlers[],
    private readonly options: RecordingOutboxOptions,
    private readonly queue: MemoryEventQueue,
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
    for (const event of events) received.push(...(await this.receive(event, options)));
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
    const recorded = isRecorded(event) ? [event] : await sender.emit([event], options).then(() => sender.events);
    return recorded.map(({ destinations: _destinations, deliverAt: _deliverAt, ...envelope }) => ({
      ...envelope,
      id: id ?? envelope.id,
      source: '/nestjs-transactional-outbox',
    }));
  }

  private async deliverReceived(events: readonly ReceivedEvent[]): Promise<Record<string, Outcome[]>> {
    const byConsumer = new Map<string, { readonly inbox: InProcessHandlers; readonly own: ReceivedEvent[] }>();
    for (const event of events) {
      for (const { inbox, consumer } of this.listenersOf(event.type)) {
        byConsumer.set(consumer, { inbox, own: [...(byConsumer.get(consumer)?.own ?? []), event] });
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

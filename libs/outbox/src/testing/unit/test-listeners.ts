import type { EmitOptions } from '../../emit/index.js';
import { ConfigurationError } from '../../errors/index.js';
import type { InProcessHandlers } from '../../inbox/index.js';
import { runDetached } from '../../runtime/index.js';
import type { EmittedEvent } from '../../store/testing/index.js';
import { RecordingOutbox, type RecordingOutboxOptions } from './recording-outbox.js';

/** Delivers events to the `@OnOutboxEvent` methods of a module that imports OutboxTestingModule. */
export class TestListeners {
  /** @internal */
  constructor(
    private readonly inboxes: readonly InProcessHandlers[],
    private readonly options: RecordingOutboxOptions,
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
    const sender = new RecordingOutbox(this.options);
    const recorded = isRecorded(event) ? [event] : await sender.emit([event], options).then(() => sender.events);
    const outcomes: Record<string, 'processed' | 'duplicate'> = {};
    for (const { destinations: _destinations, deliverAt: _deliverAt, ...envelope } of recorded) {
      const received = { ...envelope, id: options.id ?? envelope.id, source: '/nestjs-transactional-outbox' };
      for (const { inbox, consumer } of this.listenersOf(envelope.type))
        outcomes[consumer] = await runDetached(() => inbox.handle(consumer, received));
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

function isRecorded(event: object): event is EmittedEvent {
  return event.constructor === Object && 'payload' in event && 'destinations' in event;
}

import { context } from '@opentelemetry/api';
import { orderedFor } from '../config/order.js';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { newEventId, orderingKey } from '../event/envelope.js';
import type { EventQueue, QueuedEvent } from '../event/handlers.js';
import { withMarks } from '../event/sensitive.js';
import type { CheckedErasure } from '../manual-changes/erasure.js';
import { traceHeadersOf } from '../telemetry/instrumentation.js';
import type { OutboxService } from './outbox.service.js';

/** Stores received events like emitted ones. They have no class and no route, and their size was checked on arrival. */
export class OutboxQueue implements EventQueue {
  constructor(
    private readonly outbox: OutboxService,
    private readonly options: ResolvedOptions,
    readonly dataSource: unknown,
  ) {}

  delivers(destination: string): boolean {
    return this.options.destinations.get(destination)?.transport.attach !== undefined;
  }

  async add({ destination, ordered, dedupe, sensitivePaths = [], ...event }: QueuedEvent): Promise<boolean> {
    const id = newEventId();
    const [storedId] = await this.outbox.storePrepared(
      {
        ...event,
        id,
        payloadBytes: Buffer.byteLength(event.payload),
        headers: withMarks(JSON.stringify(traceHeadersOf(context.active()) ?? {}), sensitivePaths),
        version: 1,
        orderingKey: ordered ? orderingKey(event.aggregateType, event.aggregateId) : undefined,
        orderedFor: orderedFor({ ordered }, [destination], this.options.destinations),
        destinations: [destination],
        isPrivate: true,
      },
      { dedupe },
    );
    return storedId === id;
  }

  erase(request: CheckedErasure): ReturnType<EventQueue['erase']> {
    return this.outbox.eraseEvents(request, 'received');
  }
}

import type { EventHeaders, ReceivedEvent } from './envelope.js';

/** Restores the application's context from an event. It must call `next`, which runs the handler. */
export type AroundHandler = (
  event: Pick<ReceivedEvent, 'id' | 'type' | 'payload'> &
    Partial<Pick<ReceivedEvent, 'headers' | 'createdAt' | 'stableContent'>> &
    Partial<Record<'source' | 'aggregateType' | 'aggregateId' | 'sequence', unknown>> & {
      readonly headers: EventHeaders;
    },
  next: () => Promise<unknown>,
) => unknown;

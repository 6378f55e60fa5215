import type { EventHeaders, ReceivedEvent } from './envelope.js';

/** What the inbox knows of any event, including one from a foreign sender. */
type HandledEvent = Pick<ReceivedEvent, 'id' | 'type' | 'payload'> &
  Partial<Pick<ReceivedEvent, 'headers' | 'createdAt' | 'stableContent'>> &
  Partial<Record<'source' | 'aggregateType' | 'aggregateId' | 'sequence', unknown>>;

/** Restores the application's context from an event. It must call `next`, which runs the handler. */
export type AroundHandler = (
  event: HandledEvent & { readonly headers: EventHeaders },
  next: () => Promise<unknown>,
) => unknown;

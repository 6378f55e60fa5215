import { orderingKey } from '../../core/event/ordering-key.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';

/** The aggregate's key; undefined for unordered events: they neither hold others nor are held. */
export function orderedKey({ envelope }: OutgoingEvent): string | undefined {
  return envelope.sequence === undefined ? undefined : orderingKey(envelope.aggregateType, envelope.aggregateId);
}

import type { EventQueue } from '../../core/event/event-queue.js';
import type { EraseFromInbox } from '../../core/manual-changes/event-erasure.js';
import { peekMessage } from '../../formats/sources/read-message.js';
import type { MessageErasure } from './message-erasure.js';

/** Erases an aggregate from the tables of an inbox, and from the outboxes in which its background routes store events. */
export function inboxErasure(
  messages: MessageErasure,
  queues: () => readonly Pick<EventQueue, 'erase'>[],
): EraseFromInbox {
  return async (manager, request) => {
    let [stored, unattributed] = [0, 0];
    for (const queue of queues()) {
      const received = await queue.erase(request);
      stored += received.events;
      unattributed += received.unattributed ?? 0;
    }
    const erased = await messages.erase(manager, request, peekMessage);
    return { ...erased, stored, unattributed: unattributed + erased.unattributed };
  };
}

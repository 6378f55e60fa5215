import type { EntityManager } from 'typeorm';
import type { EventQueue } from '../../core/event/event-queue.js';
import type { CheckedErasure } from '../../core/manual-changes/erasure-request.js';
import { peekMessage } from '../../formats/sources/read-message.js';
import type { ErasedMessages, MessageErasure } from './message-erasure.js';

/** What an erasure removed from an inbox. */
export interface InboxErasureResult extends ErasedMessages {
  /** Events that background routes had stored in an outbox. */
  readonly stored: number;
}

export type EraseFromInbox = (manager: EntityManager, request: CheckedErasure) => Promise<InboxErasureResult>;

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

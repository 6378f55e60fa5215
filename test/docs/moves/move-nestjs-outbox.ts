import { createEvent, type OutboxService } from 'nestjs-transactional-outbox';
import { OrderCancelled, OrderPaid, OrderPlaced } from './events.js';

const EVENT_CLASSES: Readonly<Record<string, new () => object>> = {
  'order.placed': OrderPlaced,
  'order.paid': OrderPaid,
  'order.cancelled': OrderCancelled,
};

interface OldMessage {
  readonly id: string;
  readonly topic: string;
  readonly payload: object;
  readonly headers: Readonly<Record<string, string>>;
  readonly is_leased: boolean;
}

/**
 * Moves the oldest messages, at most `limit`, in one transaction. Returns how many; call it until that is 0. Delayed
 * messages, whose first attempt is yet to come, stay where they are.
 */
export function moveMessages(outbox: OutboxService, limit = 500): Promise<number> {
  return outbox.transaction(async (manager) => {
    // Waits for transactions that are adding a message, and blocks new writes.
    await manager.query('lock table nest_outbox.messages in share row exclusive mode');
    const messages: OldMessage[] = await manager.query(
      `select id, topic, payload, headers, coalesce(lease_until, 0) > $1 as is_leased
       from nest_outbox.messages where available_at <= $1 or attempts > 0 order by seq limit $2`,
      [Date.now(), limit],
    );
    const leased = messages.find(({ is_leased }) => is_leased);
    if (leased)
      throw new Error(`A relay is publishing message ${leased.id}. Stop all relays and wait for their leases.`);
    for (const message of messages) {
      await outbox.emit(manager, eventOf(message), { headers: { ...message.headers, 'moved-from': message.id } });
    }
    await manager.query('delete from nest_outbox.messages where id = any ($1)', [messages.map(({ id }) => id)]);
    return messages.length;
  });
}

function eventOf({ id, topic, payload }: OldMessage): object {
  const Event = EVENT_CLASSES[topic];
  if (Event === undefined) throw new Error(`Message ${id} has the topic ${topic}, which has no event class.`);
  return createEvent(Event, payload);
}

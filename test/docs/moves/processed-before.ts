import type { ReceivedEvent } from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';

/** Whether the consumer has already processed this event, as a message of the old outbox. */
export async function processedBefore(
  manager: EntityManager,
  consumer: string,
  event: ReceivedEvent,
): Promise<boolean> {
  const rows: unknown[] = await manager.query(
    'select 1 from nest_outbox.inbox where consumer = $1 and message_id = $2',
    [consumer, event.headers['moved-from'] ?? ''],
  );
  return rows.length > 0;
}

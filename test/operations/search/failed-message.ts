import type { TestDatabase } from '../../support/database.js';

interface FailedMessage {
  readonly consumer: string;
  readonly id: string;
  readonly isParked: boolean;
  readonly table?: string;
}

/** Writes the row that an inbox has after three failed attempts at a broker message. */
export async function failAtConsumer(database: TestDatabase, message: FailedMessage): Promise<void> {
  const { consumer, id, isParked, table = 'processed_events_failed' } = message;
  await database.query(
    `insert into ${table} (consumer_name, message_id, event_type, attempts, last_error, parked_at, source, content_type, headers, body)
     values ($1, $2, 'order.step', 3, 'unknown SKU X-1', case when $3 then now() end, 'queue orders', 'application/json', '{}', '{}')`,
    [consumer, id, isParked],
  );
}

import type { TestDatabase } from '../../support/database.js';

export interface FailingReceiver {
  readonly name: string;
  readonly kind?: 'endpoint' | 'host';
  /** Above 0, the circuit breaker is open. */
  readonly failures?: number;
  readonly failedCount?: number;
  /** Null for a receiver that has recovered. */
  readonly failingFor?: string | null;
  /** The state of its one delivery. */
  readonly delivery?: 'postponed' | 'retrying' | 'dead';
}

/** Writes what a dispatcher stores about an endpoint or host of the destination `shipping`. */
export async function addFailingReceiver(database: TestDatabase, receiver: FailingReceiver): Promise<void> {
  const { name, kind = 'endpoint', failures = 0, failedCount = 1, failingFor = '10 minutes', delivery } = receiver;
  await database.query(
    `with receiver as (
      insert into outbox_destination_receiver
        (destination, receiver, kind, name, failures, failed_count, failing_since, resume_at, last_error)
      values ('shipping', md5($1), $2, $1, $3, $4, now() - $5::interval, now() + interval '1 hour', 'HTTP 404')
    )
    insert into outbox_delivery (event_id, destination, payload_bytes, receiver, is_postponed, status, available_at)
    select gen_random_uuid(), 'shipping', 2, md5($1), $6 = 'postponed', ($6 = 'dead')::int, now() + interval '45 minutes'
    where $6::text is not null`,
    [name, kind, failures, failedCount, failingFor, delivery],
  );
}

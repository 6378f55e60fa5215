import { createEvent, type OutboxService } from 'nestjs-transactional-outbox';
import { OrderCancelled, OrderPaid, OrderPlaced } from './events.js';

const EVENT_CLASSES: Readonly<Record<string, new () => object>> = { OrderPlaced, OrderPaid, OrderCancelled };

interface OldRow {
  readonly id: string;
  readonly type: string;
  readonly payload: object;
}

/** Moves the oldest unsent rows, at most `limit`, in one transaction. Returns how many; call it until that is 0. */
export function moveUnsent(outbox: OutboxService, limit = 500): Promise<number> {
  return outbox.transaction(async (manager) => {
    // Waits for transactions that are writing a row, and blocks new writes: a late commit cannot be overtaken.
    await manager.query('lock table outbox in share row exclusive mode');
    const rows: OldRow[] = await manager.query(
      'select id, type, payload from outbox where sent_at is null order by id limit $1',
      [limit],
    );
    for (const row of rows) await outbox.emit(manager, eventOf(row), { headers: { 'moved-from': String(row.id) } });
    await manager.query('update outbox set sent_at = now() where id = any ($1)', [rows.map(({ id }) => id)]);
    return rows.length;
  });
}

function eventOf({ id, type, payload }: OldRow): object {
  const Event = EVENT_CLASSES[type];
  if (Event === undefined)
    throw new Error(`Row ${id} of the old outbox has the type ${type}, which has no event class.`);
  return createEvent(Event, payload);
}

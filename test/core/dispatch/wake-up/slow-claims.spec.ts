import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createMigratedDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { noted, OrderNoted, startOutboxApp } from '../../../support/outbox-app.js';

it('a dispatcher whose claims are slow makes its follow-up poll after 25 ms', async () => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query(`
    create function delay() returns trigger language plpgsql as 'begin perform pg_sleep(0.01); return null; end';
    create trigger delay_claims before update on outbox_delivery execute function delay()`);
  const transport = new MemoryTransport();
  const app = await startOutboxApp({
    database,
    outbox: {
      destinations: { memory: { transport } },
      routes: [{ events: [OrderNoted], to: ['memory'] }],
      dispatcher: { schedule: 'loop' },
    },
  });
  onTestFinished(() => app.close());
  const emit = () => app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
  await emit();
  await transport.waitForCount(1, 10_000);

  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  await emit();
  await transport.waitForCount(2, 10_000);

  await eventually(() => expect(timers).toHaveBeenCalledWith(expect.any(Function), 25));
});

import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { vi } from 'vitest';
import type { TestDatabase } from '../../support/database.js';
import { OrderNoted, OrderStep, startOutboxApp, step } from '../../support/outbox-app.js';
import { PATHS, PATIENT } from './endurance-paths.js';

export const AGGREGATES_PER_PATH = 10;
const STEPS = 5;
export const EVENTS_PER_WAVE = PATHS.length * AGGREGATES_PER_PATH * STEPS;

/** Emits waves of new aggregates, numbered from 1. Each transaction has equally many events for every path. */
export async function startEmitter(orders: TestDatabase) {
  const app = await startOutboxApp({
    database: orders,
    outbox: {
      // This application never dispatches. The child processes have the real transports.
      destinations: Object.fromEntries(
        PATHS.map(({ destination }) => [destination, { transport: new MemoryTransport() }]),
      ),
      routes: PATHS.map(({ destination }) => ({
        events: [OrderStep, OrderNoted], // the application does not start without a route for OrderNoted
        to: [destination],
        when: (event) => event instanceof OrderStep && event.orderId.includes(`-${destination}-`),
      })),
    },
  });
  await orders.query('create table steps (wave int, step int, primary key (wave, step))');
  let waves = 0;

  const onEveryPath = (wave: number, aggregate: number, number: number) =>
    PATHS.map(({ destination }) => step(`${wave}-${destination}-${aggregate}`, number));

  /** Idempotent, because a crash can leave the outcome of a commit unknown. */
  const emitStep = (wave: number, number: number) =>
    app.dataSource.transaction(async (manager) => {
      const added = await manager.query('insert into steps values ($1, $2) on conflict do nothing returning 1', [
        wave,
        number,
      ]);
      const events = Array.from({ length: AGGREGATES_PER_PATH }, (_, index) => onEveryPath(wave, index, number));
      if (added.length > 0) await app.outbox.emit(manager, events.flat());
    });

  return {
    waves: () => waves,
    async emitWave() {
      const wave = ++waves;
      for (let number = 1; number <= STEPS; number += 1) await vi.waitFor(() => emitStep(wave, number), PATIENT);
    },
    /** Commits two events for each path, and deletes the delivery of the first. */
    emitWithoutDelivery: () =>
      app.dataSource.transaction(async (manager) => {
        const ids = await app.outbox.emit(manager, onEveryPath(0, 0, 1));
        await manager.query('delete from outbox_delivery where event_id = any($1)', [ids]);
        await app.outbox.emit(manager, onEveryPath(0, 0, 2));
      }),
    close: () => app.close(),
  };
}

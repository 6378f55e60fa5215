import { IsInt } from 'class-validator';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { vi } from 'vitest';
import type { TestDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import { OrderNoted, OrderStep, startOutboxApp } from '../../support/outbox-app.js';
import { PATHS, PATIENT } from './endurance-paths.js';

export const AGGREGATES_PER_PATH = 10;
const STEPS = 5;
export const EVENTS_PER_WAVE = PATHS.length * AGGREGATES_PER_PATH * STEPS;

/** Has the type of `OrderStep`, so that the same handlers get it, but leaves `ordered` unset. */
@OutboxEvent('order.step', { aggregate: 'order' })
class UnnumberedStep {
  @AggregateId()
  orderId: string;

  @IsInt()
  step: number;
}

/**
 * Emits waves of new aggregates, numbered from 1. The events of odd waves have the default order, and those of even waves a
 * sequence. Each step is a transaction with equally many events for every path. The steps of a wave run concurrently, and get
 * their order from the version of the wave's row, which each increments after its emit.
 */
export async function startEmitter(orders: TestDatabase) {
  await orders.query(`create table waves (wave int primary key, version int not null);
    create table steps (wave int, step int, version int, primary key (wave, step))`);
  const [unnumbered, numbered] = [await startWriter(orders, UnnumberedStep), await startWriter(orders, OrderStep)];
  let waves = 0;

  return {
    waves: () => waves,
    async emitWave() {
      const wave = ++waves;
      const writer = wave % 2 === 1 ? unnumbered : numbered;
      const firstHasEmitted = gate();
      const others = Array.from({ length: STEPS - 1 }, async (_, index) => {
        await firstHasEmitted.opened;
        await vi.waitFor(() => writer.emitStep(wave, index + 2), PATIENT);
      });
      // Without a counter to lock, the step that emits first can commit last.
      const afterEmit = async (): Promise<void> => {
        firstHasEmitted.open();
        if (writer === unnumbered) await Promise.all(others);
      };
      await Promise.all([vi.waitFor(() => writer.emitStep(wave, 1, afterEmit), PATIENT), ...others]);
    },
    emitWithoutDelivery: unnumbered.emitWithoutDelivery,
    async close() {
      await numbered.close();
      await unnumbered.close();
    },
  };
}

async function startWriter(orders: TestDatabase, Step: typeof OrderStep) {
  const app = await startOutboxApp({
    database: orders,
    outbox: {
      // This application never dispatches. The child processes have the real transports.
      destinations: Object.fromEntries(
        PATHS.map(({ destination }) => [destination, { transport: new MemoryTransport() }]),
      ),
      routes: PATHS.map(({ destination }) => ({
        events: [Step, OrderNoted], // the application does not start without a route for OrderNoted
        to: [destination],
        when: (event) => event instanceof Step && event.orderId.includes(`-${destination}-`),
      })),
    },
  });
  const onEveryPath = (wave: number, aggregate: number, step: number): OrderStep[] =>
    PATHS.map(({ destination }) => Object.assign(new Step(), { orderId: `${wave}-${destination}-${aggregate}`, step }));

  return {
    /** Idempotent, because a crash can leave the outcome of a commit unknown. */
    emitStep: (wave: number, step: number, afterEmit?: () => Promise<void>) =>
      app.dataSource.transaction(async (manager) => {
        const added = await manager.query('insert into steps values ($1, $2) on conflict do nothing returning 1', [
          wave,
          step,
        ]);
        if (added.length === 0) return;
        const events = Array.from({ length: AGGREGATES_PER_PATH }, (_, index) => onEveryPath(wave, index, step));
        await app.outbox.emit(manager, events.flat());
        await afterEmit?.();
        await manager.query(
          `with locked as (
            insert into waves values ($1, 1) on conflict (wave) do update set version = waves.version + 1 returning version)
          update steps set version = (select version from locked) where wave = $1 and step = $2`,
          [wave, step],
        );
      }),
    /** Commits two events for each path, and deletes the delivery of the first. */
    emitWithoutDelivery: () =>
      app.dataSource.transaction(async (manager) => {
        await manager.query('insert into steps values (0, 1, 1), (0, 2, 2)');
        const ids = await app.outbox.emit(manager, onEveryPath(0, 0, 1));
        await manager.query('delete from outbox_delivery where event_id = any($1)', [ids]);
        await app.outbox.emit(manager, onEveryPath(0, 0, 2));
      }),
    close: () => app.close(),
  };
}

import { randomUUID } from 'node:crypto';
import {
  type BackfillFilter,
  type BackfillOptions,
  BackfillService,
  type DestinationOptions,
  type OutboxRootOptions,
} from 'nestjs-transactional-outbox';
import { MemoryTransport, type MemoryTransportOptions } from 'nestjs-transactional-outbox/memory';
import { onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { OrderChanged } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { noted, OrderNoted, OrderStep, SkippableStep, startOutboxApp } from '../../support/outbox-app.js';

export const NOTED = { destination: 'late', types: ['order.noted'] };
export const STEPS = { destination: 'late', types: ['order.step'] };
export const CONFIRMED = ['--reason', 'new index', '--yes'];

export const note = () => noted(randomUUID());
export const notes = (count: number) => Array.from({ length: count }, note);

/** An application whose destination `late` is routed only the events of `emitLive`, and `memory` all events. */
export async function startLate(
  options: MemoryTransportOptions & { outbox?: OutboxRootOptions; late?: Partial<DestinationOptions> } = {},
) {
  const [memory, late] = [new MemoryTransport(), new MemoryTransport({ respond: options.respond })];
  const events = [OrderNoted, OrderStep, SkippableStep, OrderChanged];
  const live = new Set<unknown>();
  const app = await startOutboxApp({
    memory,
    outbox: {
      destinations: { memory: { transport: memory }, late: { transport: late, ...options.late } },
      routes: [
        { events, to: ['memory'] },
        { events, to: ['late'], when: (event) => live.has(JSON.stringify(event)) },
      ],
      ...options.outbox,
    },
  });
  onTestFinished(() => app.close());
  await app.dispatcher.drain();
  const backfills = app.module.get(BackfillService);
  const emit = (...emitted: object[]) => app.outbox.transaction(() => app.outbox.emit(emitted));
  const asLive = <Event>(event: Event): Event => {
    live.add(JSON.stringify(event));
    return event;
  };
  return {
    ...app,
    late,
    backfills,
    emit,
    asLive,
    emitLive: (...emitted: object[]) => emit(...emitted.map(asLive)),
    backfill: (filter: BackfillFilter, settings?: BackfillOptions) => backfills.backfill(filter, byHand, settings),
    cli: (...args: string[]) => outboxHere([...args, '--url', app.database.url]),
    /** Delivers what is queued, and returns the ids of all events that `late` has accepted. */
    async received(): Promise<string[]> {
      await app.dispatcher.drain();
      return late.accepted.map(({ envelope }) => envelope.id);
    },
  };
}

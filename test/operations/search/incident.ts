import { Controller, Module } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { EventLogService, Inbox, InboxModule, InboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { type CliResult, outboxHere } from '../../cli/outbox-cli.js';
import { type DashboardApp, startDashboardApp } from '../../dashboard/dashboard-app.js';
import { step } from '../../support/outbox-app.js';

export const CHANGE = { by: 'anna', reason: 'billing is fixed' };

export interface Incident extends DashboardApp {
  readonly events: EventLogService;
  readonly billing: MemoryTransport;
  readonly ids: Readonly<Record<'retrying' | 'waiting' | 'dead' | 'scheduled' | 'caused', string>>;
  /** Makes billing accept everything. */
  recover(): void;
  cli(...args: string[]): Promise<CliResult>;
}

@Controller()
class Stock {
  @Inbox('stock')
  @EventPattern<string[]>(['stock.reserved'])
  async onReserved(): Promise<void> {
    // Succeeds, so that a redrive removes the parked message.
  }
}

@Module({ controllers: [Stock] })
class StockModule {}

/** Shipping accepts everything. Billing fails orders A temporarily, and rejects B and C for different reasons. */
export async function startIncident(): Promise<Incident> {
  let isBroken = true;
  const billing = new MemoryTransport({
    respond: ({ envelope: { aggregateId: id } }) => {
      if (isBroken && id.startsWith('A')) return { kind: 'retry', error: `HTTP 500: ledger is locked for order ${id}` };
      if (isBroken && id.startsWith('B')) return { kind: 'dead', error: `HTTP 422: order ${id} has no VAT number` };
      return isBroken && id.startsWith('C') ? { kind: 'dead', error: 'HTTP 413: too large' } : { kind: 'delivered' };
    },
  });
  const app = await startDashboardApp({
    destinations: { billing: { transport: billing, backoff: () => 3_600_000 } },
    imports: [
      InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto', dedupeWindowMs: 20 * 86_400_000 }),
      StockModule,
    ],
  });
  const { outbox } = app;
  const [retrying = '', waiting = '', dead = ''] = await app.emit(
    step('A-1042', 471_100_471),
    step('A-1042', 2),
    ...['B-7', 'B-81', 'C-3', 'A-1043'].map((id) => step(id, 1)),
  );
  const [scheduled = ''] = await outbox.transaction(() =>
    outbox.emit(step('A-1042', 3), { delayMs: 7_200_000, dedupeKey: 'reminder' }),
  );
  let caused = '';
  await app.app
    .get(InboxService)
    .process({ consumer: 'returns', event: { id: retrying, type: 'order.step', payload: {} } }, async (manager) => {
      [caused = ''] = await outbox.emit(manager, step('D-1', 1));
    });
  await app.dispatcher.drain();
  for (const [id, error] of Object.entries({
    m1: 'unknown SKU X-1',
    m2: 'unknown SKU Y-22',
    m3: 'deadlock detected',
  })) {
    await app.database.query(
      `insert into processed_events_failed (consumer_name, message_id, event_type, last_error, parked_at, source, content_type, headers, body)
       values ('stock', $1, 'stock.reserved', $2, now(), 'queue stock', 'application/cloudevents+json', '{}', $3)`,
      [
        id,
        error,
        Buffer.from(JSON.stringify({ specversion: '1.0', id, source: '/s', type: 'stock.reserved', data: {} })),
      ],
    );
  }
  return {
    ...app,
    billing,
    events: app.app.get(EventLogService),
    ids: { retrying, waiting, dead, scheduled, caused },
    recover() {
      isBroken = false;
    },
    cli: (...args) => outboxHere(args, { env: { DATABASE_URL: app.database.url } }),
  };
}

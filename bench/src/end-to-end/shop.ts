import { Inject, Injectable } from '@nestjs/common';
import { EmitsEvent } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { DataSource } from 'typeorm';
import type { BenchServer } from '../measure/bench-server.js';
import { startProcess } from '../measure/child-process.js';
import { latenciesOf, type Moments, monotonicNowMs } from '../measure/latencies.js';
import { until } from '../measure/until.js';
import { BenchStepped } from '../sides/bench-events.js';
import { BenchOrderEntity, insertOrder, stepped } from '../sides/business.js';
import { startLibrary } from '../sides/library.js';
import { SECRET } from './settings.js';

/** Places orders, and tracks each one until the consumer has committed its effect. */
@Injectable()
export class Shop {
  placed = 0;
  private readonly begun: Moments[number][] = [];
  private readonly ended: Moments[number][] = [];

  constructor(@Inject(DataSource) private readonly dataSource: DataSource) {}

  get unapplied(): number {
    return this.begun.length - this.ended.length;
  }

  @EmitsEvent(BenchStepped, (id: string) => stepped(id, 1))
  async place(): Promise<string> {
    const id = await insertOrder(this.dataSource.manager, 1);
    this.placed += 1;
    this.begun.push([id, monotonicNowMs()]);
    return id;
  }

  placeWithoutEvent(): Promise<string> {
    return this.dataSource.transaction((manager) => insertOrder(manager, 1));
  }

  noteApplied(moments: Moments): void {
    this.ended.push(...moments);
  }

  /** Waits for the effects of all orders since the last call, and returns their latencies in ms. */
  async settle(): Promise<number[]> {
    await until(() => this.unapplied <= 0, { failure: 'not every order was applied' });
    return latenciesOf(this.begun.splice(0), this.ended.splice(0));
  }
}

/** Runs `work` with a producer and a consumer that are connected by Kafka, or by HTTP if there is no `broker`. */
export function withShop<T>(
  server: BenchServer,
  broker: string | undefined,
  work: (shop: Shop) => Promise<T>,
): Promise<T> {
  return server.withDatabase((orders) =>
    server.withDatabase(async (shipping) => {
      const consumer = startProcess('shipping', broker === undefined ? [shipping.url] : [shipping.url, broker]);
      try {
        const url = String(await consumer.next());
        const transport =
          broker === undefined
            ? new HttpTransport({ url, secret: SECRET, requireInbox: false })
            : new KafkaTransport({ kafka: { brokers: [broker] } });
        const { app, close } = await startLibrary(orders, {
          destination: { transport },
          dispatcher: { schedule: 'loop' },
          entities: [BenchOrderEntity],
          providers: [Shop],
        });
        const shop = app.get(Shop);
        consumer.onMessage((moments) => shop.noteApplied(moments as Moments)); // it sends nothing else after its URL
        const result = await work(shop).finally(close);
        const [effects] = await shipping.query<{ count: number }>('select count(*)::int from bench_order');
        if (effects?.count !== shop.placed) throw new Error(`${shop.placed} orders had ${effects?.count} effects`);
        return result;
      } finally {
        await consumer.stop();
      }
    }),
  );
}

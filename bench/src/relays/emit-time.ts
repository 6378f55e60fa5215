import type { Relay } from 'nestjs-transactional-outbox';
import type { BenchServer } from '../measure/bench-server.js';
import { runWriters } from '../measure/run-writers.js';
import { until } from '../measure/until.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { EmittingService } from '../sides/emitting-service.js';
import { startLibrary } from '../sides/library.js';
import { startRelaying, WRITING } from './relaying.js';

export interface Writers {
  readonly writers: number;
  readonly calls: number;
}

/** Share of the calls that are made before, on connections and tables that are new. */
const WARM_UP_SHARE = 0.1;

/**
 * The transaction that writes an order and its event, while no relay or dispatcher runs.
 *
 * @returns microseconds for each.
 */
export function measureEmitTime(
  server: BenchServer,
  relay: Relay,
  { writers, calls, method = 'placeWithEvent' }: Writers & { readonly method?: 'placeWithEvent' | 'placeWithStep' },
): Promise<number> {
  return server.withDatabase(async (database) => {
    const transport = new CountingTransport();
    await (await startRelaying(database, relay, transport)).close();
    const { app, close } = await startLibrary(database, {
      ...WRITING,
      destination: { transport },
      dispatcher: { enabled: false, wakeUp: false },
      poolSize: writers,
    });
    const place = (call: number): Promise<string> => app.get(EmittingService)[method](call);
    await runWriters({ writers, calls: calls * WARM_UP_SHARE }, place);
    const ms = await runWriters({ writers, calls }, place);
    await close();
    return 1000 * ms;
  });
}

/**
 * The same in an application that relays and dispatches meanwhile.
 *
 * @returns events per second, from the first transaction to the last delivery.
 */
export function measureWholeWay(server: BenchServer, relay: Relay, { writers, calls }: Writers): Promise<number> {
  return server.withDatabase(async (database) => {
    const transport = new CountingTransport();
    const { app, close } = await startRelaying(database, relay, transport);
    const deliver = async (events: number): Promise<number> => {
      transport.count = 0;
      const startedAt = performance.now();
      await runWriters({ writers, calls: events }, (call) => app.get(EmittingService).placeWithEvent(call));
      await until(() => transport.count >= events, { failure: 'not everything was delivered' });
      return events / ((performance.now() - startedAt) / 1000);
    };
    await deliver(calls * WARM_UP_SHARE);
    const perSecond = await deliver(calls);
    await close();
    return perSecond;
  });
}

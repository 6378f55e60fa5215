import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { InboxModule } from 'nestjs-transactional-outbox';
import { WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { BenchNoted, FILLER } from '../sides/bench-events.js';
import { ENDPOINTS, isTroubled, startEndpoints } from '../sides/customer-endpoints.js';
import { startLibrary } from '../sides/library.js';
import type { Bench, Target } from './target.js';

const SPACING_MS = 20;
/** Coprime with the number of endpoints, so that consecutive events go to different hosts. */
const STRIDE = 387;

interface Workload {
  readonly kind: 'flow' | 'backlog';
  readonly hosts: number;
  readonly events: number;
}

export const endpoints: Target = {
  id: 'endpoints',
  title: 'The p99 delay of healthy endpoints when 5% of 1,000 are dead or slow, and one has half of the events',
  async run(bench) {
    const sizes = { flow: bench.size(320, 60), backlog: bench.size(1000, 100) };
    const comparisons: Comparison[] = [];
    for (const kind of ['flow', 'backlog'] as const) {
      for (const hosts of [100, 1]) {
        const side = (name: string, hasTrouble: boolean): Side => ({
          name,
          measure: () => measureP99(bench, { kind, hosts, events: sizes[kind] }, hasTrouble),
        });
        const { disturbed, undisturbed } = await interleave(
          { disturbed: side('disturbed', true), undisturbed: side('undisturbed', false) },
          { ...bench, unit: 'ms', warmUp: !bench.isQuick && comparisons.length === 0 },
        );
        comparisons.push(
          compare(`${kind}, ${hosts === 1 ? 'one host' : `${hosts} hosts`}`, disturbed, undisturbed, { atMost: 2 }),
        );
      }
    }
    const notes = [
      `The flow has ${sizes.flow} events at ${1000 / SPACING_MS} per second. The backlog has ${sizes.backlog} events in one transaction. Each is timed from the start of its emit to the arrival of its request.`,
      'The troubled endpoints take 0.8 s, never respond, respond 404 or refuse connections, in equal parts. Every second event goes to one that takes 0.8 s.',
      'The undisturbed side has as many events, spread evenly over healthy endpoints. Both use `WebhooksModule` with default settings, so the delay includes the fan-out and the signature.',
      'The emitter, the module and all receivers share one process. At 200 events per second it falls behind on two cores, and both sides wait for seconds.',
    ];
    return { comparisons, notes };
  },
};

function measureP99({ server }: Bench, { kind, hosts, events }: Workload, hasTrouble: boolean): Promise<number> {
  return server.withDatabase(async (database) => {
    const customers = await startEndpoints({ hosts, hasTrouble });
    const endpointOf = (event: number): number => {
      if (!hasTrouble) return (event * STRIDE) % ENDPOINTS;
      return event % 2 === 0 ? 0 : (((event - 1) / 2) * STRIDE) % ENDPOINTS;
    };
    const webhooks = WebhooksModule.forRoot({
      keys: [randomBytes(32).toString('base64')],
      events: [webhook('bench.noted', BenchNoted, (event) => ({ tenant: endpointOf(event.number), data: event }))],
      allowHttp: true,
      http: { ssrfGuard: { allow: ['127.0.0.1'] } },
      migrate: 'auto',
    });
    const imports = [InboxModule.forRoot({ migrate: 'auto' }), webhooks];
    const library = await startLibrary(database, { imports, dispatcher: { shutdownGraceMs: 0 } });
    library.app.useLogger(false);
    const emittedAt = new Map<number, number>();
    const emit = (numbers: readonly number[]): Promise<unknown> => {
      for (const number of numbers) emittedAt.set(number, performance.now());
      const toEvent = (number: number): BenchNoted =>
        Object.assign(new BenchNoted(), { benchId: String(number), number, filler: FILLER });
      return library.outbox.transaction(() => library.outbox.emit(numbers.map(toEvent)));
    };
    try {
      const numbers = Array.from({ length: events }, (_, number) => number);
      for (const endpoint of new Set(numbers.map(endpointOf))) {
        await library.app
          .get(WebhookEndpoints)
          .of(endpoint)
          .create({ url: customers.urlOf(endpoint) });
      }
      if (kind === 'backlog') await emit(numbers);
      else await Promise.all(numbers.map((number) => sleep(number * SPACING_MS).then(() => emit([number]))));
      const healthy = numbers.filter((number) => !isTroubled(endpointOf(number)));
      await until(() => customers.arrivedAt.size === healthy.length, { failure: 'a healthy endpoint missed events' });
      // The start of a flow includes new connections and statements that are not prepared yet.
      const measured = kind === 'flow' ? healthy.filter((number) => number >= events / 8) : healthy;
      const delays = measured.map(
        (number) => (customers.arrivedAt.get(number) ?? Number.NaN) - (emittedAt.get(number) ?? 0),
      );
      return percentile(delays, 0.99);
    } finally {
      await library.close();
      await customers.close();
    }
  });
}

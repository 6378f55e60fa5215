import { setTimeout as sleep } from 'node:timers/promises';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { ENDPOINTS, isTroubled, startEndpoints } from '../sides/customer-endpoints.js';
import { emitNumbered, startSender } from '../sides/webhook-senders.js';
import type { Bench, Target } from './target.js';

const SPACING_MS = 5;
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
    const sizes = { flow: bench.size(640, 60), backlog: bench.size(1000, 100) };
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
      'The undisturbed side has as many events, spread evenly over healthy endpoints. Both use `WebhooksModule` with `batch: true`, so the delay includes the fan-out and the signature.',
      'The emitter, the module and all receivers share one process.',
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
    const numbers = Array.from({ length: events }, (_, number) => number);
    const tenants = [...new Set(numbers.map(endpointOf))];
    const library = await startSender(database, {
      kind: 'batch',
      tenants,
      tenantOf: endpointOf,
      urlOf: customers.urlOf,
    });
    library.app.useLogger(false);
    const emittedAt = new Map<number, number>();
    const emit = (some: readonly number[]): Promise<unknown> => {
      for (const number of some) emittedAt.set(number, performance.now());
      return emitNumbered(library, some);
    };
    try {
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

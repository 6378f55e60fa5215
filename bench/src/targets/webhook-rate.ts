import { startProcess } from '../measure/child-process.js';
import { type Comparison, compare, type Figure } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { until } from '../measure/until.js';
import { emitNumbered, SENDERS, type SenderOptions, startSender } from '../sides/webhook-senders.js';
import type { Bench, Target } from './target.js';

type Kind = SenderOptions['kind'];

interface Workload extends Pick<SenderOptions, 'hasRequestIds'> {
  readonly endpoints: number;
  readonly events: number;
  /** All events but the last belong to one tenant. The figure is then the last one's wait instead of the rate. */
  readonly isImport?: boolean;
}

/** Without `batch`, a part of the backlog shows the rate. */
const SINGLE_SHARE = 1 / 4;
const MOST_LONG_ROUNDS = 2;

export const webhookRate: Target = {
  id: 'webhook-rate',
  title: 'Webhooks per second from the stored event to the receiver',
  async run(bench) {
    const events = bench.size(2000, 40);
    const workloads: Record<string, Workload> = {
      '10 endpoints': { events, endpoints: 10 },
      '100 endpoints': { events, endpoints: bench.size(100, 10) },
      '2,000 endpoints': { events, endpoints: bench.size(2000, 10) },
      '100 endpoints, request ids': { events, endpoints: bench.size(100, 10), hasRequestIds: true },
    };
    const comparisons: Comparison[] = [];
    for (const [name, workload] of Object.entries(workloads)) {
      const warmUp = !bench.isQuick && comparisons.length === 0;
      const { bare, single, batch } = await measure({ ...bench, warmUp }, ['bare', 'single', 'batch'], workload);
      comparisons.push(
        compare(`${name}, against the bare transport`, batch, bare, { atLeast: 0.5 }),
        compare(`${name}, against no batch`, batch, single, { atLeast: 4 }),
      );
    }
    const notes = [
      `Each round commits ${events} events, or ${events * SINGLE_SHARE} for the module without \`batch\`, and ends when a receiver in another process has them all. Each event goes to one endpoint.`,
      'The bare transport is `HttpTransport` with a `url` function and one secret. With request ids, each event has its own, which `aroundHandler` restores.',
    ];
    return { comparisons, notes };
  },
};

export const webhookBacklog: Target = {
  id: 'webhook-backlog',
  title: "Webhooks with ten times the backlog, and behind another tenant's import",
  async run(bench) {
    const rounds = { ...bench, repeats: Math.min(bench.repeats, MOST_LONG_ROUNDS), warmUp: false };
    const sizes = { backlog: bench.size(20_000, 100), imported: bench.size(3000, 40) };
    const rates = await measure(rounds, ['bare', 'batch'], { events: sizes.backlog, endpoints: 100 });
    const waits = await measure(rounds, ['single', 'batch'], {
      events: sizes.imported + 1,
      endpoints: 2,
      isImport: true,
    });
    return {
      comparisons: [
        compare('ten times the backlog', rates.batch, rates.bare, { atLeast: 0.5 }),
        compare('wait behind an import', waits.batch, waits.single, { atMost: 0.33 }),
      ],
      notes: [
        `The backlog has ${sizes.backlog} events for 100 endpoints. The import has ${sizes.imported} events of one tenant, followed by one event of another. Rounds: ${rounds.repeats}.`,
      ],
    };
  },
};

/** Each side keeps its application and its database for all rounds. */
function measure<Name extends Kind>(
  bench: Bench & { readonly warmUp: boolean },
  kinds: readonly Name[],
  workload: Workload,
  started: Record<string, Side> = {},
): Promise<Readonly<Record<Name, Figure>>> {
  const [kind, ...others] = kinds;
  if (kind === undefined) return interleave(started, { ...bench, unit: workload.isImport ? 'ms' : 'messages/s' });
  return withSide(bench, kind, workload, (side) => measure(bench, others, workload, { ...started, [kind]: side }));
}

function withSide<T>({ server }: Bench, kind: Kind, workload: Workload, use: (side: Side) => Promise<T>): Promise<T> {
  const { endpoints, events, hasRequestIds, isImport } = workload;
  const count = kind === 'single' && !isImport ? events * SINGLE_SHARE : events;
  return server.withDatabase(async (database) => {
    const receiver = startProcess('customer-receiver');
    const port = await receiver.next();
    const reportedAt = new Map<unknown, number>();
    receiver.onMessage((message) => reportedAt.set(message, performance.now()));
    const library = await startSender(database, {
      kind,
      hasRequestIds,
      tenants: numbersBelow(endpoints),
      tenantOf: (event) => (isImport ? Number(event === count - 1) : event % endpoints),
      urlOf: (tenant) => `http://127.0.0.1:${port}/${tenant}`,
    });
    const isIdle = async (): Promise<boolean> =>
      (await database.query('select from outbox_delivery limit 1')).length === 0;
    const round = async (): Promise<number> => {
      reportedAt.clear();
      receiver.send({ count, watched: '/1' });
      await receiver.next();
      await emitNumbered(library, numbersBelow(count));
      const storedAt = performance.now();
      await until(() => reportedAt.has('all'), { failure: 'not all webhooks arrived', withinMs: 300_000 });
      await until(isIdle, { failure: 'the queue was not emptied' });
      const ms = (reportedAt.get(isImport ? 'watched' : 'all') ?? Number.NaN) - storedAt;
      return isImport ? ms : (count * 1000) / ms;
    };
    try {
      return await use({ name: SENDERS[kind], measure: round });
    } finally {
      await library.close();
      await receiver.stop();
    }
  });
}

function numbersBelow(length: number): number[] {
  return Array.from({ length }, (_, number) => number);
}

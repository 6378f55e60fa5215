import type { EventPage } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import type { TestDatabase } from '../support/database.js';
import { DATABASES, releasesSince, restoreDatabase } from './released-files.js';

/** The deliveries that each release's `write-database.mjs` adds, by aggregate id, or by type if that id is random. */
const STATES = {
  '0.1.0': {
    'done-delete': ['delivered'],
    'done-keep': ['delivered'],
    'done-archive': ['delivered'],
    retrying: ['retrying'],
    deferred: ['retrying'],
    unreachable: ['retrying'],
    dead: ['dead', 'waiting'],
    discarded: ['discarded'],
    // These releases keep the error of a redriven event.
    redriven: ['retrying'],
    leased: ['in-flight'],
    pending: ['pending', 'waiting'],
    paused: ['pending'],
  },
  '1187aa8': {
    'behind-retrying': ['retrying', 'waiting', 'waiting'],
    'behind-dead': ['dead', 'waiting', 'waiting'],
    released: ['dead'],
    replayed: ['pending'],
    deduplicated: ['delivered'],
    limited: ['delivered', 'pending'],
    down: ['retrying'],
    suspect: ['in-flight'],
    overdue: ['scheduled'],
    future: ['scheduled', 'scheduled'],
    cancelable: ['scheduled'],
  },
  '4a6c54e3': {
    recovered: ['delivered'],
    erased: ['waiting'],
    'invoice-rotated': ['delivered', 'delivered'],
    'invoice-disabled': ['dead', 'delivered'],
    'invoice-enabled': ['dead', 'delivered'],
    'invoice-failing': ['delivered', 'retrying'],
    'invoice-gone': ['delivered', 'retrying'],
    'invoice-queued': ['pending'],
    'webhook.endpoint-changed': ['pending', 'scheduled'],
    'webhook.endpoint-disabled': [],
    priced: ['pending'],
    'large-request': ['pending'],
  },
  '690a90cd': {
    'invoice-logged': ['delivered', 'delivered'],
    'invoice-reported': ['dead', 'delivered'],
    'invoice-mended': ['delivered', 'delivered'],
    'invoice-resent': ['delivered', 'pending'],
    'invoice-unsubscribed': ['delivered', 'retrying'],
    'invoice-skipped': ['dead', 'delivered'],
    'invoice-not-skipped': ['dead', 'delivered'],
    'invoice-sealed': ['delivered', 'retrying'],
    'invoice-early': ['pending'],
    // With those of 4a6c54e3.
    'webhook.endpoint-changed': ['pending', 'pending', 'scheduled', 'scheduled'],
    'webhook.endpoint-failing': ['pending', 'pending'],
    'webhook.endpoint-recovered': ['pending'],
    cause: ['delivered'],
    caused: ['delivered'],
    'caused-twice': ['pending'],
    untraced: ['pending'],
    'retry-after': ['retrying'],
    parsed: ['pending'],
  },
  // Most of these events were also delivered to the destination that they were emitted for.
  '0.5.0': {
    backfilled: ['delivered', 'delivered'],
    'backfill-dead': ['dead', 'delivered'],
    'backfill-discarded': ['delivered', 'discarded'],
    'backfill-replayed': ['delivered', 'pending'],
    interrupted: [...Array(5).fill('delivered'), 'pending'],
    'interrupted-ordered': [...Array(5).fill('delivered'), 'pending'],
    overtaken: ['delivered', 'delivered', 'delivered', 'pending'],
    'retired-dead': ['discarded'],
    'retired-pending': ['discarded'],
    'retired-scheduled': ['canceled'],
    'retired-shared': ['scheduled'],
    unserved: ['pending'],
  },
  '0.6.0': {
    'held-by-replay': Array(3).fill('delivered'),
    'held-by-backfill': Array(4).fill('delivered'),
    'hold-released': Array(3).fill('delivered'),
  },
  '0.11.0': {
    'partly-ordered': ['dead', 'dead', 'delivered', 'delivered', 'waiting', 'waiting'],
    passed: ['dead', 'delivered'],
    allowed: ['delivered', 'retrying'],
    'by-commit': ['pending', 'waiting'],
    'ordered-later': Array(4).fill('scheduled'),
    public: [],
    'public-later': [],
    missed: [],
  },
  '0.12.0': {
    dated: ['pending'],
    'dated-later': ['scheduled'],
    'replay-dead': ['dead'],
    // Since this release, a redrive clears the last error.
    redriven: ['pending'],
    allowed: ['delivered', 'pending'],
    'invoice-unsubscribed': ['delivered', 'pending'],
  },
};

describe.each(DATABASES)('after migrating $dump of $release, the CLI', (released) => {
  let database: TestDatabase;
  const run = async (...args: string[]) => {
    const { code, out, err } = await outboxHere([...args, '--json', '--url', database.url]);
    expect(code, err).toBe(0);
    return JSON.parse(out);
  };
  beforeAll(async () => {
    database = await restoreDatabase(released);
    // As at the time of the dump, no lease has ended.
    await database.query(`update outbox_delivery set lease_until = now() + '1 hour' where lease_until is not null`);
    await run('migrate', '--inbox', '--yes');
  });
  afterAll(() => database.drop());

  it('lists every event with its state', async () => {
    const { events }: EventPage = await run('events', 'list', '--emitted-after', '2000-01-01', '--limit', '1000');
    const states: Record<string, string[]> = {};
    for (const { aggregateId, type, deliveries } of events) {
      const key = type.startsWith('webhook.') ? type : aggregateId;
      states[key] = [...(states[key] ?? []), ...deliveries.map(({ state }) => state)].sort();
    }
    const written = Object.entries(STATES).filter(([writer]) => releasesSince(writer).includes(released.release));
    expect(states).toEqual(Object.assign({}, ...written.map(([, added]) => added)));
  });

  it('shows the parked message and the audit log', async () => {
    expect(await run('inbox', 'parked', '--consumer', 'shipping')).toMatchObject({ parked: [{ messageId: 'parked' }] });
    const { operations } = await run('operations');
    expect(operations.at(-1)).toMatchObject({ action: 'discard', by: 'operator', reason: 'fixture', affected: 1 });
  });

  it('redrives the dead letter', async () => {
    await run('dead-letters', 'redrive', '--aggregate-id', 'dead', '--yes', '--reason', 'upgrade');
    const { events } = await run('events', 'list', '--aggregate-id', 'dead', '--emitted-after', '2000-01-01');
    expect(events).toMatchObject([{ deliveries: [{ state: 'waiting' }] }, { deliveries: [{ state: 'pending' }] }]);
  });
});

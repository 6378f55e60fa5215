import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { OutgoingEvent, PublishOutcome, Transport } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { delivered } from '../../../libs/outbox/src/core/transport/publish-outcome.js';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { captureLog } from '../../support/capture-log.js';
import { startOnSchedule } from '../../support/cron.js';
import { eventually } from '../../support/eventually.js';
import { noted, skippable, step } from '../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../support/outbox-queue.js';
import { RaceRecord } from '../../support/race-record.js';
import { SeededRandom } from '../../support/seeded-random.js';
import { unreliable } from '../../support/unreliable-store.js';

const LEASE_MS = 150;
const DISPATCHERS = 4;
const EVENTS = 1600;
/** Additional comma-separated seeds, for reproducing a race. */
const SEEDS = (process.env.RACE_SEEDS ?? '1,2').split(',').map(Number);

/** Returns random outcomes, sometimes too late or ignoring the abort signal. */
class WildTransport implements Transport {
  readonly capabilities = { batch: false, keepsOrderPerKey: false, deduplicates: false };
  readonly tokens = new WeakMap<object, string>();
  /** By event id. A later claim of this process gets the outcome of a call that still runs. */
  readonly newestTokens = new Map<string, string>();

  constructor(
    private readonly random: SeededRandom,
    private readonly record: RaceRecord,
  ) {}

  async publish([event]: readonly OutgoingEvent[]): Promise<readonly PublishOutcome[]> {
    if (event === undefined) return [];
    const { record } = this;
    const token = this.tokens.get(event.envelope) ?? '';
    const end = record.publishing(token, event);
    try {
      const outcome = await this.answer(event);
      const tokens = outcome.kind === 'delivered' ? [token, this.newestTokens.get(event.envelope.id) ?? token] : [];
      for (const one of tokens) record.acknowledged(one, event);
      return [outcome];
    } finally {
      end();
    }
  }

  private async answer(event: OutgoingEvent): Promise<PublishOutcome> {
    const { random, record } = this;
    const dice = random.next();
    if (dice < 0.03) return { kind: 'retry', error: 'as told' };
    if (dice < 0.05) return { kind: 'defer', reason: 'as told', delayMs: random.between(1, 20) };
    if (dice < 0.06) return { kind: 'dead', error: 'as told' };
    if (dice < 0.08) throw new Error('as told');
    if (dice < 0.12) await wait(random.between(20, LEASE_MS * 2));
    record.effect(event);
    if (dice > 0.98) return { kind: 'retry', error: 'delivered, but the answer was lost' };
    return delivered;
  }
}

/** Rows that are finished must stay as they are, and a number of attempts is no debt. */
const WATCH = `
create table anomaly (what text not null);
create function watch() returns trigger language plpgsql as $$ begin
  if old.status = 2 then insert into anomaly values (format('delivery %s changed after it was done', old.id)); end if;
  if new.attempts < 0 then insert into anomaly values (format('delivery %s has %s attempts', new.id, new.attempts)); end if;
  if new.lease_version < old.lease_version then insert into anomaly values (format('the token of %s went back', new.id)); end if;
  return new;
end $$;
create trigger watch after update on outbox_delivery for each row execute function watch()`;

describe.each(SEEDS)('dispatchers whose leases keep expiring, seed %i', (seed) => {
  let queue: OutboxQueue;
  let record: RaceRecord;
  beforeEach(async () => {
    queue = await startOutboxQueue({ outbox: { completion: 'keep' } });
    await queue.database.query(WATCH);
    record = new RaceRecord();
  });
  afterEach(() => queue.close());

  const partsOf = (index: number) => {
    const random = new SeededRandom(seed * 1000 + index);
    const transport = new WildTransport(random, record);
    const store = unreliable(queue.openStore(), random, LEASE_MS, {
      claimed: (claim) => {
        for (const { envelope = {} } of claim.deliveries) transport.tokens.set(envelope, claim.token);
        for (const { envelope } of claim.deliveries) transport.newestTokens.set(envelope?.id ?? '', claim.token);
        record.claimed(claim);
      },
      finalizing: (claim, outcomes) => record.finalizing(claim, outcomes),
      unblocking: (ids) => record.unblocking(ids),
    });
    const destination = {
      transport,
      leaseMs: LEASE_MS,
      publishTimeoutMs: 100,
      batchSize: 25,
      concurrency: 4,
      maxAttempts: 4,
      retryBaseMs: 1,
      retryCapMs: 20,
    };
    return { store, destination };
  };
  /** Each starts a dispatcher, and returns the function that stops it and returns its warnings. */
  const starters = {
    drain(index: number) {
      const { store, destination } = partsOf(index);
      const dispatcher = new BareDispatcher({
        ...destination,
        store,
        onDead: (type) => (type === 'order.skippable' ? 'skip' : 'block'),
      });
      let isOver = false;
      const dispatching = (async () => {
        while (!isOver) {
          await dispatcher.drain();
          await wait(5);
        }
      })();
      return async () => {
        isOver = true;
        await dispatching;
        return dispatcher.logger.lines.flatMap((line) => /^warn (.*)/.exec(line)?.[1] ?? []);
      };
    },
    async cron(index: number) {
      const { store, destination } = partsOf(index);
      const warnings = captureLog('warn');
      const app = await startOnSchedule('cron', {
        database: queue.database,
        outbox: { destinations: { memory: destination }, completion: 'keep' },
      });
      // No option replaces the store of an application.
      Object.assign(Reflect.get(app.dispatcher, 'engine').store, store);
      return () => app.close().then(() => warnings);
    },
  };
  const emitAll = async (): Promise<number> => {
    const random = new SeededRandom(seed);
    const hot = Array.from({ length: 6 }, () => randomUUID());
    let emitted = 0;
    while (emitted < EVENTS) {
      const events = Array.from({ length: 40 }, () => {
        const aggregate = hot[random.between(0, hot.length - 1)] ?? '';
        const dice = random.next();
        return dice < 0.25 ? noted(randomUUID()) : dice < 0.4 ? skippable(aggregate, 1) : step(aggregate, 1);
      });
      emitted += (await queue.emit(...events)).length;
    }
    return emitted;
  };
  const undelivered = async (): Promise<number> => {
    const [row] = await queue.database.query<{ count: number }>(
      'select count(*)::int from outbox_delivery where status = 0 or (status = 1 and holds_key)',
    );
    return row?.count ?? Number.NaN;
  };
  /** What a person would do: put back what holds an aggregate. */
  const redriveBlocking = (): Promise<unknown> =>
    queue.database.query(
      `update outbox_delivery set status = 0, attempts = 0, available_at = clock_timestamp(), lease_owner = null,
         lease_until = null where status = 1 and holds_key`,
    );

  it.each(['drain', 'cron'] as const)(
    'publish each aggregate in order, lose nothing, and finish each event once (%s)',
    async (mode) => {
      const stops = await Promise.all(Array.from({ length: DISPATCHERS }, (_, index) => starters[mode](index)));
      let warnings: string[] = [];
      const emitted = await emitAll();
      await eventually(
        async () => {
          await redriveBlocking();
          expect(await undelivered()).toBe(0);
        },
        { timeoutMs: 60_000, intervalMs: 50 },
      ).finally(async () => {
        warnings = (await Promise.all(stops.map((stop) => stop()))).flat();
      });

      expect(record.violations).toEqual([]);
      expect(record.keysOutOfOrder()).toEqual([]);
      expect(await queue.database.query('select what from anomaly')).toEqual([]);
      const states = await queue.database.query<{ event_id: string; status: number }>(
        'select event_id, status from outbox_delivery',
      );
      expect(states).toHaveLength(emitted);
      expect(states.filter(({ event_id, status }) => status === 2 && !record.effects.has(event_id))).toEqual([]);
      const lost = warnings.filter((line) => line.startsWith('lease lost'));
      expect(lost.length).toBeGreaterThan(0);
    },
    90_000,
  );
});

import type { Transport } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { DispatcherPool } from '../../../../libs/outbox/src/core/database/dispatcher-pool.js';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { step } from '../../../support/outbox-app.js';
import { claimRequest, idsOf, mustClaim, type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';

let queue: OutboxQueue;
beforeEach(async () => {
  queue = await startOutboxQueue();
});
afterEach(() => queue.close());

const delivered = (ids: readonly string[]) => ({ delivered: ids, rescheduled: [], dead: [], released: [] });

const countWaiting = async () => (await queue.database.query('select from outbox_delivery where is_waiting')).length;

describe('the delivered events of several claims', () => {
  it('are written with one statement', async () => {
    await queue.emitUnordered(3);
    const store = queue.openStore();
    const claims = [await mustClaim(store, { batchSize: 1 }), await mustClaim(store, { batchSize: 2 })];
    const execute = vi.spyOn(DispatcherPool.prototype, 'execute');
    onTestFinished(() => execute.mockRestore());
    const groups = claims.map((claim) => ({ claim, outcomes: delivered(idsOf(claim)) }));
    expect((await store.finalizeMany(groups, undefined)).missed).toEqual([[], []]);
    expect(execute.mock.calls.flatMap(([steps]) => steps)).toHaveLength(1);
    expect(await queue.deliveries()).toEqual([]);
  });

  it.each([
    ['stays if only its former claim reports it', 1],
    ['counts as missed for its former claim if both report it', 0],
  ])('are fenced one by one: a delivery that was claimed again %s', async (_, from) => {
    await queue.emitUnordered(2);
    const store = queue.openStore();
    const former = await mustClaim(store, { batchSize: 1 });
    await queue.expireLeases();
    const current = await mustClaim(store);
    const { missed } = await store.finalizeMany(
      [
        { claim: former, outcomes: delivered(idsOf(former)) },
        { claim: current, outcomes: delivered(idsOf(current).slice(from)) },
      ],
      undefined,
    );
    expect(missed).toEqual([idsOf(former), []]);
    expect((await queue.deliveries()).map(({ id }) => id)).toEqual(idsOf(current).slice(0, from));
  });
});

describe('deliveries behind a chain that the dispatcher is still publishing', () => {
  function startSlow() {
    const [started, slow] = [gate(), gate()];
    const published: string[] = [];
    const transport: Transport = {
      capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
      async publish(batch) {
        started.open();
        if (batch[0]?.envelope.aggregateId !== 'other') await slow.opened;
        published.push(...batch.map(({ envelope }) => envelope.id));
        return batch.map(() => ({ kind: 'delivered' }));
      },
    };
    return { started, slow, published, transport };
  }

  it.each([
    ['are not set aside if they are few', 5, false],
    ['are set aside if they would fill a claim', 50, true],
  ])('%s, and follow its last outcome', async (_, count, isSetAside) => {
    const { started, slow, published, transport } = startSlow();
    const busy = await queue.emitOrdered('busy', 1);
    const store = queue.openStore();
    // The second claim is held back until the further events exist.
    const emitted = gate();
    const claim = store.claim.bind(store);
    let isHeld = false;
    store.claim = async (request) => {
      if (isHeld) await emitted.opened;
      const answer = await claim(request);
      isHeld ||= answer.kind === 'claimed';
      return answer;
    };
    const drained = new BareDispatcher({ store, transport, batchSize: 20 }).drain();
    await started.opened;
    busy.push(...(await queue.emitOrdered('busy', count)));
    const other = await queue.emitOrdered('other', 1);
    emitted.open();
    await eventually(async () => expect(published).toEqual(other));
    await eventually(async () => expect(await queue.deliveries()).toHaveLength(busy.length));
    expect((await countWaiting()) > 0).toBe(isSetAside);
    slow.open();
    await drained;
    expect(published).toEqual([...other, ...busy]);
  });

  it('are not locked by a claim that passes over them', async () => {
    await queue.emitOrdered('busy', 1);
    const store = queue.openStore();
    const runningKeys = (await mustClaim(store)).deliveries.flatMap(({ orderingKey }) => orderingKey ?? []);
    await queue.emitOrdered('busy', 1);
    expect(await store.claim(claimRequest({ runningKeys }))).toMatchObject({ kind: 'nothing' });
    expect(
      await queue.database.query(`select from outbox_delivery where lease_version = 0 and xmax = '0'`),
    ).toHaveLength(1);
  });
});

it('an aggregate that continues beside nine others takes only its share of the followers', async () => {
  await queue.emit(...Array.from({ length: 1000 }, (_, index) => step(`busy-${index % 10}`, index)));
  const [isAside, rest] = [gate(), gate()];
  let [calls, mostLeased] = [0, 0];
  const transport: Transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    async publish(batch) {
      const isFirst = batch[0]?.envelope.aggregateId === 'busy-0';
      await (isFirst ? isAside : rest).opened;
      if (isFirst) {
        const leased = await queue.database.query(
          `select from outbox_delivery d join outbox_event e on e.id = d.event_id
          where e.aggregateid = 'busy-0' and d.lease_until is not null`,
        );
        mostLeased = Math.max(mostLeased, leased.length);
        calls += 1;
      }
      return batch.map(() => ({ kind: 'delivered' }));
    },
  };
  const dispatcher = new BareDispatcher({ store: queue.openStore(), transport });
  const drained = dispatcher.drain();
  await eventually(async () => expect(await countWaiting()).toBeGreaterThan(800));
  isAside.open();
  await eventually(async () => expect(calls).toBe(100));
  dispatcher.startDraining();
  rest.open();
  await drained;
  // Ten chains share two batches of 100.
  expect(mostLeased).toBe(1 + 20);
});

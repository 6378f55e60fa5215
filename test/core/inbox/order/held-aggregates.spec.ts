import {
  InboxBacklogService,
  InboxHealthService,
  InboxService,
  NonRetryableError,
  ParkedMessageService,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { describe, expect, it, vi } from 'vitest';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { byHand } from '../../../support/by-hand.js';
import { gate } from '../../../support/gate.js';
import { type Broker, JETSTREAM, KAFKA, RABBITMQ, REDIS, SQS_FIFO, withoutSequences } from './brokers.js';
import { openLedger, publish } from './ledger.js';

type Behavior = Parameters<Awaited<ReturnType<typeof openLedger>>['start']>[1];

/** A consumer whose handler fails for the steps in `broken`. */
async function start(broker: Broker, failing: readonly string[], behavior: Behavior = {}, database?: 'SQLite') {
  const [queue, ledger] = [await broker.open(), await openLedger(database)];
  const broken = new Set(failing);
  const onParked = vi.fn();
  const work = vi.fn(async (step: string, attempt) => {
    await behavior.work?.(step, attempt);
    if (broken.has(step)) throw new NonRetryableError('no address');
  });
  const startProcess = () =>
    ledger.start(queue.consumer(), { ...behavior, work, inbox: { hooks: { onParked }, ...behavior.inbox } });
  const service = await startProcess();
  const parked = service.get(ParkedMessageService);
  const backlog = async () => {
    const [{ parked = 0, waiting = 0 } = {}] = await service.get(InboxBacklogService).read();
    return { parked, waiting };
  };
  return {
    service,
    parked,
    broken,
    work,
    onParked,
    backlog,
    startProcess,
    effects: ledger.effects,
    health: () => service.get(InboxHealthService).check(),
    /** Publishes the steps, and waits until the inbox has these numbers of messages. */
    async send(steps: readonly string[], expected: { parked: number; waiting: number }) {
      await publish(queue, ...steps);
      await expect.poll(backlog, PATIENT).toEqual(expected);
    },
    async holderId() {
      return String((await parked.list()).find(({ followers }) => followers !== undefined)?.id);
    },
  };
}

const UNNUMBERED = withoutSequences(REDIS);
const THREE = ['a:1', 'a:2', 'a:3'];

for (const broker of [RABBITMQ, REDIS, JETSTREAM, SQS_FIFO, KAFKA].map(withoutSequences)) {
  it.skipIf(broker.mayLack)(`a parked message holds only its own aggregate on ${broker.name}`, async () => {
    const { send, parked, broken, effects, onParked } = await start(broker, ['a:1']);
    await send([...THREE, 'b:1'], { parked: 1, waiting: 2 });
    await expect.poll(effects, PATIENT).toEqual(['b:1']);
    broken.clear();
    expect(await parked.redrive()).toEqual({
      processed: [expect.any(String)],
      failed: [],
      followers: { processed: 2, waiting: 0 },
    });
    await send(['a:4'], { parked: 0, waiting: 0 });
    await expect.poll(effects, PATIENT).toEqual(['b:1', ...THREE, 'a:4']);
    expect(onParked).toHaveBeenCalledOnce();
  });
}

describe.skipIf(REDIS.mayLack).each([
  ['PostgreSQL', undefined],
  ['SQLite', 'SQLite'],
] as const)('a held aggregate on %s', (_, database) => {
  async function held(behavior?: Behavior, broker = UNNUMBERED) {
    const consumer = await start(broker, ['a:1'], behavior, database);
    await consumer.send(THREE, { parked: 1, waiting: 2 });
    const id = await consumer.holderId();
    const followers = (await consumer.parked.list({ heldBy: id })).map((follower) => follower.id);
    return { ...consumer, id, followers };
  }

  it('lists its holder, and its followers only on request', async () => {
    const { parked, id } = await held();
    expect(await parked.list()).toMatchObject([{ id, followers: 2, error: expect.stringContaining('no address') }]);
    expect(await parked.failures()).toMatchObject([{ count: 1 }]);
    const followers = await parked.list({ heldBy: id });
    expect(followers).toMatchObject([
      { heldBy: id, attempts: 0 },
      { heldBy: id, attempts: 0 },
    ]);
    expect(followers.map(({ body }) => JSON.parse(String(body)).step)).toEqual(['a:2', 'a:3']);
  });

  it('degrades health until it is resolved, also in a process that starts later', async () => {
    const { parked, id, health, broken, startProcess } = await held({ inbox: { stalledAfterMs: 1000 } });
    const degraded = {
      status: 'degraded',
      conditions: ['blocked'],
      reasons: [expect.stringMatching(new RegExp(`parked message ${id} .*"ledger", with 2 waiting`))],
    };
    await expect.poll(health, PATIENT).toMatchObject(degraded);
    const other = (await startProcess()).get(InboxHealthService);
    expect(other.check()).toMatchObject(degraded);
    broken.clear();
    await parked.redrive();
    expect(health().status).toBe('up');
    await expect.poll(() => other.check().status, PATIENT).toBe('up');
  });

  it('stays held if the redrive fails', async () => {
    const { parked, id, effects } = await held();
    expect(await parked.redrive()).toEqual({ processed: [], failed: [id], followers: { processed: 0, waiting: 2 } });
    expect(await effects()).toEqual([]);
  });

  it('continues after a discard, which drops only the holder', async () => {
    const { parked, effects, backlog } = await held();
    expect(await parked.discard({})).toBe(1);
    expect(await effects()).toEqual(['a:2', 'a:3']);
    expect(await backlog()).toEqual({ parked: 0, waiting: 0 });
  });

  it('loses a follower only to a discard that names it', async () => {
    const { parked, followers, effects, broken } = await held();
    expect(await parked.discard({ ids: followers.slice(0, 1) })).toBe(1);
    expect(await effects()).toEqual([]);
    broken.clear();
    await parked.redrive();
    expect(await effects()).toEqual(['a:1', 'a:3']);
  });

  it('continues after a release, and takes the released message back only out of order', async () => {
    const { parked, id, followers, effects, broken, health, send } = await held();
    expect(await parked.release({ ids: followers })).toBe(0);
    expect(await parked.release({}, byHand)).toBe(1);
    expect(health().status).toBe('up');
    await send(['a:4'], { parked: 1, waiting: 0 });
    await expect.poll(effects, PATIENT).toEqual(['a:2', 'a:3', 'a:4']);
    broken.clear();
    expect(await parked.redrive()).toEqual({ processed: [], failed: [id], leftOut: [id] });
    expect(await parked.list()).toMatchObject([{ attempts: 1, error: expect.stringContaining('no address') }]);
    await parked.redrive({}, {}, { allowOutOfOrder: true });
    expect(await effects()).toEqual(['a:2', 'a:3', 'a:4', 'a:1']);
    expect(await parked.operations()).toContainEqual(expect.objectContaining({ action: 'inbox-release', affected: 1 }));
  });

  it('makes a failing follower the holder', async () => {
    const { parked, id, followers, effects, broken, onParked } = await held();
    broken.clear();
    broken.add('a:2');
    const result = { processed: [id], failed: [followers[0]], followers: { processed: 0, waiting: 1 } };
    expect(await parked.redrive()).toEqual(result);
    expect(await parked.list()).toMatchObject([{ id: followers[0], followers: 1, attempts: 1 }]);
    await expect.poll(() => onParked).toHaveBeenCalledTimes(2);
    broken.clear();
    await parked.redrive();
    expect(await effects()).toEqual(THREE);
  });

  it('makes a follower the holder if a guard rejects it', async () => {
    let rejected = '';
    const { parked, followers, effects } = await held({ guard: (step) => step !== rejected });
    rejected = 'a:2';
    await parked.discard({});
    expect(await effects()).toEqual([]);
    expect(await parked.list()).toMatchObject([{ id: followers[0], error: expect.stringContaining('A guard') }]);
  });

  it('lets a redrive of a follower pass the holder only if the operator allows it', async () => {
    const { parked, followers, effects, work } = await held();
    const ids = followers.slice(0, 1);
    expect(await parked.redrive({ ids })).toMatchObject({ processed: [], leftOut: ids });
    expect(work).toHaveBeenCalledOnce();
    await parked.redrive({ ids }, {}, { allowOutOfOrder: true });
    expect(await effects()).toEqual(['a:2']);
  });

  it('keeps its order when the process that removed the holder has ended', async () => {
    const { parked, id, followers, effects, send, service } = await held();
    await service.get(DataSource).query(`delete from processed_events_failed where id = ${id}`);
    await send(['a:4'], { parked: 1, waiting: 2 });
    const [first] = await parked.list();
    expect(first).toMatchObject({ id: followers[0], followers: 2, attempts: 0 });
    const [{ cause } = { cause: '' }] = await parked.failures();
    expect([await parked.discard({}), await parked.discard({ cause })]).toEqual([0, 0]);
    await parked.redrive();
    expect(await effects()).toEqual(['a:2', 'a:3', 'a:4']);
  });

  it('is erased with its followers', async () => {
    const { service, send, effects } = await held();
    const erased = await service.get(InboxService).erase({ aggregateType: 'order', aggregateId: 'a', ...byHand });
    expect(erased.parked).toBe(3);
    await send(['a:4'], { parked: 0, waiting: 0 });
    await expect.poll(effects, PATIENT).toEqual(['a:4']);
  });

  it('is not held by a stale event, also not by one that turns out to be stale as a follower', async () => {
    const { send, parked, broken, effects } = await start(REDIS, ['a:7'], {}, database);
    await send(['a:5'], { parked: 0, waiting: 0 });
    await expect.poll(effects, PATIENT).toEqual(['a:5']);
    await send(['a:1', 'a:6', 'a:7'], { parked: 2, waiting: 0 });
    await send(['a:2'], { parked: 2, waiting: 1 });
    await send(['a:8'], { parked: 2, waiting: 2 });
    broken.clear();
    await parked.redrive();
    expect(await effects()).toEqual(['a:5', 'a:6', 'a:7', 'a:8']);
    expect((await parked.list()).map(({ followers }) => followers)).toEqual([undefined, undefined]);
  });

  it('takes a released message with a sequence back if nothing has passed it', async () => {
    const { send, parked, broken, effects } = await start(REDIS, ['a:1'], {}, database);
    await send(['a:1'], { parked: 1, waiting: 0 });
    await parked.release({});
    broken.clear();
    await parked.redrive();
    expect(await effects()).toEqual(['a:1']);
  });
});

describe.skipIf(REDIS.mayLack)('a held aggregate under concurrency', () => {
  it('applies every event in order while two operators redrive under traffic', async () => {
    const steps = Array.from({ length: 120 }, (_, index) => `${'abc'[index % 3]}:${index + 1}`);
    const failsOnce = new Set(steps.filter((_, index) => index % 7 === 0));
    const work = (step: string): void => {
      if (failsOnce.delete(step)) throw new NonRetryableError('not yet');
    };
    const [queue, ledger] = [await UNNUMBERED.open(), await openLedger()];
    const replica = () => ledger.start(queue.consumer({ activeConsumer: true }), { work });
    const services = [await replica(), await replica()];
    const operate = async (parked: ParkedMessageService): Promise<void> => {
      while ((await ledger.effects()).length < steps.length) await parked.redrive();
    };
    await Promise.all([publish(queue, ...steps), ...services.map((one) => operate(one.get(ParkedMessageService)))]);
    const byAggregate = (list: string[]) => list.toSorted((one, other) => one.charCodeAt(0) - other.charCodeAt(0));
    expect(byAggregate(await ledger.effects())).toEqual(byAggregate(steps));
  });

  it.each(['discard', 'release'] as const)('lets a %s wait for a redrive that is running', async (action) => {
    const finish = gate();
    let isRedriving = false;
    const { send, parked, broken, effects, work, service } = await start(UNNUMBERED, ['a:1'], {
      work: (step) => isRedriving && step === 'a:1' && finish.opened,
    });
    await send(['a:1', 'a:2'], { parked: 1, waiting: 1 });
    broken.clear();
    isRedriving = true;
    const redrive = parked.redrive();
    await expect.poll(() => work.mock.calls, PATIENT).toHaveLength(2);
    // The running handler does not stop the queue.
    await send(['a:3'], { parked: 1, waiting: 2 });
    const other = parked[action]({});
    await expect.poll(() => waitingForLocks(service.get(DataSource)), PATIENT).toHaveLength(1);
    finish.open();
    await Promise.all([redrive, other]);
    expect(await effects()).toEqual(THREE);
  });

  it('runs an event whose holder is removed while the event is being parked', async () => {
    const { send, effects, service, backlog } = await start(UNNUMBERED, ['a:1']);
    await send(['a:1'], { parked: 1, waiting: 0 });
    const dataSource = service.get(DataSource);
    await dataSource.transaction(async (manager) => {
      await manager.query('delete from processed_events_failed');
      await send(['a:2'], { parked: 1, waiting: 0 });
      await expect.poll(() => waitingForLocks(dataSource), PATIENT).toHaveLength(1);
    });
    await expect.poll(effects, PATIENT).toEqual(['a:2']);
    expect(await backlog()).toEqual({ parked: 0, waiting: 0 });
  });

  it('does not bring back a message that is erased while its redrive fails', async () => {
    let erase = async (): Promise<unknown> => undefined;
    const guard = async (): Promise<boolean> => erase().then(() => true);
    const { send, parked, service, work } = await start(UNNUMBERED, ['a:1'], { guard });
    await send(['a:1'], { parked: 1, waiting: 0 });
    erase = () => service.get(InboxService).erase({ aggregateType: 'order', aggregateId: 'a', ...byHand });
    expect(await parked.redrive()).toEqual({ processed: [], failed: [] });
    expect(work).toHaveBeenCalledOnce();
    expect(await service.get(DataSource).query('select * from processed_events_failed')).toEqual([]);
  });
});

function waitingForLocks(dataSource: DataSource): Promise<unknown[]> {
  return dataSource.query(
    "select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'",
  );
}

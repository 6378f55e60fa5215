import { Redis } from 'ioredis';
import { InboxService, NonRetryableError, ParkedMessageService } from 'nestjs-transactional-outbox';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { byHand } from '../../../support/by-hand.js';
import { publishOne } from '../../transport/transport-events.js';
import { REDIS } from './brokers.js';
import { eventOf, openLedger } from './ledger.js';

/** Sends events with ascending ids in one millisecond, as an outbox does for an array. The steps in `failing` are parked. */
async function start(
  steps: readonly string[],
  failing: readonly string[],
  { isOrdered = true, consumer = {}, numbered = [] as string[], emitted = steps, foreign = [] as string[] } = {},
) {
  const [queue, ledger] = [await REDIS.open(), await openLedger()];
  const broken = new Set(failing);
  const work = (step: string): void => {
    if (broken.delete(step)) throw new NonRetryableError('no address');
  };
  const service = await ledger.start(queue.consumer(), { work, consumer });
  const parked = service.get(ParkedMessageService);
  const other = new RedisStreamsTransport({ redis: queue.url, stream: () => String(queue.name), source: '/other' });
  onTestFinished(() => other.close());
  for (const step of steps) {
    const [event, index] = [eventOf(step), emitted.indexOf(step)];
    const sequence = numbered.includes(step) ? event.envelope.sequence : undefined;
    const createdAt = new Date('2027-01-01');
    const id = `01a2d2e4-b713-72cd-9542-a7274bbef76${index}`;
    await publishOne(foreign.includes(step) ? other : queue.transport, {
      ...event,
      envelope: { ...event.envelope, id, sequence, createdAt, isOrdered },
    });
  }
  await expect.poll(ledger.effects, PATIENT).toHaveLength(steps.length - failing.length);
  await expect.poll(() => parked.list(), PATIENT).toHaveLength(failing.length);
  return { service, parked, effects: ledger.effects };
}

describe.skipIf(REDIS.mayLack)('a parked event without a sequence', () => {
  it('stays parked as stale if a newer one has passed it, unless the operator allows it', async () => {
    const { parked, effects } = await start(['a:1', 'a:2'], ['a:1']);
    expect(await parked.redrive()).toEqual({ processed: [], failed: [expect.any(String)] });
    expect(await parked.list()).toMatchObject([{ error: expect.stringMatching(/is stale.*--allow-out-of-order/) }]);
    await parked.redrive({}, {}, { allowOutOfOrder: true });
    expect(await effects()).toEqual(['a:2', 'a:1']);
  });

  it('is redriven after older ones of its aggregate and newer ones of others', async () => {
    const { parked, effects } = await start(['a:1', 'a:2', 'b:1'], ['a:1', 'a:2']);
    await parked.redrive();
    expect(await effects()).toEqual(['b:1', 'a:1', 'a:2']);
  });

  it('leaves no digest of its aggregate in the records after an erasure', async () => {
    const { service } = await start(['a:1', 'a:2', 'b:1'], ['a:1']);
    const erased = await service.get(InboxService).erase({ aggregateType: 'order', aggregateId: 'a', ...byHand });
    expect(erased).toMatchObject({ parked: 1, results: 0 });
    const records = 'select aggregate_digest from processed_events order by event_id';
    expect(await service.get(DataSource).query(records)).toEqual([
      { aggregate_digest: null },
      { aggregate_digest: expect.any(String) },
    ]);
  });

  it.each([{ isOrdered: false }, { consumer: { ordered: false } }, { consumer: { onStale: 'apply' } }])(
    'is redriven after a newer one with %j',
    async (options) => {
      const { parked, effects } = await start(['a:1', 'a:2'], ['a:1'], options);
      await parked.redrive();
      expect(await effects()).toEqual(['a:2', 'a:1']);
    },
  );
});

describe.skipIf(REDIS.mayLack)('a parked event of an aggregate that has events with and without a sequence', () => {
  it.each(['a:1', 'a:2'])('stays parked if a newer one has passed it and only %s is numbered', async (step) => {
    const { parked, effects } = await start(['a:1', 'a:2'], ['a:1'], { numbered: [step] });
    expect(await parked.redrive()).toEqual({ processed: [], failed: [expect.any(String)] });
    expect(await parked.list()).toMatchObject([{ error: expect.stringMatching(/is stale.*--allow-out-of-order/) }]);
    await parked.redrive({}, {}, { allowOutOfOrder: true });
    expect(await effects()).toEqual(['a:2', 'a:1']);
  });

  it.each(['a:1', 'a:2'])('is redriven after an older one if only %s is numbered', async (step) => {
    const { parked, effects } = await start(['a:1', 'a:2', 'b:3'], ['a:2'], { numbered: [step, 'b:3'] });
    await parked.redrive();
    expect(await effects()).toEqual(['a:1', 'b:3', 'a:2']);
  });

  it.each([[[]], [['a:1']], [['a:2']]])(
    'is redriven after one of another producer if %j is numbered',
    async (numbered) => {
      const { parked, effects } = await start(['a:1', 'a:2'], ['a:1'], { numbered, foreign: ['a:2'] });
      await parked.redrive();
      expect(await effects()).toEqual(['a:2', 'a:1']);
    },
  );

  it.each([{}, { keepResult: true }])(
    'is redriven after one that has a lower sequence and a later id, with %j',
    async (consumer) => {
      const steps = ['a:1', 'a:2'];
      const { parked, effects } = await start(steps, ['a:2'], {
        consumer,
        numbered: steps,
        emitted: steps.toReversed(),
      });
      await parked.redrive();
      expect(await effects()).toEqual(steps);
    },
  );
});

describe.skipIf(REDIS.mayLack)('a parked record of Debezium', () => {
  /** Parks the first of two records of one aggregate, and redrives it. Returns the effects. */
  async function redriveFirst(headers: object, consumer = {}) {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    const broken = new Set(['first']);
    const work = (step: string): void => {
      if (broken.delete(step)) throw new NonRetryableError('no address');
    };
    const service = await ledger.start(queue.consumer(), { work, consumer });
    const client = new Redis(queue.url);
    onTestFinished(() => client.disconnect());
    for (const [index, step] of ['first', 'second'].entries()) {
      const id = `01a2d2e4-b713-72cd-9542-a7274bbef76${index}`;
      const record = { id, eventType: 'order.placed', aggregateType: 'order', aggregateId: 'a', ...headers };
      await client.xadd(String(queue.name), '*', ...Object.entries(record).flat(), 'data', JSON.stringify({ step }));
    }
    const parked = service.get(ParkedMessageService);
    await expect.poll(ledger.effects, PATIENT).toHaveLength(1);
    await expect.poll(() => parked.list(), PATIENT).toHaveLength(1);
    await parked.redrive();
    return ledger.effects();
  }

  it('is not applied after a newer one of its aggregate', async () => {
    expect(await redriveFirst({ eventHeaders: '{}' })).toEqual(['second']);
  });

  it.each([
    ['its handler needs no order', { eventHeaders: '{}' }, { ordered: false }],
    ['it comes from another outbox, whose ids need not ascend', {}, {}],
  ])('is applied after a newer one if %s', async (_, headers, consumer) => {
    expect(await redriveFirst(headers, consumer)).toEqual(['second', 'first']);
  });
});

import { NonRetryableError, ParkedMessageService } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { toListed } from '../../../libs/outbox/src/operations/parked-messages/listed-messages.js';
import { REDIS } from '../../core/inbox/order/brokers.js';
import { openLedger, publish } from '../../core/inbox/order/ledger.js';

it.skipIf(REDIS.mayLack)('a preview on SQLite counts the followers, and a release selects only holders', async () => {
  const [queue, ledger] = [await REDIS.open(), await openLedger('SQLite')];
  const service = await ledger.start(queue.consumer(), {
    work: () => Promise.reject(new NonRetryableError('no address')),
  });
  const parked = service.get(ParkedMessageService);
  await publish(queue, 'a:1', 'a:2', 'a:3', 'unordered');
  await expect.poll(async () => (await parked.list()).map(({ followers }) => followers).sort()).toEqual([2, undefined]);
  const { holders } = await parked.holders(10);
  expect(holders).toMatchObject([{ aggregateId: 'a', followers: 2 }]);
  const holder = String(holders[0]?.id);
  const second = String((await parked.list({ heldBy: holder }))[0]?.id);
  const counts = await Promise.all([[holder], [holder, second], [second]].map((ids) => parked.countFollowers(ids)));
  expect(counts).toEqual([2, 1, 0]);
  expect(await parked.keys({}, 'release')).toMatchObject([{ id: holder }]);
});

it('a list reads the aggregate of a large message only from its headers', () => {
  const attributes = { specversion: '1.0', id: '1', source: '/s', type: 't', subject: 'A', aggregatetype: 'order' };
  const headers = Object.fromEntries(Object.entries(attributes).map(([name, value]) => [`ce_${name}`, value]));
  const row = { id: '1', consumer: 'stock', messageId: '1', eventType: 't', error: '', attempts: 1, source: 'queue' };
  const aggregateOf = (length: number, contentType: string, given = {}): string | undefined => {
    const body = Buffer.from(JSON.stringify({ ...attributes, data: { text: 'x'.repeat(length) } }));
    return toListed({ ...row, parkedAt: new Date(), contentType, headers: given, body }).aggregateId;
  };
  expect(aggregateOf(10, 'application/cloudevents+json')).toBe('A');
  expect(aggregateOf(300_000, 'application/cloudevents+json')).toBeUndefined();
  expect(aggregateOf(300_000, 'application/json', headers)).toBe('A');
});

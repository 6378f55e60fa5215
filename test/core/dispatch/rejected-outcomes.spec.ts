import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, inject, it, onTestFinished } from 'vitest';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { connectTestDatabase, createTestDatabase } from '../../support/database.js';
import { startOutboxQueue } from '../../support/outbox-queue.js';

it.each([{}, { mayBeOutage: true }])(
  "an error text outside the database's encoding is stored escaped, with the other outcomes: %j",
  async (outage) => {
    const admin = await createTestDatabase();
    const name = `latin_${randomUUID().replaceAll('-', '')}`;
    await admin.query(`create database ${name} template template0 encoding 'LATIN1' locale 'C'`);
    const database = connectTestDatabase(inject('adminDatabaseUrl'), name);
    const queue = await startOutboxQueue({ database });
    onTestFinished(async () => {
      await queue.close();
      await Promise.all([database.drop(), admin.drop()]);
    });
    const [bad] = await queue.emitUnordered(5);
    const transport = new MemoryTransport({
      respond: ({ envelope }) =>
        envelope.id === bad ? { kind: 'retry', error: '在庫 💥', ...outage } : { kind: 'delivered' },
    });
    const dispatcher = new BareDispatcher({ store: queue.openStore(), transport });
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 4, leaseLost: 0 });
    expect(await queue.deliveries()).toMatchObject([
      { eventId: bad, hasLease: false, error: String.raw`\u{5728}\u{5eab} \u{1f4a5}` },
    ]);
    expect(dispatcher.logger.lines.join()).not.toContain('unavailable');
  },
);

it('an outcome that the database rejects holds back only the later events of its aggregate', async () => {
  const queue = await startOutboxQueue();
  onTestFinished(() => queue.close());
  const [, rejected, follower] = await queue.emitOrdered('a', 3);
  await queue.emitOrdered('b', 3);
  await queue.emitUnordered(3);
  await queue.database.query(`
    create function refuse() returns trigger language plpgsql as $$ begin raise 'not this one'; end $$;
    create trigger refuse before delete on outbox_delivery for each row when (old.event_id = '${rejected}')
    execute function refuse()`);
  const dispatcher = new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport() });
  await dispatcher.drain();
  expect(await queue.deliveries()).toMatchObject([{ eventId: rejected }, { eventId: follower }]);
  expect(dispatcher.logger.lines.join()).toContain(`the database rejected an outcome`);

  await queue.database.query('drop trigger refuse on outbox_delivery');
  await queue.expireLeases();
  expect(await dispatcher.drain()).toMatchObject({ delivered: 2 });
});

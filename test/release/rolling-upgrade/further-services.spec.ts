import { expect, it } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { eventually } from '../../support/eventually.js';
import { PATIENT } from './programs.js';
import { setUpServices, testStaleEvent, testUpgrade } from './two-services.js';

testUpgrade('sender');
testStaleEvent({ sender: 'old', receiver: 'new' });

it.skipIf(rabbitmq.mayLack)(
  "the last release's sender keeps an event until the route takes its type",
  { timeout: 300_000 },
  async () => {
    const { databases, start } = await setUpServices();
    const unaware = await start('receiver', 'new', { HTTP_TYPE: 'order.placed' });
    await start('sender', 'old', { FIRST: '1', LAST: '2' });
    await eventually(async () => {
      expect(await databases.sender.query("select from outbox_delivery where last_error like '%503%'")).toHaveLength(1);
    }, PATIENT);
    await unaware.kill('SIGTERM');
    await start('receiver', 'new');
    await eventually(async () => {
      const booked = await databases.receiver.query("select step from booking where way = 'http' order by id");
      expect(booked).toEqual([{ step: 1 }, { step: 2 }]);
    }, PATIENT);
  },
);

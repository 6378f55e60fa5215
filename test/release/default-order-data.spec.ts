import { Controller } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import {
  DeadLetterService,
  EventLogService,
  Inbox,
  InboxEnvelope,
  OutboxHealthService,
  ParkedMessageService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { OrderNoted } from '../support/outbox-app.js';
import type { OutboxQueue } from '../support/outbox-queue.js';
import { CHANGE, DATABASES, releasesSince, useUpgraded } from './released-files.js';

const WRITTEN = DATABASES.filter(({ release }) => releasesSince('0.11.0').includes(release));

@Controller()
class Statements {
  readonly steps: number[] = [];

  @EventPattern('purse.booked')
  @Inbox('statements')
  book(@InboxEnvelope() { payload }: ReceivedEvent) {
    this.steps.push(Object(payload).step);
  }
}

const envelopesOf = ({ accepted }: MemoryTransport, id: string) =>
  accepted.map(({ envelope }) => envelope).filter(({ aggregateId }) => aggregateId === id);
const stepsOf = (transport: MemoryTransport, id: string) =>
  envelopesOf(transport, id).map(({ payload }) => Object(payload).step);

// The data of 0.11.0/write-database.mjs.
describe.each(WRITTEN)('the events without a sequence in $dump of $release', (released) => {
  let app: OutboxQueue;
  let bank: MemoryTransport;
  let bulletins: MemoryTransport;
  const start = useUpgraded(released);
  beforeEach(async () => {
    [bank, bulletins] = [new MemoryTransport(), new MemoryTransport()];
    app = await start(
      {
        destinations: { bank: { transport: bank }, bulletins: { transport: bulletins } },
        routes: [{ events: [OrderNoted], to: ['bank', 'bulletins'] }],
      },
      [{ module: class StatementsModule {}, controllers: [Statements] }],
    );
    await app.dispatcher.drain();
  });
  afterEach(() => app.close());

  async function redrive(aggregateId: string, options = {}) {
    await app.module.get(DeadLetterService).redrive({ aggregateId }, CHANGE, options);
    await app.dispatcher.drain();
  }

  it('arrive in commit order', () => {
    expect(stepsOf(bank, 'by-commit')).toEqual([2, 3]);
  });

  it('wait for a dead letter only at the destination that keeps their order', async () => {
    expect(stepsOf(bank, 'partly-ordered')).toEqual([]);
    await redrive('partly-ordered');
    expect([stepsOf(bank, 'partly-ordered'), stepsOf(bulletins, 'partly-ordered')]).toEqual([[1, 2, 3], [1]]);
  });

  it('stay stale if a later commit has passed them', async () => {
    await redrive('passed');
    expect(stepsOf(bank, 'passed')).toEqual([]);
    await redrive('passed', { allowOutOfOrder: true });
    expect(stepsOf(bank, 'passed')).toEqual([1]);
  });

  it("keep an operator's permission to arrive out of order, and its entry in the audit log", async () => {
    const [envelope] = envelopesOf(bank, 'allowed');
    expect(envelope).toMatchObject({ payload: { step: 1 }, headers: { 'allow-out-of-order': envelope?.id } });
    const timeline = await app.module.get(EventLogService).timeline(String(envelope?.id));
    expect(timeline?.steps.map(({ text }) => text).join('\n')).toMatch(
      /released.*default order.*Redriven.*default order/s,
    );
  });

  it('keep their order and their marks for Debezium when they become due', async () => {
    await app.database.query(`update outbox_event_scheduled set due_at = now() where aggregatetype = 'purse'`);
    await app.dispatcher.drain();
    expect(stepsOf(bank, 'ordered-later')).toEqual([2, 3]);
    const areOrdered = (transport: MemoryTransport) =>
      envelopesOf(transport, 'ordered-later').map(({ isOrdered }) => isOrdered === true);
    expect([...areOrdered(bank), ...areOrdered(bulletins)]).toEqual([true, true, false, false]);
    const published = await app.database.query(
      `select aggregateid from outbox_event where aggregatetype = 'purse' and is_private is not true order by 1`,
    );
    expect(published).toEqual([{ aggregateid: 'public' }, { aggregateid: 'public-later' }]);
  });

  it('are still reported if a listener has missed them', async () => {
    const { destinations } = await app.module.get(OutboxHealthService).check();
    expect(destinations.find(({ destination }) => destination === 'purse-index')).toMatchObject({
      conditions: ['missed events'],
    });
  });

  it('stay parked, because a newer one may have been applied, unless the operator allows it', async () => {
    const [parked, { steps }] = [app.module.get(ParkedMessageService), app.module.get(Statements)];
    const messages = await parked.list({ consumer: 'statements' });
    expect(await parked.redrive({ consumer: 'statements' }, CHANGE)).toMatchObject({ leftOut: [messages[0]?.id] });
    expect(await parked.list({ consumer: 'statements' })).toEqual(messages);
    expect(steps).toEqual([]);
    await parked.redrive({ consumer: 'statements' }, CHANGE, { allowOutOfOrder: true });
    expect(steps).toEqual([1]);
  });
});

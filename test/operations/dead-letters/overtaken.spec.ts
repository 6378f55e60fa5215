import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import {
  DeadLetterService,
  DestinationService,
  NonRetryableError,
  OnOutboxEvent,
  PartitionService,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { changed, type OrderApp, OrderChanged, startOrderApp } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { noted, OrderStep, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { DAY_MS, makeDay, partitionOf } from '../../support/partitioned-log.js';

const REFUSED = { kind: 'dead', error: 'no address' } as const;
const ALLOW = '--allow-out-of-order';

function outbox({ database }: OutboxApp, ...words: string[]) {
  return outboxHere([...words, '--reason', 'test', '--yes'], { env: { DATABASE_URL: database.url } });
}

/** Returns the id of an event that has become a dead letter. */
async function fail(app: OrderApp, event: object): Promise<string> {
  app.answers.push(REFUSED);
  const [id = ''] = await app.emit(event);
  await app.delivered();
  return id;
}

describe.each(['delete', 'keep', 'archive'] as const)('with completion %s, an overtaken event', (completion) => {
  async function start() {
    const app = await startOrderApp({ outbox: { completion } });
    const id = await fail(app, changed('a', 1));
    await app.emit(changed('a', 2));
    await outbox(app, 'keys', 'release', '--all');
    expect(await app.delivered()).toEqual([2]);
    return { app, id, named: expect.stringMatching(`Left out: 1 event .*${id} of order a at memory.*${ALLOW}`) };
  }

  it('is left out of a redrive and named, unless the operator allows it', async () => {
    const { app, named } = await start();
    expect(await app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand)).toBe(0);
    await fail(app, changed('b', 10));
    expect(await outbox(app, 'dead-letters', 'redrive', '--all', '--limit', '1')).toMatchObject({
      code: 1,
      out: named,
    });
    expect(await outbox(app, 'dead-letters', 'redrive', '--all')).toMatchObject({ code: 1, err: named });
    expect(await app.delivered()).toEqual([2, 10]);
    expect(await outbox(app, 'dead-letters', 'redrive', '--all', ALLOW)).toMatchObject({ code: 0 });
    expect(await app.delivered()).toEqual([2, 10, 1]);
  });

  it('is left out of a redrive after retention has deleted the newer event', async () => {
    const { app, named } = await start();
    await app.emit(changed('b', 10));
    await app.delivered();
    await fail(app, changed('b', 11));
    await outbox(app, 'keys', 'release', '--all');
    expect(await app.module.get(RetentionService).prune({ olderThanMs: 0 })).toMatchObject({ events: 2 });
    expect(await outbox(app, 'dead-letters', 'redrive', '--all')).toMatchObject({ code: 1, out: named });
    expect(await app.delivered()).toEqual([2, 10, 11]);
    expect(await outbox(app, 'dead-letters', 'redrive', '--all', ALLOW)).toMatchObject({ code: 0 });
    expect(await app.delivered()).toEqual([2, 10, 11, 1]);
  });

  it('is left out of a replay after its discard, unless the operator allows it', async () => {
    const { app, id, named } = await start();
    await outbox(app, 'dead-letters', 'discard', '--all');
    expect(await app.module.get(ReplayService).replay({ eventIds: [id] }, byHand)).toBe(0);
    expect(await outbox(app, 'replay', '--all', '--include-discarded')).toMatchObject({ code: 1, out: named });
    expect(await app.delivered()).toEqual([2, 2]);
    expect(await outbox(app, 'replay', id, ALLOW)).toMatchObject({ code: 0 });
    expect(await app.delivered()).toEqual([2, 2, 1]);
  });
});

describe('a released dead letter is left out of a redrive', () => {
  async function expectLeftOut(app: OrderApp): Promise<void> {
    const result = await outbox(app, 'dead-letters', 'redrive', '--all');
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining('Left out: 1 event') });
  }

  it('if the event that passed it was emitted earlier and committed later', async () => {
    const app = await startOrderApp();
    const slow = await app.begin();
    await slow.emit(changed('a', 2));
    await fail(app, changed('a', 1));
    await slow.commit();
    await outbox(app, 'keys', 'release', '--all');
    expect(await app.delivered()).toEqual([2]);
    await expectLeftOut(app);
  });

  it('if the partition of the newer event has been dropped', async () => {
    const app = await startOrderApp();
    const partitions = app.module.get(PartitionService);
    await partitions.partition();
    await fail(app, changed('a', 1));
    const [newer] = await app.emit(changed('a', 2));
    await outbox(app, 'keys', 'release', '--all');
    expect(await app.delivered()).toEqual([2]);
    await makeDay(app, 3);
    const oldId = `${(Date.now() - 3 * DAY_MS).toString(16).padStart(12, '0')}70008000000000000000`;
    await app.database.query('update outbox_event set id = $1 where id = $2', [oldId, newer]);
    expect(await partitions.maintain({ deliveredForMs: 0 })).toMatchObject({ dropped: [partitionOf(3)] });
    await expectLeftOut(app);
  });

  it('if the newer event has been replayed into a pause', async () => {
    const app = await startOrderApp();
    await fail(app, changed('a', 1));
    const eventIds = await app.emit(changed('a', 2));
    await outbox(app, 'keys', 'release', '--all');
    expect(await app.delivered()).toEqual([2]);
    await app.module.get(DestinationService).pause('memory', byHand);
    expect(await app.module.get(ReplayService).replay({ eventIds }, byHand)).toBe(1);
    await expectLeftOut(app);
  });
});

describe('a deferred event that was released and then became a dead letter', () => {
  it('is left out of a redrive if a newer event waits in a pause, because it has lost its place', async () => {
    const app = await startOrderApp();
    app.answers.push({ kind: 'defer', reason: 'not yet', delayMs: 60_000 }, REFUSED);
    await app.emit(changed('a', 1));
    await app.delivered();
    await outbox(app, 'keys', 'release', '--aggregate-type', 'order', '--aggregate-id', 'a');
    await app.makeDue();
    await app.delivered();
    await app.module.get(DestinationService).pause('memory', byHand);
    await app.emit(changed('a', 2));
    await outbox(app, 'dead-letters', 'redrive', '--all');
    app.answers.push({ kind: 'defer', reason: 'not yet', delayMs: 60_000 });
    await app.module.get(DestinationService).resume('memory', byHand);
    await expect.poll(() => app.makeDue().then(app.delivered)).toContain(2);
    await app.makeDue();
    expect(await app.delivered()).toEqual([2]);
  });

  it('is left out of a redrive', async () => {
    const app = await startOrderApp();
    app.answers.push({ kind: 'defer', reason: 'not yet', delayMs: 60_000 });
    await app.emit(changed('a', 1), changed('a', 2));
    await app.delivered();
    await outbox(app, 'keys', 'release', '--aggregate-type', 'order', '--aggregate-id', 'a');
    expect(await app.delivered()).toEqual([2]);
    app.answers.push(REFUSED);
    await app.makeDue();
    await app.delivered();
    const result = await outbox(app, 'dead-letters', 'redrive', '--all');
    expect(await app.delivered()).toEqual([2]);
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining('Left out: 1 event') });
  });
});

describe('a redrive needs no permission for', () => {
  async function redriven(app: OrderApp): Promise<number[]> {
    expect(await outbox(app, 'dead-letters', 'redrive', '--all')).toMatchObject({ code: 0 });
    return app.delivered();
  }

  it('an unordered event', async () => {
    const app = await startOrderApp();
    const note = noted(randomUUID());
    await fail(app, note);
    await app.emit(note);
    await app.delivered();
    expect(await redriven(app)).toHaveLength(2);
  });

  it('a dead letter that still blocks its aggregate', async () => {
    const app = await startOrderApp();
    await fail(app, changed('a', 1));
    await app.emit(changed('a', 2));
    expect(await redriven(app)).toEqual([1, 2]);
  });

  it('a released dead letter whose newer events only wait in a pause', async () => {
    const app = await startOrderApp();
    await fail(app, changed('a', 1));
    await app.module.get(DestinationService).pause('memory', byHand);
    await app.emit(changed('a', 2));
    await outbox(app, 'keys', 'release', '--all');
    await app.emit(changed('a', 3));
    await app.delivered();
    await redriven(app);
    await app.module.get(DestinationService).resume('memory', byHand);
    await expect.poll(app.delivered).toEqual([1, 2, 3]);
  });

  it('dead letters that only other dead letters and discarded events have passed', async () => {
    const app = await startOrderApp();
    for (const step of [1, 2, 3]) {
      await fail(app, changed('a', step));
      await outbox(app, 'keys', 'release', '--all');
    }
    await outbox(app, 'dead-letters', 'discard', '3');
    await fail(app, changed('a', 4));
    await app.emit(changed('a', 5));
    expect(await redriven(app)).toEqual([1, 2, 4, 5]);
  });

  it('a failed mail, although another listener has had later events of the aggregate', async () => {
    const mails: number[] = [];
    @Injectable()
    class Mail {
      isDown = true;

      @OnOutboxEvent('mail', OrderChanged, { transaction: false, ordered: true })
      async send({ step }: OrderChanged): Promise<void> {
        if (this.isDown) throw new NonRetryableError('mailbox full');
        mails.push(step);
      }

      @OnOutboxEvent('ledger', OrderChanged, OrderStep, { ordered: true })
      book(): Promise<void> {
        return Promise.resolve();
      }
    }
    const app = closedAfterTest(await startOutboxApp({ providers: [Mail], outbox: { listeners: true } }));
    await app.outbox.transaction(() => app.outbox.emit([changed('a', 1), step('a', 2)]));
    await app.dispatcher.drain();
    app.module.get(Mail).isDown = false;
    expect(await outbox(app, 'dead-letters', 'redrive', '--destination', 'mail')).toMatchObject({ code: 0 });
    await app.dispatcher.drain();
    expect(mails).toEqual([1]);
  });
});

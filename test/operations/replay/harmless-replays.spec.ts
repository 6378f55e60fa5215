import { Injectable } from '@nestjs/common';
import { DeadLetterService, InboxModule, OnOutboxEvent, ReplayService } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { changed, OrderChanged, startOrderApp } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

const DAY_MS = 86_400_000;
const ORDERS = { aggregateType: 'order' };

function outbox({ database }: OutboxApp, ...words: string[]) {
  return outboxHere([...words, '--reason', 'test', '--yes'], { env: { DATABASE_URL: database.url } });
}

function age({ database }: OutboxApp, days: number): Promise<unknown> {
  return database.query(`update outbox_event set created_at = created_at - interval '${days} days'`);
}

/** One event has reached a listener with a transaction and a mail listener. */
async function startShop() {
  const runs: string[] = [];
  @Injectable()
  class Listeners {
    @OnOutboxEvent('ledger', OrderChanged)
    async book(): Promise<void> {
      runs.push('ledger');
    }

    @OnOutboxEvent('mail', OrderChanged, { transaction: false, ordered: true })
    async mail(): Promise<void> {
      runs.push('mail');
    }
  }
  const imports = [InboxModule.forRoot({ migrate: 'auto' })];
  const app = closedAfterTest(await startOutboxApp({ imports, providers: [Listeners], outbox: { listeners: true } }));
  await app.outbox.transaction(() => app.outbox.emit(changed('a', 1)));
  await app.dispatcher.drain();
  expect(runs.splice(0).sort()).toEqual(['ledger', 'mail']);
  const ran = (): Promise<string[]> => app.dispatcher.drain().then(() => runs);
  return { app, ran, replays: app.module.get(ReplayService) };
}

describe('a replay that matches several destinations', () => {
  it.each(['--type order.changed', '--all'])('is refused by the command with %s, which lists them', async (flags) => {
    const { app, ran } = await startShop();
    const result = await outbox(app, 'replay', ...flags.split(' '));
    expect(result).toMatchObject({ code: 2, err: expect.stringMatching(/ledger.*mail.*Pass --destination/s) });
    expect(await ran()).toEqual([]);
    expect(await outbox(app, 'replay', '--type', 'order.changed', '--destination', 'mail')).toMatchObject({ code: 0 });
    expect(await ran()).toEqual(['mail']);
  });

  it('is refused from code too', async () => {
    await expect((await startShop()).replays.replay(ORDERS, byHand)).rejects.toThrow('one of: ledger, mail');
  });
});

describe('a replay of events that are older than the dedupe window', () => {
  it('is refused by the command and from code, unless repeats are allowed', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1));
    await app.delivered();
    await age(app, 31);
    const refusal = 'could be applied twice: 1 at memory';
    await expect(app.module.get(ReplayService).replay(ORDERS, byHand)).rejects.toThrow(refusal);
    expect(await outbox(app, 'replay', '--all')).toMatchObject({ code: 1, err: expect.stringContaining(refusal) });
    expect(await app.delivered()).toEqual([1]);
    for (const flags of [['--allow-repeats'], ['--dedupe-window', '60d']]) {
      expect(await outbox(app, 'replay', '--all', ...flags)).toMatchObject({ code: 0 });
      await app.delivered();
    }
    expect(await app.delivered()).toEqual([1, 1, 1]);
  });

  it("takes the window of the application's inbox", async () => {
    const inbox = InboxModule.forRoot({ migrate: 'auto', dedupeWindowMs: 2 * DAY_MS, longestRedeliveryMs: DAY_MS });
    const app = await startOrderApp({ imports: [inbox] });
    await app.emit(changed('a', 1));
    await app.delivered();
    await age(app, 3);
    await expect(app.module.get(ReplayService).replay(ORDERS, byHand)).rejects.toThrow('window of 2 days');
  });

  it('reaches a listener as long as it has the records', async () => {
    const { app, ran, replays } = await startShop();
    await age(app, 400);
    expect(await outbox(app, 'replay', '--destination', 'ledger')).toMatchObject({ code: 0 });
    expect(await ran()).toEqual([]);
    await app.database.query('delete from processed_events');
    await expect(replays.replay({ destination: 'ledger' }, byHand)).rejects.toThrow('1 at ledger');
  });

  it('cannot be completed by the redrive of its dead letter, unless repeats are allowed', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1));
    await app.delivered();
    app.answers.push({ kind: 'dead', error: 'no address' });
    await outbox(app, 'replay', '--all');
    await app.delivered();
    await age(app, 31);
    const refusal = 'could be applied twice: 1 at memory';
    await expect(app.module.get(DeadLetterService).redrive(ORDERS, byHand)).rejects.toThrow(refusal);
    const redrive = ['dead-letters', 'redrive', '--all'];
    expect(await outbox(app, ...redrive)).toMatchObject({ code: 1, err: expect.stringContaining(refusal) });
    expect(await outbox(app, ...redrive, '--allow-repeats')).toMatchObject({ code: 0 });
    expect(await app.delivered()).toEqual([1, 1]);
  });

  it.each(['discard', 'redrive'])('does not hinder the repair of an old dead letter by a %s', async (verb) => {
    const app = await startOrderApp();
    app.answers.push({ kind: 'dead', error: 'no address' });
    await app.emit(changed('a', 1));
    await app.delivered();
    await age(app, 400);
    expect(await outbox(app, 'dead-letters', verb, '--all')).toMatchObject({ code: 0 });
    if (verb === 'discard') await outbox(app, 'replay', '--all', '--include-discarded');
    expect(await app.delivered()).toEqual([1]);
  });
});

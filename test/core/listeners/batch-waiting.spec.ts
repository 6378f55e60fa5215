import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { OnOutboxEvent } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import {
  applied,
  byAccount,
  deliveries,
  entriesOf,
  ledgerStarter,
  listening,
  Posted,
  post,
  query,
} from './batch-app.js';
import { useApplications } from './listener-app.js';

const { start } = useApplications();
const startLedger = ledgerStarter(start);

/** Longer than a test may take, so a test fails if it has to wait for it. */
const NEVER_MS = 60_000;
const inLoop = () => ({ outbox: listening({ pollIntervalMs: NEVER_MS }) });

@Injectable()
class Witness {
  readonly seen: string[] = [];

  @OnOutboxEvent('witness', Posted)
  async note({ name }: Posted): Promise<void> {
    this.seen.push(name);
  }
}

describe('a single event for a batch listener', () => {
  it.each([
    ['at once without waitMs', {}],
    ['after waitMs', { waitMs: 30 }],
  ])('is delivered %s, with no poll', async (_, batch) => {
    const { app, ledger } = await startLedger({ batch }, inLoop());
    for (const name of ['a1', 'a2', 'b1']) {
      await post(app, [name]);
      await eventually(async () => expect(await applied(app)).toContain(name));
    }
    expect(ledger.calls).toEqual([['a1'], ['a2'], ['b1']]);
  });
});

describe('with waitMs', () => {
  it('events of separate transactions are collected in one batch, and other listeners do not wait', async () => {
    const { app: producer } = await startLedger({}, { providers: [Witness] });
    await post(producer, ['a1']);
    const { app, ledger } = await startLedger({ batch: { waitMs: NEVER_MS } }, { ...inLoop(), providers: [Witness] });
    await eventually(async () => expect(await deliveries(app)).toEqual({ a1: 'done 1' }));
    // The dispatcher may still be claiming after that event, and take the next one along.
    for (const name of ['b1', 'c1', 'd1', 'e1']) {
      await post(app, [name]);
      await eventually(() => expect(app.get(Witness).seen).toContain(name));
    }
    expect(ledger.calls.flat()).not.toContain('c1');
    await drain(app);
    expect(ledger.calls.at(-1)?.slice(-3)).toEqual(['c1', 'd1', 'e1']);
  });

  describe.each([
    ['many aggregates', entriesOf('abcdefghijklmnopqrstuvwxyz', 4)],
    ['a few busy aggregates', entriesOf('abc', 34)],
    ['one aggregate', entriesOf('a', 103)],
  ])('a backlog of %s', (_, names) => {
    const options = { batch: { size: 10, waitMs: NEVER_MS } };

    it('is delivered without waiting for waitMs', async () => {
      await post((await startLedger()).app, names);
      const { app } = await startLedger(options, { outbox: listening({ wakeUp: false, pollIntervalMs: NEVER_MS }) });
      await eventually(async () => expect(byAccount(await applied(app))).toEqual(byAccount(names)));
    });

    it('is delivered without waiting for waitMs when a wake-up arrives meanwhile', async () => {
      await post((await startLedger()).app, names);
      const { app, ledger } = await startLedger(options, { outbox: listening({ pollIntervalMs: 10 }) });
      // The last events may wait: they fill no batch.
      await eventually(() => expect(ledger.calls.flat().length).toBeGreaterThan(names.length - 10));
      await drain(app);
      await eventually(async () => expect(byAccount(await applied(app))).toEqual(byAccount(names)));
    });
  });

  it('a long backlog does not wait for waitMs after a short one has left a batch unfilled', async () => {
    const names = [...entriesOf('ab', 17), ...entriesOf('a', 60).slice(17)];
    await post((await startLedger()).app, names);
    const batch = { size: 10, waitMs: NEVER_MS };
    const { ledger } = await startLedger({ batch }, { outbox: listening({ pollIntervalMs: 10 }) });
    // The listener is slow, so that a poll arrives during each call.
    ledger.work = () => wait(50);
    await eventually(() => expect(ledger.calls.flat().length).toBeGreaterThan(names.length - 10));
  });

  it('a backlog that was set aside does not wait for waitMs if a poll arrives during its first claim', async () => {
    const { app: producer } = await startLedger();
    await post(producer, entriesOf('a', 30));
    await query(
      producer,
      `update outbox_delivery set is_waiting = id > head, has_waiters = id = head
        from (select min(id) as head from outbox_delivery) first;
      create function slow_down() returns trigger language plpgsql as 'begin perform pg_sleep(0.05); return null; end';
      create trigger slow_down after update on outbox_delivery execute function slow_down()`,
    );
    const batch = { size: 10, waitMs: NEVER_MS };
    const { ledger } = await startLedger({ batch }, { outbox: listening({ pollIntervalMs: 10 }) });
    await eventually(() => expect(ledger.calls.flat()).toHaveLength(30));
  });
});

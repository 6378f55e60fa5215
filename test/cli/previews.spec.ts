import { randomUUID } from 'node:crypto';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startDashboardApp } from '../dashboard/dashboard-app.js';
import { notes, startLate } from '../operations/backfill/late-destination.js';
import { byHand } from '../support/by-hand.js';
import { noted, skippable, step } from '../support/outbox-app.js';
import { outboxHere } from './outbox-cli.js';

const RETRYING = `attempts = 1, last_error = 'HTTP 500', available_at = now() + interval '1 hour'`;

function confirm(url: string, line: string, whileAsking: () => Promise<unknown>) {
  const reason = line.startsWith('retention') ? [] : ['--reason', 'test'];
  return outboxHere([...line.split(' '), '--url', url, ...reason], { answers: true, whileAsking });
}

async function start() {
  const app = await startDashboardApp();
  onTestFinished(() => app.close());
  return {
    ...app,
    change: (id: string | undefined, assignments: string) =>
      app.database.query(`update outbox_delivery set ${assignments} where event_id = $1`, [id]),
    eventsWhere: async (condition: string) =>
      (await app.database.query(`select event_id from outbox_delivery where ${condition} order by id`)).map(
        ({ event_id }) => event_id,
      ),
    cli: (line: string) => outboxHere([...line.split(' '), '--url', app.database.url]),
    confirm: (line: string, whileAsking: () => Promise<unknown>) => confirm(app.database.url, line, whileAsking),
  };
}

describe('a dry run counts what the command then changes', () => {
  it.each([
    ['dead-letters redrive --all', 'Redrive 2 dead letters', '2 dead letters redriven'],
    ['dead-letters redrive --all --allow-out-of-order', 'Redrive 3 dead letters', '3 dead letters redriven'],
    ['dead-letters discard --all', 'Discard 3 dead letters', '3 dead letters discarded'],
    ['keys release --all', 'Release 1 aggregate', '1 aggregate released'],
    ['events retry --destination shipping', 'Retry 1 event', '1 event due now'],
    ['events discard --destination shipping', 'Discard 2 pending events', '2 pending events discarded'],
    ['replay --all', 'Send 1 event', '1 queued'],
    ['erase --aggregate-type order --aggregate-id held', 'would erase 2 events', 'erased 2 events'],
  ])('%s', async (line, previewed, done) => {
    const app = await start();
    const [stale] = await app.emit(skippable('passed', 1), skippable('passed', 2));
    await app.change(stale, 'status = 1');
    await app.dispatcher.drain();
    const [holder, , unordered, retrying] = await app.emit(step('held', 1), step('held', 2), ...notes(2));
    await app.change(holder, 'status = 1, holds_key = true');
    await app.change(unordered, 'status = 1');
    await app.change(retrying, RETRYING);
    expect((await app.cli(`${line} --dry-run`)).out).toContain(previewed);
    expect((await app.cli(`${line} --yes --reason test`)).out).toContain(done);
  });

  it('a replay of more than --at-most events is refused in its dry run too', async () => {
    const app = await start();
    await app.emit(...notes(2));
    await app.dispatcher.drain();
    expect(await app.cli('replay --all --at-most 1 --dry-run')).toMatchObject({
      code: 2,
      err: expect.stringContaining('more than 1'),
    });
  });
});

describe('if the data changes while the prompt is open', () => {
  it('a redrive with a limit does not move on to the next dead letter', async () => {
    const app = await start();
    const [first, second] = await app.emit(...notes(2));
    for (const id of [first, second]) await app.change(id, 'status = 1');
    await app.confirm('dead-letters redrive --all --limit 1', () => app.change(first, 'status = 0'));
    expect(await app.eventsWhere('status = 1')).toEqual([second]);
  });

  it('a redrive keeps leaving out what it has named as left out', async () => {
    const app = await start();
    const [stale, newer, other] = await app.emit(skippable('A', 1), skippable('A', 2), noted(randomUUID()));
    for (const id of [stale, other]) await app.change(id, 'status = 1');
    await app.confirm('dead-letters redrive --all', () => app.cli(`events discard ${newer} --yes --reason test`));
    expect(await app.eventsWhere('status = 1')).toEqual([stale]);
  });

  it('a retry skips an event that has failed since', async () => {
    const app = await start();
    const [counted, later] = await app.emit(...notes(2));
    await app.change(counted, RETRYING);
    await app.confirm('events retry --destination shipping', () => app.change(later, RETRYING));
    expect(await app.eventsWhere('available_at > now()')).toEqual([later]);
  });

  it('a replay skips a dead letter that has been delivered since', async () => {
    const app = await start();
    const [dead, delivered] = await app.emit(...notes(2));
    await app.change(dead, 'status = 1');
    await app.dispatcher.drain();
    await app.confirm('replay --all', () => app.change(dead, 'status = 0').then(() => app.dispatcher.drain()));
    expect(await app.eventsWhere('true')).toEqual([delivered]);
  });

  it('a cancel leaves an event that has become due since', async () => {
    const app = await start();
    const id = await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()), { delayMs: 3_600_000 }));
    const { code } = await app.confirm(`events cancel ${id}`, async () => {
      await app.database.query('update outbox_event_scheduled set due_at = now()');
      await app.dispatcher.drain();
    });
    expect([code, app.shipping.accepted.length]).toEqual([1, 1]);
  });

  it('an erasure that would delete more is refused', async () => {
    const app = await start();
    await app.emit(step('A', 1));
    const erase = 'erase --aggregate-type order --aggregate-id A';
    expect((await app.confirm(erase, () => app.emit(step('A', 2)))).err).toContain('more data than the preview');
    expect(await app.eventsWhere('true')).toHaveLength(2);
    expect((await app.confirm(erase, () => app.dispatcher.drain())).out).toContain('erased 2 events');
  });

  it('retention keeps an event that has reached the age since', async () => {
    const app = await start();
    await app.emit(...notes(1));
    await app.dispatcher.drain();
    await app.database.query("update outbox_event set created_at = now() - interval '2 hours'");
    const isTwoSecondsOld =
      "select from outbox_event where created_at between now() - interval '1 hour' and now() - interval '2 seconds'";
    const { out } = await app.confirm('retention run --older-than 2s', async () => {
      await app.emit(...notes(1));
      await app.dispatcher.drain();
      await expect.poll(() => app.database.query(isTwoSecondsOld)).toHaveLength(1);
    });
    expect(out).toContain('1 event and');
  });

  it('a backfill skips the events that were emitted since, and says so', async () => {
    const app = await startLate();
    await app.emit(...notes(2));
    const { out, err } = await confirm(app.database.url, 'backfill late --type order.noted', () =>
      app.emit(...notes(1)),
    );
    expect([out, err]).toEqual(['2 queued.\n', expect.stringContaining('Send 2 events')]);
    expect(err).toContain('still lacks 1 event from after the preview');
  });
});

describe('if the data changes while a dialog is open', () => {
  it('a replay that would send other events is refused', async () => {
    const app = await start();
    const [dead, pruned] = await app.emit(...notes(3));
    await app.change(dead, 'status = 1');
    await app.dispatcher.drain();
    const { selection, digest } = Object(await (await app.post('replay/preview', { type: 'order.noted' })).json());
    await app.database.query('delete from outbox_event where id = $1', [pruned]);
    await app.change(dead, 'status = 0');
    await app.dispatcher.drain();
    expect((await app.post('replay', { ...selection, ...byHand, atMost: 2, digest })).status).toBe(409);
  });
});

describe('a list that is cut off names its next page', () => {
  it.each([
    ['keys blocked', 'blockedKeys'],
    ['dead-letters list', 'deadLetters'],
  ])('%s', async (list, key) => {
    const app = await start();
    for (const id of await app.emit(step('A', 1), step('B', 1), step('C', 1)))
      await app.change(id, 'status = 1, holds_key = true');
    const after = /add --after (\d+)/.exec((await app.cli(`${list} --limit 2`)).out)?.[1];
    expect(after).toBeDefined();
    const page = JSON.parse((await app.cli(`${list} --limit 1 --after ${after} --json`)).out);
    expect([page[key], page.next]).toMatchObject([[{ aggregateId: 'C' }], undefined]);
  });
});

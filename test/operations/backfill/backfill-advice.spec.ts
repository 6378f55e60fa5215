import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OnOutboxEvent, type OutboxRootOptions } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { exportPassword, suggestedCommands } from '../../cli/shell.js';
import { OrderStep, SkippableStep, skippable, step } from '../../support/outbox-app.js';
import { CONFIRMED, NOTED, notes, STEPS, startLate } from './late-destination.js';

type App = Awaited<ReturnType<typeof startLate>>;

const BOTH = ['backfill', 'late', '--type', 'order.step', '--type', 'order.skippable'];
const NOTES = ['backfill', 'late', '--type', 'order.noted'];

describe('a backfill of several types', () => {
  it('counts each type in its preview', async () => {
    const app = await startLate();
    await app.emit(step('a', 1), skippable('a', 2), step('a', 3));
    const { out, err } = await app.cli(...BOTH, '--type', 'order.step', '--dry-run');
    expect({ out, err }).toEqual({ out: expect.stringMatching(/\norder.step +2\norder.skippable +1\n\n/), err: '' });
    expect((await app.backfills.preview({ ...STEPS, types: ['order.stepp', 'order.step'] })).types).toEqual([
      { type: 'order.stepp', count: 0 },
      { type: 'order.step', count: 2 },
    ]);
  });

  it.each(['order.stepp', 'Order.Step', 'order.step,order.noted'])(
    'names the type %s, which selects nothing, before it queues the others',
    async (type) => {
      const app = await startLate();
      await app.emit(step('a', 1), skippable('a', 2));
      const command = ['backfill', 'late', '--type', type, '--type', 'order.skippable', '--url', app.database.url];
      const err = expect.stringMatching(`^Warning: the type "${type}" selects nothing.*\\n(?!Warning)`);
      expect(await outboxHere([...command, '--reason', 'new'], { answers: false })).toMatchObject({ code: 1, err });
      expect(await outboxHere([...command, ...CONFIRMED])).toEqual({ code: 0, out: '1 queued.\n', err });
    },
  );
});

it('a backfill gives examples of the aggregates whose history it leaves out', async () => {
  const app = await startLate();
  const live = [...'abcdefg'];
  await app.emit(step('quiet', 1), ...live.flatMap((id) => [step(id, 1), step(id, 2)]));
  await app.emitLive(...live.map((id) => step(id, 3)));
  const command = ['backfill', 'late', '--type', 'order.step'];
  const examples = expect.stringMatching(/Left out: 14 .* order a, order b, order c, order d, order e\./);
  expect(await app.cli(...command, '--dry-run')).toMatchObject({ code: 0, out: examples });
  expect((await app.cli(...command, '--dry-run', '--allow-out-of-order')).out).toMatch(
    /14 ordered events will follow .* such as order a, order b,/,
  );
  expect(await app.cli(...command, ...CONFIRMED)).toMatchObject({ code: 1, out: examples });
  expect(await app.cli(...command, ...CONFIRMED)).toMatchObject({ code: 1, err: examples });
});

describe('a backfill with a configuration', () => {
  class Steps {
    @OnOutboxEvent('late', OrderStep)
    add(): void {
      // The command reads only the decorator.
    }
  }
  class Skips {
    @OnOutboxEvent('late', SkippableStep)
    add(): void {
      // The command reads only the decorator.
    }
  }
  const routes = [{ events: [OrderStep], to: ['late'] }];
  const routed = { destinations: { late: { transport: new InProcessTransport() } }, routes };
  const REFUSED = {
    out: expect.not.stringContaining('accept'),
    err: expect.stringMatching(/^Warning: .* late does not accept "order.skippable"\. .*\n$/),
  };
  const SILENT = { out: expect.not.stringContaining('accept'), err: '' };
  const UNKNOWN = { out: expect.stringContaining('Check that a listener accepts each type'), err: '' };

  it.each<[string, OutboxRootOptions, object]>([
    ['names a type that the listed class does not accept', { listeners: { classes: [Steps] } }, REFUSED],
    ['names a type that is not routed to a listener', routed, REFUSED],
    ['is silent if the listed classes accept all types', { listeners: { classes: [Steps, Skips] } }, SILENT],
    ['is silent about a transport', { destinations: { late: { transport: new MemoryTransport() } }, routes }, SILENT],
    ['asks for a check if the listeners are not listed', { listeners: true }, UNKNOWN],
    ['asks for a check if the routes may be incomplete', { ...routed, listeners: true }, UNKNOWN],
    ['asks for a check if a listed class is no listener', { listeners: { classes: [OrderStep] } }, UNKNOWN],
  ])('%s', async (_, outbox, expected) => {
    const app = await startLate();
    await app.emit(step('a', 1), skippable('a', 2));
    const folder = mkdtempSync(join(tmpdir(), 'outbox-backfill-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    vi.stubGlobal('outboxOptions', outbox);
    onTestFinished(() => void vi.unstubAllGlobals());
    const file = join(folder, 'config.mjs');
    writeFileSync(file, `export default { dataSource: { type: 'postgres' }, outbox: outboxOptions };`);
    expect(await app.cli(...BOTH, '--dry-run', '--config', file)).toEqual({ code: 0, ...expected });
  });
});

describe('a backfill of events that were discarded', () => {
  const discardQueue = (app: App) => app.cli('retire', 'late', ...CONFIRMED);

  /** Follows the advice of the command until it gives none, and returns the suggested commands. */
  async function followAdvice(app: App, command: readonly string[]): Promise<string[][]> {
    exportPassword(app.database.url);
    const [replay] = suggestedCommands((await app.cli(...command, '--dry-run')).err);
    if (replay === undefined) return [];
    expect(await outboxHere(replay)).toMatchObject({ code: 0, out: expect.stringContaining('Dry run') });
    await outboxHere([...replay.filter((word) => word !== '--dry-run'), ...CONFIRMED]);
    await app.received();
    return [replay, ...(await followAdvice(app, command))];
  }

  it('counts them, and prints a replay of only those, in the order of their aggregate', async () => {
    const app = await startLate();
    const delivered = await app.emitLive(step('live', 1));
    await app.received();
    const history = await app.emit(step('a', 1), skippable('a', 2), step('a', 3));
    await app.emitLive(...notes(1));
    await app.cli(...BOTH, ...CONFIRMED);
    await discardQueue(app);

    const { code, err } = await app.cli(...BOTH, ...CONFIRMED);
    expect({ code, err }).toEqual({
      code: 1,
      err: expect.stringContaining('3 selected events were discarded for late'),
    });
    expect(err).toContain('but not after newer events of their aggregates, so run it first');
    expect(err).not.toMatch(/has had every|--include-discarded|delivered before/);
    expect(await followAdvice(app, BOTH)).toHaveLength(1);
    expect(await app.received()).toEqual([...delivered, ...history]);
    expect((await app.cli(...BOTH, ...CONFIRMED)).err).toContain('has had every stored event');
  });

  it('also counts those that were routed, and still queues what is missing', async () => {
    const app = await startLate();
    await app.emitLive(...notes(2));
    await discardQueue(app);
    await app.emit(...notes(1));
    expect(await app.backfills.preview(NOTED)).toMatchObject({ count: 1, discarded: 2 });
    const err = expect.stringMatching(/^2 selected events were discarded.* again\. To preview/);
    expect(await app.cli(...NOTES, ...CONFIRMED)).toEqual({ code: 0, out: '1 queued.\n', err });
  });

  it('says that they may have been delivered if the replay of an earlier release had queued them', async () => {
    const app = await startLate();
    await app.emitLive(...notes(1));
    await app.received();
    await app.cli('replay', '--destination', 'late', ...CONFIRMED);
    await app.database.query('update outbox_delivery set done_at = null');
    await discardQueue(app);
    expect((await app.cli(...NOTES, '--dry-run')).err).toContain('check that they were not delivered before');
  });

  it('selects many by their period if it has no other event for the destination', async () => {
    const app = await startLate();
    const history = await app.emit(...notes(250));
    await app.database.query(`update outbox_event set created_at = created_at - interval '1 hour'`);
    await app.backfill(NOTED);
    await discardQueue(app);
    const live = await app.emitLive(...notes(1));
    await app.received();
    expect(await followAdvice(app, NOTES)).toEqual([expect.arrayContaining(['--include-discarded'])]);
    expect((await app.received()).toSorted()).toEqual([...history, ...live].toSorted());
  });

  it.each<[string, (app: App) => Promise<unknown>]>([
    ['delivered', (app) => app.emitLive(step('other', 1)).then(app.received)],
    ['queued', (app) => app.emitLive(step('other', 1))],
    ['missing', (app) => app.emit(step('other', 1))],
    ['discarded, but not selected', (app) => app.emitLive(...notes(1)).then(() => discardQueue(app))],
  ])('selects many by id if an event of their period is %s', async (_, addOther) => {
    const app = await startLate();
    const history = await app.emitLive(...Array.from({ length: 250 }, (_, n) => (n % 2 ? step : skippable)('a', n)));
    await discardQueue(app);
    await addOther(app);
    await app.database.query(`update outbox_event set created_at = date_trunc('hour', now())`);
    expect((await followAdvice(app, BOTH)).flat()).not.toContain('--include-discarded');
    const received = await app.received();
    expect(received.filter((id) => history.includes(id))).toEqual(history);
    expect(new Set(received).size).toBe(received.length);
  });
});

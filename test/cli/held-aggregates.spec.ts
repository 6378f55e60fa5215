import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EventLogService, inboxSchemaSql } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startHeldStock } from '../dashboard/held-stock.js';
import { redis } from '../support/brokers.js';
import { outboxHere } from './outbox-cli.js';

const CONFIRMED = '--yes --reason test';

/** Order `A` is held by its first step, with two more behind it. `cli` has no `app`. */
async function startHeld() {
  const stock = await startHeldStock('A:1');
  const [holder, second, third] = await stock.park('A:1', 'A:2', 'A:3');
  const cwd = await mkdtemp(join(tmpdir(), 'outbox-held-'));
  const app = vi.fn(stock.startContext);
  vi.stubGlobal('startStock', app);
  onTestFinished(() => {
    vi.unstubAllGlobals();
    return rm(cwd, { recursive: true });
  });
  const dataSource = JSON.stringify({ type: 'postgres', url: stock.database.url });
  await writeFile(join(cwd, 'outbox.config.mjs'), `export default { dataSource: ${dataSource}, app: startStock };`);
  const cli = (line: string) => outboxHere(line.split(' '), { env: { DATABASE_URL: stock.database.url } });
  const withApp = (line: string, whileAsking?: () => Promise<unknown>) =>
    outboxHere(line.split(' '), { cwd, ...(whileAsking && { answers: true, whileAsking }) });
  return { ...stock, holder, second, third, start: app, cli, withApp };
}

describe.skipIf(redis.mayLack)('an aggregate that a parked message holds', () => {
  it('is named with its holder and what waits, wherever an operator looks', async () => {
    const { cli, holder, second, third } = await startHeld();
    const named = `Parked message ${holder} blocks order A at consumer stock, with 2 waiting`;
    for (const command of ['status', 'failures', 'keys blocked', 'keys blocked --aggregate-id A', 'doctor'])
      expect((await cli(command)).out, command).toContain(named);
    expect((await cli('keys blocked --aggregate-id B')).out).toBe('No blocked aggregates.\n');
    const status = await cli('status --json');
    expect([status.code, JSON.parse(status.out).status]).toEqual([1, 'degraded']);
    expect(JSON.parse((await cli('failures --json')).out).groups).toMatchObject([{ state: 'parked', count: 1 }]);

    const { out } = await cli('inbox parked');
    expect(out).toMatch(/order A .* yes +2 /);
    expect(out).toContain(`outbox inbox parked --blocked-by ${holder}`);
    expect(JSON.parse((await cli(`inbox parked --blocked-by ${holder} --json`)).out).parked).toMatchObject(
      [second, third].map((id) => ({ id, heldBy: holder, aggregateId: 'A' })),
    );
    expect((await cli('inbox parked --blocked-by first')).code).toBe(2);
  });

  it('has messages that the dry run of a redrive names as left out, without starting the application', async () => {
    const { withApp, start, broken, holder, second } = await startHeld();
    const preview = async (line: string) => JSON.parse((await withApp(`inbox redrive ${line} --dry-run --json`)).out);
    expect(await preview(`${second}`)).toMatchObject({ selected: 0, leftOut: [second] });
    expect(await preview(`${holder} ${second}`)).toEqual({ dryRun: true, selected: 2, followers: 1 });
    expect(start).not.toHaveBeenCalled();

    await withApp(`inbox release ${holder} ${CONFIRMED}`);
    broken.clear();
    expect((await withApp('inbox redrive --all --dry-run')).out).toContain(
      `Process 0 parked messages now. Left out: 1 message (${holder}) that later events may have passed`,
    );
    expect(JSON.parse((await withApp(`inbox redrive --all --json ${CONFIRMED}`)).out).leftOut).toEqual([holder]);
    expect(await preview('--all --allow-out-of-order')).toEqual({ dryRun: true, selected: 1, followers: 0 });
  });

  it('keeps a message that the prompt has named as left out, although its turn has come since', async () => {
    const { withApp, cli, applied, holder, second } = await startHeld();
    await withApp(`inbox redrive ${second}`, () => cli(`inbox discard ${holder} ${CONFIRMED}`));
    expect(applied).toEqual([]);
  });

  it('has its waiting messages listed in pages', async () => {
    const { cli, holder, second, third } = await startHeld();
    const list = `inbox parked --blocked-by ${holder} --limit 1`;
    expect((await cli(list)).out).toContain(`add --after ${second}`);
    expect(JSON.parse((await cli(`${list} --after ${second} --json`)).out).parked).toMatchObject([{ id: third }]);
  });

  it('has followers that the event search shows as waiting', async () => {
    const { app, cli, holder, third } = await startHeld();
    const log = app.get(EventLogService);
    const { events } = await log.search();
    expect(events.map(({ consumers }) => consumers?.[0]?.state)).toEqual(['waiting', 'waiting', 'parked']);
    expect([(await log.search({ state: 'parked' })).events.length, await log.countParked()]).toEqual([1, 1]);
    expect((await cli(`events show ${events[0]?.id}`)).out).toContain(
      `Waits as message ${third} behind parked message ${holder}\n`,
    );
  });

  it('is not looked for in tables from before the hold, or in missing ones', async () => {
    const { app, cli, database } = await startHeld();
    await database.query('alter table processed_events_failed drop column hold');
    expect((await app.get(EventLogService).search({ state: 'parked' })).events).toHaveLength(3);
    expect(await cli('status')).toMatchObject({ code: 0, err: '' });
    await database.query('drop table processed_events_failed');
    expect(await cli('status')).toMatchObject({ code: 0, err: '' });
  });

  it.each([
    ['redrive', ['A:1', 'A:2', 'A:3']],
    ['discard', ['A:2', 'A:3']],
    ['release', ['A:2', 'A:3']],
  ])('continues in order after `inbox %s`', async (action, expected) => {
    const { cli, withApp, broken, applied, start } = await startHeld();
    broken.clear();
    expect((await withApp(`inbox ${action} --all --dry-run`)).out).toMatch(/1 parked message.* 2 waiting messages/);
    expect(start).not.toHaveBeenCalled();
    expect(await withApp(`inbox ${action} --all ${CONFIRMED}`)).toMatchObject({
      code: 0,
      out: expect.stringContaining('Waiting messages: 2 processed, 0 failed, 0 still waiting.'),
    });
    expect(applied).toEqual(expected);
    expect((await cli('operations')).out).toContain(`inbox-${action}`);
    expect((await cli('status')).code).toBe(0);
  });

  it('is held by a follower that fails, which is a problem', async () => {
    const { cli, withApp, broken, holder, second, applied } = await startHeld();
    broken.add('A:2');
    expect(await withApp(`inbox discard ${holder} --yes`)).toMatchObject({
      code: 1,
      out: expect.stringContaining('0 processed, 1 failed, 1 still waiting. For the reasons'),
    });
    expect([(await cli('status')).out, applied]).toEqual([expect.stringContaining(`message ${second} blocks`), []]);
  });

  it.each(['discard', 'release'])(
    'keeps its followers after a %s without `app`, and names the next step',
    async (action) => {
      const { cli, withApp, applied, second } = await startHeld();
      const { code, out } = await cli(`inbox ${action} --all ${CONFIRMED}`);
      expect([code, out]).toEqual([1, expect.stringContaining('2 still waiting')]);
      expect((await cli(`inbox ${action} --all ${CONFIRMED}`)).err).toContain('Nothing was changed');
      const advised = /outbox (inbox redrive .*)/.exec(out)?.[1];
      expect(advised).toBe(`inbox redrive ${second} --reason unblocked`);
      expect((await withApp(`${advised} --yes`)).code).toBe(0);
      expect(applied).toEqual(['A:2', 'A:3']);
    },
  );

  it('is reported with what remains if the application does not start', async () => {
    const { withApp, start, holder, second } = await startHeld();
    start.mockRejectedValue(new Error('no license'));
    expect(await withApp(`inbox discard ${holder} --yes`)).toEqual({
      code: 1,
      out: expect.stringMatching(new RegExp(`^1 parked message discarded.*2 still waiting.*redrive ${second}`, 's')),
      err: expect.stringContaining('no license'),
    });
  });

  it('needs no application for a discard that lets nothing run', async () => {
    const { withApp, start, holder, second, third } = await startHeld();
    expect((await withApp(`inbox discard ${third} --yes`)).code).toBe(0);
    expect(await withApp(`inbox discard ${holder} ${second} --yes`)).toMatchObject({
      code: 0,
      out: '2 parked messages discarded.\n',
    });
    expect(start).not.toHaveBeenCalled();
  });

  it("is not redriven in place of another schema's message that has the same id", async () => {
    const { withApp, database, holder, broken, applied } = await startHeld();
    await database.query(inboxSchemaSql({ schema: 'other' }));
    await database.query(`insert into other.processed_events_failed (consumer_name, message_id, last_error, parked_at, source, headers, body)
      values ('stock', 'another event', 'failed', now(), 'a queue', '{}', '')`);
    broken.clear();
    const { code, err } = await withApp(`inbox redrive ${holder} --schema other --yes`);
    expect(applied).toEqual([]);
    expect([code, err]).toEqual([2, expect.stringContaining('another inbox')]);
  });

  it('leaves out of a redrive what would break its order, with the reason and the step', async () => {
    const { withApp, holder, third, broken, applied } = await startHeld();
    expect(await withApp(`inbox redrive ${third} --yes`)).toMatchObject({
      code: 1,
      out: expect.stringMatching(
        new RegExp(`^0 processed\\.\n.*waits behind message ${holder}.*\n.*redrive ${holder}`),
      ),
    });
    expect((await withApp(`inbox release ${third} ${CONFIRMED}`)).err).toContain('that blocks an aggregate');
    await withApp(`inbox release ${holder} ${CONFIRMED}`);
    broken.clear();
    expect((await withApp(`inbox redrive ${holder} --yes`)).out).toMatch(
      /may have been applied.*--allow-out-of-order/s,
    );
    expect((await withApp(`inbox redrive ${holder} --yes --allow-out-of-order`)).out).toBe('1 processed.\n');
    expect(applied).toEqual(['A:2', 'A:3', 'A:1']);
  });
});

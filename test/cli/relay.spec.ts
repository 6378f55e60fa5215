import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';
import { closeWalApp, hasQueued, isReading, relayRow, startWalApp } from '../support/wal-app.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

const BECAUSE = ['--by', 'mara', '--reason', 'the server moves'];

describe('outbox relay', () => {
  let app: OutboxApp;
  let reader: OutboxApp;
  beforeAll(async () => {
    app = await startOutboxApp();
    reader = await startWalApp({ database: app.database });
  });
  afterAll(async () => {
    await reader.module.close();
    await closeWalApp(app);
  });

  const outbox = (...args: string[]): Promise<CliResult> =>
    outboxHere(args, { env: { DATABASE_URL: app.database.url } });
  const emit = (number: number): Promise<unknown> =>
    app.dataSource.transaction((manager) => app.outbox.emit(manager, step('a', number)));
  const changes = async (): Promise<number> =>
    (await app.database.query(`select from outbox_delivery_operation where action like 'relay-%'`)).length;

  it('status shows the reader, its position and the WAL that the slot retains, as text and as JSON', async () => {
    const { slot, owner } = await relayRow(app);
    const { code, out } = await outbox('relay', 'status');
    expect(code).toBe(0);
    expect(out).toMatch(/^relay +wal$/m);
    expect(out).toContain(`${slot}, active`);
    expect(out).toContain(String(owner));
    expect(out).toMatch(/^unread WAL +\d+ (bytes|KiB|MiB|GiB)$/m);
    expect(out).toMatch(/^retained WAL +\d+ (bytes|KiB|MiB|GiB)$/m);
    const json = JSON.parse((await outbox('relay', 'status', '--json')).out);
    expect(json).toMatchObject({ isWrong: false, relay: 'wal', slot, slotState: 'active', reader: owner });
    expect(json.position).toMatch(/^[0-9A-F]+\/[0-9A-F]+$/);
  });

  it('outbox status names the WAL reader in one line', async () => {
    const { code, out } = await outbox('status');
    expect(code).toBe(0);
    expect(out).toMatch(/^.+ reads the WAL \(unread: \d+ \w+, retained: \d+ \w+\)$/m);
    expect(JSON.parse((await outbox('status', '--json')).out)).toMatchObject({
      isWrong: false,
      relay: { status: 'up', reasons: [] },
    });
  });

  it('switches to polling and back, reports the affected events, and records the operator and the reason', async () => {
    await emit(1);
    await hasQueued(app, 1);
    const dry = await outbox('relay', 'switch', 'poll', '--dry-run');
    expect([dry.code, dry.out]).toEqual([0, expect.stringContaining('Dry run: Switch to polling.')]);
    expect(await relayRow(app)).toMatchObject({ mode: 2 });

    const toPoll = await outbox('relay', 'switch', 'poll', ...BECAUSE, '--catch-up', '3s', '--yes');
    expect(toPoll.out).toMatch(/^Switched from wal to poll\.$/m);
    expect(toPoll.out).toMatch(/^Emits were blocked for \d+ ms\. Queued from the log .*: 0\.$/m);
    expect(toPoll.out).toMatch(/^memory +1 +0 +1 +0 +0 +0$/m);
    expect(await relayRow(app)).toMatchObject({ mode: 1, slot: null });
    expect((await outbox('status')).out).not.toContain('WAL');
    expect((await outbox('relay', 'status')).out).toMatch(/^relay +poll$/m);

    const toWal = await outbox('relay', 'switch', 'wal', ...BECAUSE, '--json', '--yes');
    expect(JSON.parse(toWal.out)).toMatchObject({ from: 'poll', to: 'wal', isChanged: true, queued: 0 });
    expect((await outbox('relay', 'switch', 'wal', ...BECAUSE, '--yes')).out).toContain(
      'The relay mode is already wal.',
    );
    expect((await outbox('operations')).out).toMatch(/mara +relay-poll .*the server moves/);
  });

  it.each([
    ['an unknown relay', ['wall', ...BECAUSE, '--yes'], 'cannot be switched to "wall". Use "poll" or "wal".'],
    ['wal-only', ['wal-only', ...BECAUSE, '--yes'], 'cannot be switched to "wal-only". Use "poll" or "wal".'],
    ['no reason', ['poll', '--yes'], '--reason'],
    ['no terminal for the prompt', ['poll', ...BECAUSE], 'Pass --yes'],
    ['an invalid time', ['poll', ...BECAUSE, '--yes', '--catch-up', 'soon'], 'soon'],
    ['no relay at all', [], 'relay'],
  ])('switch fails with one sentence and changes nothing, given %s', async (_, args, says) => {
    const before = await changes();
    const { code, out, err } = await outbox('relay', 'switch', ...args);
    expect([code, out, err]).toEqual([2, '', expect.stringContaining(says)]);
    expect([await changes(), (await relayRow(app)).mode]).toEqual([before, 2]);
  });

  it('status exits with 1 and prints the reason if the WAL has no reader or the slot is lost', async () => {
    await reader.module.close();
    await emit(2);
    for (const command of [['relay', 'status'], ['status']]) {
      expect((await outbox(...command)).code, command.join(' ')).toBe(1);
    }
    expect((await outbox('status')).out).toContain('The WAL relay is down: the WAL has no active reader');
    await app.database.query('select pg_drop_replication_slot($1)', [(await relayRow(app)).slot]);
    const { code, out } = await outbox('relay', 'status');
    expect([code, out]).toEqual([1, expect.stringContaining('lost: the server has no slot by that name')]);
    expect((await outbox('status')).out).toContain('the replication slot is lost: the server has no slot by that name');
    reader = await startWalApp({ database: app.database });
    await hasQueued(app, 2);
    await isReading(app);
    await eventually(async () => expect((await outbox('status')).code).toBe(0));
  });
});

describe('outbox relay switch without a WAL reader', () => {
  it('a switch to "wal" reports the missing reader, and polling continues', async () => {
    const database = await createTestDatabase();
    const app = await startOutboxApp({ database });
    const { code, err } = await outboxHere(['relay', 'switch', 'wal', ...BECAUSE, '--yes', '--reader-within', '1s'], {
      env: { DATABASE_URL: database.url },
    });
    expect([code, err]).toEqual([1, expect.stringContaining('no WAL reader started within 1000 ms')]);
    expect(await relayRow(app)).toMatchObject({ mode: 1, slot: null });
    await closeWalApp(app);
  });
});

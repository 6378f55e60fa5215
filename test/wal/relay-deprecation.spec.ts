import { type OutboxRootOptions, type Relay, RelayService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type CliResult, outboxHere } from '../cli/outbox-cli.js';
import { captureLog } from '../support/capture-log.js';
import { type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { closeWalApp, relayRow, startWalApp } from '../support/wal-app.js';

const DEPRECATED = /wal-only relay is deprecated.*can lose committed events.*outbox relay switch poll/;

describe('the deprecation of wal-only', () => {
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startWalApp();
  });
  afterAll(() => closeWalApp(app));

  const switchTo = (relay: Relay): Promise<unknown> =>
    app.module.get(RelayService).switchTo(relay, { by: 'test', reason: 'to prepare the case' });

  async function warningsAtStartup(outbox: OutboxRootOptions): Promise<string[]> {
    const warnings = captureLog('warn');
    const started = await startOutboxApp({ database: app.database, outbox });
    await started.close();
    return warnings.filter((message) => message.includes('deprecated'));
  }

  const switchByCli = (...args: string[]): Promise<CliResult> =>
    outboxHere(['relay', 'switch', ...args, '--reason', 'to test the warning'], {
      env: { DATABASE_URL: app.database.url },
    });

  it.each<[string, Relay, OutboxRootOptions, string]>([
    ['the option selects it', 'wal', { relay: 'wal-only' }, 'option'],
    ['the option selects it and checks are off', 'wal', { relay: 'wal-only', startUpChecks: 'off' }, 'option'],
    ['the option and the database select it', 'wal-only', { relay: 'wal-only' }, 'option'],
    ['only the database selects it', 'wal-only', {}, 'database'],
    ['the process only emits', 'wal-only', { dispatcher: { enabled: false } }, 'database'],
  ])('an application starts with one warning if %s', async (_, mode, options, source) => {
    await switchTo(mode);
    const warnings = await warningsAtStartup(options);
    expect(warnings).toEqual([expect.stringMatching(DEPRECATED)]);
    expect(warnings[0]).toMatch(new RegExp(`selectedBy="?${source}`));
  });

  it.each<[string, Relay, OutboxRootOptions]>([
    ['the mode is wal', 'wal', { relay: 'wal' }],
    ['only the database selects it and checks are off', 'wal-only', { startUpChecks: 'off' }],
  ])('an application starts without the warning if %s', async (_, mode, options) => {
    await switchTo(mode);
    expect(await warningsAtStartup(options)).toEqual([]);
  });

  it('outbox relay switch warns on standard error, and still switches', async () => {
    await switchTo('wal');
    const { code, out, err } = await switchByCli('wal-only', '--yes', '--json');
    expect(err).toMatch(DEPRECATED);
    expect([code, JSON.parse(out).to]).toEqual([0, 'wal-only']);
  });

  it('outbox relay switch warns in a dry run', async () => {
    await switchTo('wal');
    expect((await switchByCli('wal-only', '--dry-run')).err).toMatch(DEPRECATED);
    expect(await relayRow(app)).toMatchObject({ mode: 2 });
  });

  it('a switch to polling ends the warnings', async () => {
    await switchTo('wal-only');
    const { code, err } = await switchByCli('poll', '--yes');
    expect([code, err]).toEqual([0, '']);
    expect(await warningsAtStartup({})).toEqual([]);
  });
});

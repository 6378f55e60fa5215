import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Incident, startIncident } from '../operations/search/incident.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

const SOURCES = new URL('../../libs/outbox/src/', import.meta.url);

let app: Incident;
beforeAll(async () => {
  app = await startIncident();
});
afterAll(() => app.close());

/** Runs a command as an operator at a terminal would, who then declines the change. */
function paste(line: string): Promise<CliResult> {
  const words = [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '');
  return outboxHere(words.slice(1), { env: { DATABASE_URL: app.database.url }, answers: false });
}

async function expectPrompts(output: string, count: number): Promise<void> {
  const commands = output.match(/(?<=^ +)outbox (?!inbox).*/gm) ?? [];
  expect(commands).toHaveLength(count);
  for (const command of commands) expect((await paste(command)).err, command).toContain('Continue?');
}

it('the commands that `failures` prints need only a confirmation', async () => {
  const { out } = await app.cli('failures');
  await expectPrompts(out, 3);
  expect(out).toContain('needs "app" in the configuration');
});

it('`failures` prints an error first, and its pattern only for a group of several', async () => {
  await app.database.query("update outbox_delivery set last_error = '550 5.1.1 rejected by S3' where event_id = $1", [
    app.ids.retrying,
  ]);
  const { out } = await app.cli('failures');
  expect(out).toMatch(/^1 retrying .*\n {2}550 5.1.1 rejected by S3\n {2}Held back: .*\n {2}outbox /m);
  expect(out).toMatch(
    /^2 dead .*\n {2}HTTP 422: order B-\d has no VAT number\n {2}Grouped as: HTTP 422: order \* has no/m,
  );
});

it('a printed command selects the same database, and omits its password', async () => {
  const url = new URL(app.database.url);
  url.password ||= 'not-checked';
  const { out } = await app.cli('failures', '--schema', 'public', '--url', url.href);
  url.password = '';
  expect(out).toContain(`--url ${url.href} --schema public`);
});

it.each(['1 hour', '0'])('`keys release` prints the commands for an event that retries in %s', async (delay) => {
  await app.database.query('update outbox_delivery set available_at = now() + $1 where event_id = $2', [
    delay,
    app.ids.retrying,
  ]);
  const { code, err } = await app.cli('keys', 'release', '--aggregate-id', 'A-1042', '--reason', 'test');
  expect(code).toBe(1);
  await expectPrompts(err, 2);
});

it('the commands that messages quote are complete', async () => {
  const commands = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(new URL(file, SOURCES), 'utf8').replaceAll(/^\s*(\/\/|\/?\*).*/gm, ''))
    .flatMap((code) => code.match(/(?<= \(?\\?[`"])outbox [a-z][\w -]*(?=\\?[`"])/g) ?? []);
  expect(commands.length).toBeGreaterThan(10);
  const incomplete: string[] = [];
  for (const command of new Set(commands)) if ((await paste(command)).code === 2) incomplete.push(command);
  expect(incomplete).toEqual([]);
});

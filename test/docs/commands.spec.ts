import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type DeadOrders, startDeadOrders } from '../cli/dead-orders.js';
import { LAYOUTS, Layout, NEST_12 } from '../cli/init-layouts.js';
import { outboxHere } from '../cli/outbox-cli.js';
import { codeBlocks, outputOf, pages, ROOT, wordsOf } from './pages.js';

/** `npx outbox …` in the shell snippets of all pages; a line that ends with a backslash goes on. */
const commands = codeBlocks('sh')
  // These need the application of changing-listeners.spec.ts, which runs them.
  .filter(({ place, text }) => !place.includes('changing-listeners.md') && !/search-index|STAGING_URL/.test(text))
  // webhooks/guide.spec.ts runs the one that needs WebhooksModule.
  .filter(({ text }) => !text.includes('customer-webhooks-fan-out'))
  // brokers/rabbitmq/new-queue.ts runs those that need a RabbitMQ destination.
  .filter(({ place }) => !place.includes('transports/rabbitmq.md'))
  // operations/outputs.spec.ts runs those that are followed by their output.
  .filter((block) => outputOf(block) === undefined)
  .flatMap(({ place, text }) =>
    text
      .replaceAll(/\\\n\s*/g, '')
      .replaceAll('npx --no outbox ', 'npx outbox ')
      .split('\n')
      .filter((line) => line.startsWith('npx outbox '))
      .map((line) => [place, line] as const),
  );

/** The pages use example ids and filters, which may select nothing in the test database. */
const NOTHING_SELECTED =
  /^outbox: (no [a-z ]+ matches|there is no dead letter \d+|This outbox has no such event|event \S+ is not scheduled)\./;

/** Returns what a check must report if it exits with 1: the test database has dead letters and no Debezium setup. */
function expectedProblem([command, ...flags]: readonly string[]): RegExp | undefined {
  if (command === 'status') return /^shipping .*dead letters/m;
  if (command === 'doctor' && flags.some((flag) => flag.startsWith('--debezium'))) return /problem +debezium/i;
  return undefined;
}

describe('the commands that the documentation shows', { timeout: 120_000 }, () => {
  let orders: DeadOrders;
  beforeAll(async () => {
    orders = await startDeadOrders();
  });
  afterAll(async () => {
    rmSync(join(LAYOUTS, 'commands'), { recursive: true, force: true });
    await orders.app.close();
  });

  it('are found in the shell snippets', () => {
    expect(commands.length).toBeGreaterThan(12);
  });

  it.each(commands)('%s: %s succeeds, or reports the state of the test database', async (_, line) => {
    const args = wordsOf(line);
    const file = args.indexOf('--config');
    const [, config] = file < 0 ? [] : args.splice(file, 2);
    // It reads the environment of its process, which is not this test's to change.
    if (config !== undefined) expect(existsSync(join(ROOT, config))).toBe(true);
    // It writes into the application in whose folder it runs.
    const place = args[0] === 'init' ? { cwd: new Layout('commands', NEST_12, { type: 'module' }).directory } : {};
    const { code, out, err } = await outboxHere(args, { env: orders.env, answers: true, ...place });
    if (code === 0) return;
    expect(code, err).toBe(1);
    const problem = expectedProblem(args);
    if (problem === undefined) expect(err).toMatch(NOTHING_SELECTED);
    else expect({ out, err }).toEqual({ out: expect.stringMatching(problem), err: '' });
  });
});

/** Neither drops an event nor repeats one that was delivered. A command for a copy has its own address. */
const MAY_SKIP_CONFIRMATION =
  /^outbox (pause|resume|migrate|repair|events (retry|index)) |--url "\$\{STAGING_URL:\?\}"/;

function commandsWithYes(text: string): string[] {
  return text.replaceAll(/\\\n\s*/g, '').match(/outbox [a-z][^`\n]* --yes\b/g) ?? [];
}

describe('a command that is pasted', () => {
  it('from the manual asks before it drops or repeats an event', () => {
    const unconfirmed = [...pages().values()].flatMap(commandsWithYes);
    expect(unconfirmed).not.toEqual([]);
    expect(unconfirmed.filter((command) => !MAY_SKIP_CONFIRMATION.test(command))).toEqual([]);
  });

  it('from a message always asks', () => {
    const source = join(ROOT, 'libs/outbox/src');
    const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((path) => /\.[jt]s$/.test(path));
    const skipping = files.filter((path) => {
      const text = readFileSync(join(source, path), 'utf8');
      return commandsWithYes(text).length > 0 || /(commandLine|suggestedCommand)\([^;]*\byes\b/.test(text);
    });
    expect(skipping).toEqual([]);
  });

  it('into a shell never lets psql choose the database', () => {
    const calls = [...pages().values()].flatMap((text) => text.match(/^psql .*/gm) ?? []);
    expect(calls.filter((call) => !/ -d "\$\{\w+:\?\}"/.test(call))).toEqual([]);
  });
});

it.each([
  ['installs the library by its name, which is not on npm', /(install|add) (-\S+ )*nestjs-transactional-outbox\b/],
  ['lets npx download a package for the first command', /npx outbox init/],
])('no page %s', (_, command) => {
  expect([...pages()].flatMap(([path, text]) => (command.test(text) ? path : []))).toEqual([]);
});

it('the patch for the first publication applies', () => {
  const applied = spawnSync('git', ['apply', '--check', '.github/first-publication.patch'], { cwd: ROOT });
  expect([applied.status, String(applied.stderr)]).toEqual([0, '']);
});

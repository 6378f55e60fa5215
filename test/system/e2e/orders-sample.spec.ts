import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { blocksOf } from '../../docs/pages.js';
import { startChild } from '../../support/child-process.js';
import { findProgram } from '../../support/find-program.js';
import { ROOT } from '../../support/runner/needs.js';

const SAMPLE = join(ROOT, 'apps/orders');
const JSON_BODY = { 'content-type': 'application/json' };
const PAYMENTS = "select 1 from outbox_event where type = 'order.paid'";
const LISTENING_CONNECTIONS = "select 1 from pg_stat_activity where application_name like '%:outbox-listen'";
const read = (path: string): string => readFileSync(join(SAMPLE, path), 'utf8');

/** The shell block of the README that has this text. */
function commandsWith(text: string): string {
  const block = blocksOf('README.md', read('README.md')).find((one) => one.text.includes(text));
  if (block === undefined) throw new Error(`The README has no block with "${text}".`);
  return block.text;
}

/** Runs the README's commands against the application at `url`, and returns their output. */
async function runInShell(commands: string, url: string): Promise<string> {
  const script = commands.replaceAll('127.0.0.1:3000', url);
  const env = { ...process.env, no_proxy: '127.0.0.1' };
  return (await promisify(execFile)('sh', ['-ec', script], { env })).stdout;
}

const CRON = /^DISPATCH_SCHEDULE='(.+)' npm run sample$/m.exec(read('README.md'))?.[1] ?? 'missing from the README';

describe('the orders sample', () => {
  // Only the loop keeps a connection that listens for commits.
  it.each([
    { dispatcher: 'the loop', schedule: '', listening: 1 },
    { dispatcher: 'a cron schedule', schedule: CRON, listening: 0 },
  ])(
    'with $dispatcher, starts alone without a warning, confirms an order, applies a repeated webhook once, and stops on Ctrl-C',
    async ({ schedule, listening }) => {
      const child = startChild(realpathSync(findProgram('npm') ?? 'npm'), {
        args: ['--prefix', ROOT, 'run', 'sample'],
        env: { PORT: '0', PAYMENT_WEBHOOK_SECRET: '', DISPATCH_SCHEDULE: schedule, NO_COLOR: '1' },
      });
      onTestFinished(() => child.endGroup());
      const lastWord = async (pattern: RegExp): Promise<string> =>
        (await child.waitForLine(pattern, 180_000)).split(' ').at(-1) ?? '';
      const database = await lastWord(/^temporary database: /);
      const url = await lastWord(/listening on http:\/\/127\.0\.0\.1:\d+$/);

      const id = await runInShell(`${commandsWith('ID=$(curl')}printf %s "$ID"`, url);
      await child.waitForLine(new RegExp(`would send "Order ${id} is confirmed"`));

      const output = await runInShell(`ID=${id}\n${commandsWith('/webhooks/payments')}`, url);
      expect(output.match(/^(HTTP\/1\.1|inbox-outcome:) \w+/gm)).toEqual([
        'HTTP/1.1 200',
        'HTTP/1.1 200',
        'inbox-outcome: duplicate',
      ]);
      await child.waitForLine(new RegExp(`would send "Order ${id} is paid"`));
      expect(await countRows(database, PAYMENTS)).toBe(1);

      const body = JSON.stringify({ reason: 'changed my mind' });
      await fetch(`${url}/orders/${id}/cancel`, { method: 'POST', headers: JSON_BODY, body });
      await child.waitForLine(new RegExp(`would send "Order ${id} is canceled"`));
      await expect.poll(() => countRows(database, LISTENING_CONNECTIONS)).toBe(listening);

      // A terminal signals the whole process group.
      process.kill(-child.pid, 'SIGINT');
      await child.exited;
      expect(child.lines.filter((line) => /warn|error/i.test(line))).toEqual([]);
      await expect
        .poll(() => countRows(database, PAYMENTS).catch((error: unknown) => error))
        .toMatchObject({ code: 'ECONNREFUSED' });
    },
    300_000,
  );

  it('imports only its own files and the published packages that it lists', () => {
    const { dependencies, devDependencies } = JSON.parse(read('package.json'));
    const listed = Object.keys({ ...dependencies, ...devDependencies });

    const files = ['src', 'test'].flatMap((folder) =>
      readdirSync(join(SAMPLE, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    );
    const isAvailable = (file: string, name: string): boolean =>
      name.startsWith('.')
        ? !join(file, '..', name).startsWith('..')
        : name.startsWith('node:') || listed.some((one) => `${name}/`.startsWith(`${one}/`));
    const missing = files
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) =>
        [...read(file).matchAll(/from '([^']+)'/g)].flatMap(([, name = '']) =>
          isAvailable(file, name) ? [] : `${file}: ${name}`,
        ),
      );
    expect(missing).toEqual([]);
  });
});

async function countRows(url: string, query: string): Promise<number> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return (await client.query(query)).rows.length;
  } finally {
    await client.end();
  }
}

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { type DeadOrders, startDeadOrders } from './dead-orders.js';
import { ORDERS_CONFIG, outboxHere as outbox, outbox as outboxProgram } from './outbox-cli.js';

const BECAUSE = ['--reason', 'a test', '--yes'];
const NO_SERVER = 'postgres://nobody:hidden@127.0.0.1:1/none';
const NOWHERE = '00000000-0000-7000-8000-000000000000';

/** Every command with what makes it complete, so that only one thing is wrong at a time. */
const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  status: ['status'],
  doctor: ['doctor'],
  list: ['dead-letters', 'list'],
  show: ['dead-letters', 'show', '1'],
  redrive: ['dead-letters', 'redrive', '--all', ...BECAUSE],
  discard: ['dead-letters', 'discard', '--all', ...BECAUSE],
  blocked: ['keys', 'blocked'],
  release: ['keys', 'release', '--all', ...BECAUSE],
  replay: ['replay', '--all', ...BECAUSE],
  pause: ['pause', 'shipping', ...BECAUSE],
  resume: ['resume', 'shipping', ...BECAUSE],
  operations: ['operations'],
  retention: ['retention', 'run', '--older-than', '1d', '--yes'],
  parked: ['inbox', 'parked'],
  'discard parked': ['inbox', 'discard', '--all', '--yes'],
  migrate: ['migrate', '--yes'],
};
const everyCommand = Object.entries(COMMANDS);
/** Those that need the tables; of the inbox there are none in this database. */
const readingTables = everyCommand.filter(([name]) => !['doctor', 'migrate'].includes(name));

/** One or two sentences for people, never a stack trace, and nothing secret. */
function expectSentence(err: string): void {
  expect(err).toMatch(/\S/);
  expect(err).not.toMatch(/^\s+at /m);
  expect(err).not.toContain('hidden');
}

describe('the CLI explains bad input in one sentence and changes nothing', { timeout: 120_000 }, () => {
  let orders: DeadOrders;
  let empty: TestDatabase;
  let directory: string;
  beforeAll(async () => {
    orders = await startDeadOrders();
    empty = await createTestDatabase();
    directory = await mkdtemp(join(tmpdir(), 'outbox-cli-'));
  });
  afterAll(async () => {
    await rm(directory, { recursive: true, force: true });
    await orders.app.close();
    await empty.drop();
  });
  const fingerprint = (): Promise<unknown> =>
    orders.app.database.query(
      `select (select count(*) from outbox_delivery_operation) as operations, array_agg(d.status order by d.id) from outbox_delivery d`,
    );

  it.each(everyCommand)('%s rejects an unknown option', async (_, args) => {
    const { code, out, err } = await outbox([...args, '--sideways'], { env: orders.env });
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain("unknown option '--sideways'");
    expectSentence(err);
  });

  it.each(everyCommand)('%s reports an unreachable database', async (_, args) => {
    const { code, out, err } = await outbox([...args, '--url', NO_SERVER]);
    expect([code, out]).toEqual([1, '']);
    expect(err).toMatch(/^outbox: PostgreSQL at 127\.0\.0\.1:1, database "none", is unreachable: .*ECONNREFUSED/);
    expectSentence(err);
  });

  it.each(everyCommand)('%s reports that no database is configured', async (_, args) => {
    const { code, err } = await outbox(args, { cwd: directory });
    expect(code).toBe(2);
    expect(err).toBe(
      'outbox: no database is configured. Pass --config or --url, or set DATABASE_URL in the environment or in .env.\n',
    );
  });

  it.each(readingTables)('%s reports missing tables', async (_, args) => {
    const { code, out, err } = await outbox([...args, '--url', empty.url]);
    expect([code, out]).toEqual([1, '']);
    expect(err).toMatch(/^outbox: the (outbox|inbox) tables in schema "public" are missing\. Run `outbox migrate`/);
    expectSentence(err);
  });

  it.each([
    ['a missing file', undefined, 'does not exist'],
    ['no default export', 'export const config = {};', 'has no default export'],
    ['no data source', 'export default { outbox: {} };', 'has no "dataSource"'],
    ['an unknown key', 'export default { dataSource: {}, outbocks: {} };', 'has "outbocks", which is not an option'],
    ['a file that throws', 'throw new Error("no such variable");', 'could not be loaded: Error: no such variable'],
    ['a syntax error', 'export default {', 'could not be loaded: '],
  ])('rejects a bad configuration file: %s', async (name, content, sentence) => {
    const file = join(directory, `${name.replaceAll(' ', '-')}.mjs`);
    if (content !== undefined) await writeFile(file, content);
    const { code, out, err } = await outbox(['status', '--config', file]);
    expect([code, out]).toEqual([2, '']);
    expect(err).toContain(sentence);
    expectSentence(err);
  });

  it('a warning about the configuration stays out of the standard output', async () => {
    const file = join(directory, 'warning.mjs');
    const nest = import.meta.resolve('@nestjs/common');
    await writeFile(file, `import { Logger } from '${nest}'; new Logger('Outbox').warn('an old package');`);
    const { out, err } = await outboxProgram(['status', '--config', file]);
    expect(out).toBe('');
    expect(err).toContain('warning: an old package');
  });

  it.each([
    ['an unknown command', ['statsu'], 2, "unknown command 'statsu'"],
    ['no command', [], 2, 'Usage: outbox'],
    ['a group without a command', ['dead-letters'], 2, 'Usage: outbox dead-letters'],
    ['too many arguments', ['status', 'now'], 2, 'too many arguments'],
    ['a missing id', ['dead-letters', 'show'], 2, "missing required argument 'id'"],
    ['a malformed id', ['dead-letters', 'show', 'abc'], 2, '"abc" is not a valid id'],
    ['an unknown id', ['dead-letters', 'show', '999999'], 1, 'there is no dead letter 999999'],
    ['a malformed id', ['dead-letters', 'redrive', '1;drop', ...BECAUSE], 2, 'is not a valid id'],
    ['an unknown id', ['dead-letters', 'redrive', '999999', ...BECAUSE], 1, 'no dead letter matches'],
    ['an unknown destination', ['dead-letters', 'list', '--destination', 'mars'], 2, '"mars" is not a destination'],
    ['an unknown destination', ['pause', 'mars', ...BECAUSE], 2, 'Known destinations: inventory, shipping.'],
    ['an unknown destination', ['replay', '--destination', 'mars', ...BECAUSE], 2, '"mars" is not a destination'],
    ['a filter that matches nothing', ['dead-letters', 'discard', '--type', 'x', ...BECAUSE], 1, 'no dead letter'],
    ['a filter that matches nothing', ['keys', 'release', '--aggregate-id', 'x', ...BECAUSE], 1, 'no aggregate'],
    ['a filter that matches nothing', ['replay', NOWHERE, ...BECAUSE], 1, 'no delivered event matches'],
    ['a missing filter', ['dead-letters', 'redrive', ...BECAUSE], 2, 'no filter given'],
    ['a missing filter', ['dead-letters', 'discard', ...BECAUSE], 2, 'no filter given'],
    ['a missing filter', ['keys', 'release', ...BECAUSE], 2, 'no filter given'],
    ['a missing filter', ['replay', ...BECAUSE], 2, 'no filter given'],
    [
      '--all with a filter',
      ['replay', '--all', '--type', 'x', ...BECAUSE],
      2,
      '--all cannot be combined with a filter',
    ],
    [
      'a repeated filter',
      ['dead-letters', 'discard', '--destination', 'inventory', '--destination=shipping', ...BECAUSE],
      2,
      '--destination accepts one value',
    ],
    [
      'a repeated filter',
      ['erase', '--aggregate-type', 'order', '--aggregate-id', '1', '--aggregate-id', '2', ...BECAUSE],
      2,
      '--aggregate-id accepts one value',
    ],
    [
      'a selection above the allowed count',
      ['replay', '--all', '--at-most', '1', ...BECAUSE],
      2,
      'selects more than 1 deliveries',
    ],
    ['no reason', ['dead-letters', 'redrive', '--all', '--yes'], 2, '--reason is missing'],
    ['no reason', ['pause', 'shipping', '--yes'], 2, '--reason is missing'],
    ['a blank reason', ['keys', 'release', '--all', '--yes', '--reason', ' '], 2, '--reason is missing'],
    [
      'a reason that is too long',
      ['pause', 'shipping', '--yes', '--reason', 'x'.repeat(1001)],
      2,
      '"reason" must be a string of',
    ],
    ['a limit that is not a number', ['dead-letters', 'list', '--limit', 'ten'], 2, 'must be a whole number'],
    ['a limit out of bounds', ['operations', '--limit', '0'], 2, 'must be a whole number from 1 to 10000'],
    ['an invalid time', ['dead-letters', 'list', '--created-before', 'tuesday'], 2, 'must be a time'],
    ['an invalid duration', ['retention', 'run', '--older-than', '30'], 2, 'must be a number with a unit'],
    ['no age', ['retention', 'run', '--yes', '--url', NO_SERVER], 2, 'no retention period.'],
  ])('rejects %s: %j', async (_, args, code, sentence) => {
    const before = await fingerprint();
    const result = await outbox(args, { env: orders.env });
    expect([result.code, result.out]).toEqual([code, '']);
    expect(result.err).toContain(sentence);
    expectSentence(result.err);
    expect(await fingerprint()).toEqual(before);
  });

  it('--verbose prints the stack trace of an error', async () => {
    const { code, err } = await outbox(['status', '--url', NO_SERVER, '--verbose']);
    expect(code).toBe(1);
    expect(err).toMatch(/^\s+at /m);
  });

  it('the executable reports the error to the calling process', async () => {
    const missing = await outboxProgram(['status', '--config', ORDERS_CONFIG], { env: { DATABASE_URL: empty.url } });
    expect(missing).toMatchObject({ code: 1, out: '', err: expect.stringContaining('are missing') });
    const wrong = await outboxProgram(['statsu']);
    expect(wrong).toMatchObject({ code: 2, out: '', err: expect.stringContaining("unknown command 'statsu'") });
  });

  it('status reports that the configuration has an inbox and no outbox', async () => {
    const file = join(directory, 'inbox.mjs');
    await writeFile(file, `export default { dataSource: { type: 'postgres' }, inbox: { allowUnsigned: true } };`);
    const { code, err } = await outbox(['status', '--config', file, '--url', empty.url]);
    expect([code, err]).toEqual([1, expect.stringContaining('has an inbox and no outbox')]);
  });

  it('a command prompts on a terminal, and changes nothing if the operator declines', async () => {
    const args = ['dead-letters', 'discard', '--all', '--reason', 'a test'];
    const no = await outbox(args, { env: orders.env, answers: false });
    expect([no.code, no.out]).toEqual([1, '']);
    expect(no.err).toContain(
      'Discard 3 dead letters: they will never be delivered. Continue?\noutbox: Nothing was changed.',
    );
    const yes = await outbox(args, { env: orders.env, answers: true });
    expect([yes.code, yes.out]).toEqual([0, '3 dead letters discarded.\n']);
  });
});

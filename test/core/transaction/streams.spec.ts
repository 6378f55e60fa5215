import { randomUUID } from 'node:crypto';
import { PassThrough, type Readable, Writable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { OutboxModule, OutboxService, outsideTransaction } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { gate } from '../../support/gate.js';
import { ModuleHarness, outboxOptions } from '../../support/module-harness.js';
import { noted } from '../../support/outbox-app.js';

const harness = new ModuleHarness();
let dataSource: DataSource;
let outbox: OutboxService;

beforeAll(async () => {
  const options = outboxOptions(undefined, { dispatcher: { enabled: false } });
  const app = await harness.start({
    imports: [await harness.typeOrm(await harness.database()), OutboxModule.forRoot(options)],
  });
  dataSource = app.get(DataSource);
  outbox = app.get(OutboxService);
  await dataSource.query(
    'create table numbers as select generate_series(1, 500) n; create table copies (n int unique)',
  );
});
beforeEach(() => dataSource.query('truncate copies, outbox_event, outbox_delivery'));
afterAll(() => harness.end());

const numbers = (last = 500) =>
  dataSource.createQueryBuilder().select('n').from('numbers', 'x').where('n <= :last', { last }).orderBy('n');
const streamSql = (sql: string) => dataSource.manager.queryRunner?.stream(sql) as Promise<Readable>;
const copy = (n: number) => dataSource.query('insert into copies values ($1)', [n]);
const count = async (table: string) => (await dataSource.query(`select from ${table}`)).length;
const upTo = (length: number) => Array.from({ length }, (_, index) => ({ n: index + 1 }));

const VISIBLE = "select n from numbers where n::text is distinct from current_setting('app.hidden', true)";
const HIDE_ONE = "set local app.hidden = '400'";

it.each([0, 5, 100, 101, 500])('a method writes and emits for each of %i streamed rows', async (length) => {
  const seen: unknown[] = [];
  await outbox.transaction(async () => {
    for await (const row of await numbers(length).stream()) {
      seen.push(row);
      await copy(row.n);
      await outbox.emit(noted(randomUUID()));
    }
    expect(await count("pg_cursors where name <> ''")).toBe(0);
  });
  expect(seen).toEqual(upTo(length));
  expect([await count('copies'), await count('outbox_event')]).toEqual([length, length]);
});

it('a nested transaction can fail for every other row, while the stream reads ahead', async () => {
  await outbox.transaction(async () => {
    for await (const { n } of await numbers().stream()) {
      await dataSource.transaction(() => copy(Math.ceil(n / 2))).catch(() => undefined);
    }
  });
  expect(await count('copies')).toBe(250);
});

it('a stream that reads ahead while a nested transaction has failed continues after its rollback', async () => {
  await outbox.transaction(async () => {
    const rows = await numbers().stream();
    const failed = gate();
    const reading = failed.opened.then(() => rows.toArray());
    const errors = vi.spyOn(dataSource.logger, 'logQueryError');
    onTestFinished(() => errors.mockRestore());
    const nested = dataSource.transaction(async () => {
      await dataSource.query('select 1 / 0').catch(() => failed.open());
      await expect.poll(() => errors.mock.calls.at(-1)?.[1]).toMatch(/^fetch/);
    });
    await expect(nested).rejects.toThrow();
    expect(await reading).toEqual(upTo(500));
  });
});

it('the rows do not depend on a setting that a nested transaction changes meanwhile', async () => {
  await outbox.transaction(async () => {
    const rows = await streamSql(VISIBLE);
    await dataSource.transaction(async () => {
      await dataSource.query(HIDE_ONE);
      expect(await rows.toArray()).toEqual(upTo(500));
    });
  });
});

it('the rows do not depend on a setting that a concurrent statement changes', async () => {
  await outbox.transaction(async () => {
    const [rows] = await Promise.all([streamSql(VISIBLE), dataSource.query(HIDE_ONE)]);
    expect(await rows.toArray()).toEqual(upTo(500));
  });
});

it('a stream outlives the rollback of a nested transaction that was open when it started', async () => {
  await outbox.transaction(async () => {
    const [started, opened] = [gate(), gate()];
    const nested = dataSource.transaction(async () => {
      await copy(1);
      started.open();
      await opened.opened;
      throw new Error('failed');
    });
    await started.opened;
    const rows = await numbers().stream();
    opened.open();
    await expect(nested).rejects.toThrow('failed');
    expect(await rows.toArray()).toEqual(upTo(500));
  });
});

it.each<[string, (rows: Readable) => Promise<unknown>]>([
  ['a write', () => copy(1)],
  ['a nested transaction', () => dataSource.transaction(() => copy(1))],
  ['the commit', async () => undefined],
])('an error in a later row is reported if %s follows', async (_, next) => {
  const failing = outbox.transaction(async () => next(await streamSql('select 1 / (400 - n) from numbers')));
  await expect(failing).rejects.toThrow('division by zero');
});

it('a nested transaction that fails undoes the writes and locks of its stream', async () => {
  await dataSource.query(`create function claim() returns setof int language sql
    as 'insert into copies select n from numbers where n <= 3 returning n'`);
  await outbox.transaction(async () => {
    for (const sql of ['select * from claim()', 'select n from numbers for update']) {
      const failing = outbox.transaction(async () => {
        await (await streamSql(sql)).toArray();
        throw new Error('failed');
      });
      await expect(failing).rejects.toThrow('failed');
    }
    expect(await outsideTransaction(() => count('numbers for update skip locked'))).toBe(500);
  });
  expect(await count('copies')).toBe(0);
});

it('a second stream does not overtake a write that waits for the first', async () => {
  await outbox.transaction(async () => {
    const first = await numbers().stream();
    const [, second] = await Promise.all([copy(1), streamSql('select n from copies')]);
    expect([await second.toArray(), await first.toArray()]).toEqual([upTo(1), upTo(500)]);
  });
});

it('a stream sees the writes of its transaction, and frees its table when it is left early', async () => {
  await outbox.transaction(async () => {
    await dataSource.query('insert into copies select n from numbers');
    for await (const row of await streamSql('select n from copies order by n; -- all')) {
      expect(row).toEqual({ n: 1 });
      break;
    }
    await expect.poll(() => count("pg_cursors where name <> ''")).toBe(0);
    await dataSource.query('truncate copies');
  });
});

it('a stream that a transaction returns can be read after the commit', async () => {
  const rows = await outbox.transaction(() => numbers().stream());
  expect(await rows.toArray()).toEqual(upTo(500));
  const piped = await outbox.transaction(async () =>
    (await numbers().stream()).pipe(new PassThrough({ objectMode: true })),
  );
  expect(await piped.toArray()).toEqual(upTo(500));
});

it('the commit waits for a stream that is being read, instead of loading its rows', async () => {
  let read = 0;
  const sink = new Writable({
    objectMode: true,
    write(_row, _encoding, done) {
      read += 1;
      setImmediate(done);
    },
  });
  await outbox.transaction(async () => void (await streamSql('select generate_series(1, 20000)')).pipe(sink));
  expect(read).toBeGreaterThan(14_000);
  await finished(sink);
  expect(read).toBe(20_000);
});

it('a stream that is left early neither computes nor locks its remaining rows', async () => {
  await outbox.transaction(async () => {
    const rows = await streamSql('select n, 1 / (400 - n) from numbers for update skip locked');
    for await (const { n } of rows) if (n === 1) break;
    await copy(1);
    const free = await outsideTransaction(() => count('numbers for update skip locked'));
    expect(free).toBeGreaterThanOrEqual(300);
  });
});

it('two streams can be read in turn', async () => {
  await outbox.transaction(async () => {
    const second = (await numbers().stream())[Symbol.asyncIterator]();
    for await (const row of await numbers().stream()) {
      expect((await second.next()).value).toEqual(row);
      await copy(row.n);
    }
    expect((await second.next()).done).toBe(true);
  });
});

it('a stream fails after a rollback', async () => {
  let rows: Readable | undefined;
  const failing = outbox.transaction(async () => {
    rows = await numbers().stream();
    throw new Error('failed');
  });
  await expect(failing).rejects.toThrow('failed');
  await expect(rows?.toArray()).rejects.toMatchObject({ name: 'TransactionEndedError' });
});

it('a statement that is not a query can be streamed', async () => {
  const plan = await outbox.transaction(async () => (await streamSql('explain select 1')).toArray());
  expect(plan).toHaveLength(1);
  const rows = await outbox.transaction(async () =>
    (await streamSql('insert into copies select n from numbers order by n returning n')).toArray(),
  );
  expect(rows).toEqual(upTo(500));
});

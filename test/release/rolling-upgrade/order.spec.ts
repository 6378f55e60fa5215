import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { LAST_RELEASE } from '../versions.js';
import { installPrograms, PATIENT, runMigrations, type Version } from './programs.js';

/** In each phase, for every pair of an emitting and a booking version. */
const BOOKINGS = Number(process.env.OUTBOX_TEST_BOOKINGS ?? 50);

/** One row for each kind of event and emitting version. An event is late if one of a later revision was booked before it. */
const TALLY = `with booked as (
  select c.id, count(*) over (partition by c.id) as times,
    c.revision < max(c.revision) over (partition by c.account_id order by b.id) as is_late
  from booking b join change c on c.id = b.change_id
)
select case when is_numbered then 'numbered' else 'default' end as kind, emitted_by as "emittedBy",
  count(distinct id)::int as committed, count(*) filter (where times is null)::int as lost,
  count(distinct id) filter (where times > 1)::int as repeated, count(*) filter (where is_late)::int as late
from change left join booked using (id) group by 1, 2 order by 1, 2`;

let database: TestDatabase;
let programs: Record<Version, string>;

it('a rolling upgrade under load books every event once, and in order', {
  timeout: 600_000,
}, async ({ annotate }) => {
  await setUp();
  const firstOld = await start('old', { migrationsRun: true });
  const secondOld = await start('old');
  await expectTraffic('old');

  await runMigrations(database.url);
  await expectTraffic('old');

  const firstNew = await start('new');
  await stop(firstOld);
  await expectTraffic('old', 'new');

  const secondNew = await start('new');
  await stop(secondOld);
  await expectTraffic('new');

  for (const child of [firstNew, secondNew]) process.kill(child.pid, 'SIGUSR2');
  for (const child of [firstNew, secondNew]) await child.waitForLine(/^stopped changing$/, PATIENT.timeoutMs);
  await eventually(async () => expect(await database.query('table outbox_delivery limit 1')).toEqual([]), PATIENT);
  await Promise.all([stop(firstNew), stop(secondNew)]);

  const tally = await database.query(TALLY);
  await annotate(JSON.stringify(tally));
  const once = { lost: 0, repeated: 0, late: 0 };
  expect(tally).toMatchObject([
    { kind: 'default', emittedBy: 'new', ...once },
    { kind: 'default', emittedBy: 'old', ...once },
    { kind: 'numbered', emittedBy: 'new', ...once },
    { kind: 'numbered', emittedBy: 'old', ...once },
  ]);
});

async function setUp(): Promise<void> {
  database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await database.query(`
    create table account as select n::text as id, n % 2 = 0 as is_numbered, 0 as revision from generate_series(1, 10) n;
    create table change (id serial primary key, account_id text, is_numbered boolean, emitted_by text, revision integer);
    create table booking (id serial primary key, change_id integer, booked_by text)`);
  programs = await installPrograms(LAST_RELEASE, 'accounts-app.ts');
}

async function start(version: Version, { migrationsRun = false } = {}): Promise<ChildProgram> {
  const env = { DATABASE: database.url, MIGRATE: String(migrationsRun), VERSION: version, NO_COLOR: '1' };
  const child = startChild(programs[version], { env });
  onTestFinished(() => child.kill('SIGKILL'));
  onTestFailed(() => void process.stderr.write(`The ${version} process:\n${child.lines.slice(-30).join('\n')}\n`));
  await child.waitForLine(/^ready$/, PATIENT.timeoutMs);
  return child;
}

async function stop(child: ChildProgram): Promise<void> {
  await child.kill('SIGTERM');
  // A failed transaction would have ended it with an exit code.
  expect(child.exitCode).toBeUndefined();
}

/** Waits until each of these versions has booked further changes of each of them. */
async function expectTraffic(...versions: Version[]): Promise<void> {
  const [last] = await database.query('select last_value from change_id_seq');
  await eventually(async () => {
    const pairs = await database.query(
      `select emitted_by, booked_by from change c join booking b on b.change_id = c.id
      where c.id > $1 group by 1, 2 having count(*) >= $2`,
      [last?.last_value, BOOKINGS],
    );
    expect(pairs).toHaveLength(versions.length ** 2);
  }, PATIENT);
}

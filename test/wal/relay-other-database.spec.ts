import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { takeReaderLeaseSql } from '../../libs/outbox/src/wal/reader/reader-lease.sql.js';
import { quotedIn } from '../cli/database-with-past.js';
import { shellWords } from '../cli/shell.js';
import { clientProgramsOf, dumpInto, stepsOf, untilDelivered } from '../operations/recovery/tools.js';
import { captureLog } from '../support/capture-log.js';
import type { TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { noted, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { tableNames } from '../support/outbox-queue.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { skipLoudly } from '../support/skip-loudly.js';
import { writeSteps } from '../support/wal-app.js';
import { cli, findingOf, nameOf, slotsOf, useServerWithPast } from './server-with-past.js';

const { start, stop, startReader, createWithPast, createEmpty, copy, replaceWithCopy } = useServerWithPast();
const MODES = ['wal', 'wal-only'] as const;
const TO_POLL = ['relay', 'switch', 'poll', '--reason', 'staging', '--yes'];

async function createWithSlot(mode: 'wal' | 'wal-only'): Promise<TestDatabase> {
  const database = await createWithPast();
  await stop(await startReader(database, mode));
  return database;
}

async function expectDelivered(app: OutboxApp, ...steps: number[]): Promise<void> {
  await untilDelivered(app, steps.length);
  expect(stepsOf(app)).toEqual(steps);
}

describe('a staging copy', () => {
  // Every pair of a mode, a method and a state occurs once.
  it.for([
    ['wal', 'pg_dump', 'up'],
    ['wal', 'a template', 'down'],
    ['wal-only', 'pg_dump', 'down'],
    ['wal-only', 'a template', 'up'],
  ] as const)(
    "in %s mode, made with %s, leaves production's slot alone while its reader is %s",
    async ([mode, method, state], context) => {
      const production = await createWithSlot(mode);
      const dump = async (): Promise<TestDatabase> => {
        const programs = await clientProgramsOf(production);
        if (programs === undefined) skipLoudly(context, 'pg_dump IS NOT INSTALLED');
        const target = await createEmpty();
        await dumpInto(programs, production, target);
        return target;
      };
      // A template cannot have sessions, while a dump also copies the lease of a running reader.
      const template = method === 'pg_dump' ? undefined : await copy(production);
      const reader = state === 'up' ? await startReader(production) : undefined;
      const switched = template ?? (await dump());
      const started = await copy(switched);
      await writeSteps(await start(production), 'a', 1, 2);
      const slots = await slotsOf(production);

      expect(await cli(switched, ...TO_POLL)).toMatchObject({ code: 0 });
      expect(await slotsOf(production)).toEqual(slots);

      expect((await cli(started, 'relay', 'status')).out).toContain(`belongs to the database ${nameOf(production)}`);
      expect(await cli(started, 'repair', '--yes')).toMatchObject({ code: 0 });
      const staging = await startReader(started);
      await writeSteps(staging, 'a', 7);
      await expectDelivered(staging, 7);
      expect(await slotsOf(production)).toEqual(slots);
      await expectDelivered(reader ?? (await startReader(production)), 1, 2);
    },
  );

  it("gives no process the lease to read production's slot", async () => {
    const staging = await copy(await createWithSlot('wal'));
    expect(await staging.query(takeReaderLeaseSql(tableNames), ['staging', 30_000, 5000])).toEqual([]);
  });

  it("does not print the advice that production's reader has stored", async () => {
    const production = await createWithSlot('wal');
    await production.query(
      `update outbox_delivery_relay set last_error = format('run select pg_drop_replication_slot(%L)', slot)`,
    );
    const staging = await copy(production);
    expect((await cli(production, 'relay', 'status')).out).toContain('pg_drop_replication_slot');
    for (const command of [['relay', 'status'], ['status'], ['doctor']])
      expect((await cli(staging, ...command)).out).not.toContain('pg_drop_replication_slot');
  });

  it("counts production's slot, and does not take its place on a full server", async () => {
    const production = await createWithSlot('wal');
    await production.query(`select pg_create_physical_replication_slot(name) from unnest('{a,b}'::name[]) name`);
    const { code, err } = await cli(
      await copy(production),
      'relay',
      'switch',
      'wal',
      '--reason',
      'test',
      '--yes',
      '--reader-within',
      '1s',
    );
    expect([code, err]).toEqual([1, expect.stringMatching(/all 3 replication slots are taken.*New events wait/)]);
    expect(await slotsOf(production)).toHaveLength(1);
  });
});

describe('a restore beside the renamed original', () => {
  it.each(
    MODES.flatMap(
      (mode) =>
        [
          [mode, 'up'],
          [mode, 'down'],
        ] as const,
    ),
  )("reads in %s mode under a free name, and reports the original's slot, whose reader is %s", async (mode, state) => {
    const restored = await createWithSlot(mode);
    const original = await replaceWithCopy(restored);
    const reader = state === 'up' ? await startReader(original) : undefined;
    await writeSteps(await start(original), 'a', 7);
    const slots = await slotsOf(original);
    const log = captureLog('warn', 'error');

    const emitter = await start(restored);
    await emitter.outbox.transaction(() => emitter.outbox.emit(noted(randomUUID())));
    const app = await startReader(restored);
    await writeSteps(app, 'a', 2);
    await untilDelivered(app, 2);
    expect(app.memory.accepted.map(({ envelope }) => envelope.type)).toEqual(['order.noted', 'order.step']);
    expect(await slotsOf(original)).toEqual(slots);

    const report = expect.stringMatching(`${slots[0]?.name}\\b.*${nameOf(original)}`);
    expect(log.filter((line) => line.includes('slot of another database'))).toEqual([report]);
    expect(await cli(restored, 'relay', 'status')).toMatchObject({ code: 0, out: report });
    expect(await findingOf(restored, 'relay slot')).toMatchObject({ status: 'warning', found: report });
    for (const check of ['relay server', 'relay reader', 'relay publication'])
      expect(await findingOf(restored, check)).toMatchObject({ status: 'ok' });

    expect(await cli(restored, ...TO_POLL)).toMatchObject({ code: 0 });
    expect([await slotsOf(restored), await slotsOf(original)]).toEqual([[], slots]);
    await expectDelivered(reader ?? (await startReader(original)), 7);
  });

  it("keeps its slot when doctor's advice removes the original's, and finds it as a leftover", async () => {
    const restored = await createWithSlot('wal');
    const original = await replaceWithCopy(restored);
    const app = await startReader(restored);
    const slots = await slotsOf(restored);
    const [command = ''] = quotedIn((await findingOf(restored, 'relay slot'))?.advice);
    const [, ...args] = shellWords(command.replace(/<.*>/, `'${original.url}'`)) ?? [];
    expect(await cli(restored, ...args, '--yes')).toMatchObject({ code: 0 });
    expect([await slotsOf(restored), await slotsOf(original)]).toEqual([slots, []]);
    expect(await findingOf(restored, 'relay slot')).toMatchObject({ status: 'ok' });

    await stop(app);
    await restored.query('truncate outbox_delivery_relay');
    expect((await findingOf(restored, 'relay slot'))?.found).toContain(slots[0]?.name);
    await startReader(restored);
    expect(await slotsOf(restored)).toHaveLength(1);
  });

  it.each(MODES)('continues to read a stored slot that is named with the OID, in %s mode', async (mode) => {
    const restored = await createWithSlot(mode);
    await replaceWithCopy(restored);
    const [stored] = await restored.query<{ name: string }>(
      `select 'outbox_' || left(encode(sha256(convert_to(datname || '."public"."outbox_event"', 'UTF8')), 'hex'), 16) || '_' || oid as name
       from pg_database where datname = current_database()`,
    );
    const name = String(stored?.name);
    await restored.query(
      `create publication ${name} for table outbox_event with (publish = 'insert', publish_via_partition_root = true)`,
    );
    await restored.query("select pg_create_logical_replication_slot($1, 'pgoutput')", [name]);
    await restored.query(
      `update outbox_delivery_relay set slot = $1::text, position = pg_current_wal_insert_lsn(), publication = (
         select concat_ws('.', p.oid, p.xmin, t.oid, t.xmin)
         from pg_publication p join pg_publication_rel t on t.prpubid = p.oid where p.pubname = $1::text)`,
      [name],
    );

    await writeSteps(await start(restored), 'a', 1, 2);
    await expectDelivered(await startReader(restored), 1, 2);
    expect(await slotsOf(restored)).toMatchObject([{ name }]);
    expect(await restored.query("select from outbox_delivery_operation where action = 'relay-slot-replaced'")).toEqual(
      [],
    );
  });

  it('names the schema in the commands that switch to polling', async () => {
    const restored = await createWithPast();
    const log = captureLog('warn', 'error');
    const outbox = { schema: 'shop', migrate: 'auto', relay: 'wal' } as const;
    const runUntil = async (condition: () => Promise<unknown>): Promise<void> => {
      const app = await startOutboxApp({ database: restored, outbox });
      await eventually(condition).finally(() => app.module.close());
    };
    await runUntil(async () =>
      expect((await cli(restored, 'relay', 'status', '--schema', 'shop')).out).toContain(', active'),
    );
    await restored.query("select setval('shop.outbox_delivery_relay_mode', 3)");
    await runUntil(async () =>
      expect(log.join()).toContain('`outbox relay switch poll --reason durability --schema shop`'),
    );

    await replaceWithCopy(restored);
    const command = '`outbox relay switch poll --reason unused --schema shop --url <URL of that database>`';
    const { out } = await cli(restored, 'doctor', '--schema', 'shop');
    expect(out).toContain(command);
    expect(out).not.toContain('is misconfigured');
    await runUntil(async () => expect(log.join()).toContain(command));
  });

  it('does not make doctor miss the publication of the original', async () => {
    const original = await replaceWithCopy(await createWithSlot('wal'));
    expect(await findingOf(original, 'relay publication')).toMatchObject({ status: 'ok' });
  });
});

it('a role that may not read pg_database passes the check of the slot', async () => {
  const database = await createWithSlot('wal');
  await withRestrictedRole(
    database,
    () => 'revoke select on pg_database from public',
    async (url) => {
      expect(await findingOf({ ...database, url }, 'relay slot')).toMatchObject({ status: 'ok' });
    },
  );
});

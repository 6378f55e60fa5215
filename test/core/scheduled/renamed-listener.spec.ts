import { Injectable } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { OnOutboxEvent, OutboxDispatcher, OutboxHealthService, OutboxService } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { resolveTables } from '../../../libs/outbox/src/core/config/resolve-tables.js';
import { resolveOptions } from '../../../libs/outbox/src/core/config/resolved-options.js';
import { outboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { scheduledDestinationsSql } from '../../../libs/outbox/src/core/scheduled/scheduled.sql.js';
import { orphansCheck } from '../../../libs/outbox/src/operations/doctor/delivery-checks.js';
import { examinedAt } from '../../../libs/outbox/src/operations/doctor/examined.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { shellWords } from '../../cli/shell.js';
import { explain } from '../../support/query-plan.js';
import { ItemSold, Mail, sell, useApplications } from '../listeners/listener-app.js';

const { start, logs } = useApplications();
const names = outboxNames('public', resolveTables());
const automatic = () => ({ destinations: {}, routes: [], listeners: { transport: new InProcessTransport() } });

@Injectable()
class Reminder {
  readonly seen: string[] = [];

  @OnOutboxEvent('reminder', ItemSold)
  async onSold({ sku }: ItemSold): Promise<void> {
    this.seen.push(sku);
  }
}

const urlOf = (app: TestingModule): string => Reflect.get(app.get(DataSource).options, 'url');
const healthOf = (app: TestingModule) => app.get(OutboxHealthService).check();

/** Schedules an event for the listener "mail", and restarts with that listener renamed to "reminder". */
async function startRenamed(): Promise<TestingModule> {
  const before = await start({ outbox: automatic(), providers: [Mail] });
  const outbox = before.get(OutboxService);
  await outbox.transaction(() => outbox.emit(Object.assign(new ItemSold(), { sku: 'sofa' }), { delayMs: 86_400_000 }));
  await before.get(OutboxDispatcher).drain();
  expect(await healthOf(before)).toMatchObject({ status: 'up' });
  await before.close();
  return start({ outbox: automatic(), providers: [Reminder] });
}

it.each(['the startup', 'health', 'status', 'doctor', 'retire'])(
  'the first advice of %s after a plain rename gives the queued events to the new name',
  async (source) => {
    const before = await start({ outbox: automatic(), providers: [Mail] });
    await before.get(OutboxDispatcher).drain();
    await sell(before, 12);
    await before.get(DataSource).query("update outbox_delivery set available_at = now() - interval '1 hour'");
    await before.close();
    const app = await start({ outbox: automatic(), providers: [Reminder] });
    await app.get(OutboxDispatcher).drain();
    const env = { DATABASE_URL: urlOf(app) };
    async function advice(): Promise<string> {
      if (source === 'the startup') return logs.join('\n');
      if (source === 'health') return (await healthOf(app)).destinations.flatMap(({ reasons }) => reasons).join();
      const { out, err } = await outboxHere(source === 'retire' ? [source, 'mail', '--dry-run'] : [source], { env });
      return `${err}${out}`;
    }
    const text = await advice();
    expect(text).toMatch(/^(?:(?!discard).)*If mail was renamed.*discard/s);
    for (const [, command = ''] of text.matchAll(/`outbox ((?:pause|backfill|resume) .*?)`/g)) {
      const words = shellWords(command.replace('NEW_NAME', 'reminder')) ?? [];
      expect(await outboxHere(words, { env, answers: true })).toMatchObject({ code: 0 });
    }
    await outboxHere(['retire', 'mail', '--reason', 'renamed', '--yes'], { env });
    await app.get(OutboxDispatcher).drain();
    expect(app.get(Reminder).seen).toHaveLength(12);
    expect(await healthOf(app)).toMatchObject({ status: 'up' });
  },
);

it('the steps of the manual after a plain rename also move dead letters and scheduled events', async () => {
  const app = await startRenamed();
  const query = (sql: string) => app.get(DataSource).query(sql);
  const drain = () => app.get(OutboxDispatcher).drain();
  async function run(...words: string[]): Promise<void> {
    expect(await outboxHere([...words, '--reason', 'rename', '--yes', '--url', urlOf(app)])).toMatchObject({ code: 0 });
  }
  await sell(app);
  await query(
    "update outbox_event set destinations = '{mail}'; update outbox_delivery set destination = 'mail', status = 1",
  );
  await drain();
  await run('pause', 'reminder');
  await run('pause', 'mail');
  await run('dead-letters', 'redrive', '--destination', 'mail');
  await run('backfill', 'reminder', '--replaces', 'mail');
  await run('resume', 'reminder');
  await query('update outbox_event_scheduled set due_at = now()');
  await drain();
  await run('backfill', 'reminder', '--replaces', 'mail');
  await run('retire', 'mail');
  await drain();
  expect(app.get(Reminder).seen).toEqual(['lamp', 'sofa']);
});

it('events that are scheduled for a renamed listener are reported at startup, and by health, status and doctor', async () => {
  const app = await startRenamed();
  // With startUpChecks: 'refuse', a problem would stop an application that shares the tables with another.
  expect(logs.join('\n')).toMatch(/found a warning.*check="orphans".*events are queued or scheduled for mail/);
  expect(logs.join('\n')).toContain('outbox retire mail');
  const { status, destinations } = await healthOf(app);
  expect(status).toBe('degraded');
  expect(destinations).toContainEqual(expect.objectContaining({ destination: 'mail', conditions: ['unconfigured'] }));
  expect(await outboxHere(['status', '--url', urlOf(app)])).toMatchObject({
    code: 1,
    out: expect.stringMatching(/mail +unconfigured[\s\S]*mail: events are scheduled for it/),
  });
  expect((await outboxHere(['doctor', '--url', urlOf(app)])).out).toContain('events are queued or scheduled for mail');
  // The CLI has the options, but cannot discover the listeners.
  const examined = examinedAt(app.get(DataSource), { names, options: resolveOptions(automatic()) });
  expect(await orphansCheck.inspect(examined)).toMatchObject({
    status: 'warning',
    found: expect.stringContaining('mail'),
  });
});

it("restoring a listener's old name behind when: () => false delivers its scheduled events and ends the orphan reports", async () => {
  await (await startRenamed()).close();
  logs.length = 0;
  const app = await start({
    providers: [Mail, Reminder],
    outbox: {
      ...automatic(),
      destinations: { mail: { transport: new InProcessTransport() } },
      routes: [{ events: [ItemSold], to: ['mail'], when: () => false }],
    },
  });
  expect(logs.join('\n')).not.toContain('orphans');
  expect(await healthOf(app)).toMatchObject({ status: 'up' });

  await sell(app);
  await app.get(DataSource).query('update outbox_event_scheduled set due_at = now()');
  await app.get(OutboxDispatcher).drain();
  expect([app.get(Mail).seen, app.get(Reminder).seen]).toEqual([['sofa'], ['lamp']]);
});

it('a dispatcher that cannot record its destinations logs that once, and still delivers', async () => {
  const app = await start({ outbox: automatic(), providers: [Mail] });
  await app.get(OutboxDispatcher).drain();
  await app.get(DataSource).query(`update outbox_destination set unconfigured_at = '2020-01-01';
    alter table outbox_destination add constraint stays_marked check (unconfigured_at < '2021-01-01')`);
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(Object.assign(new ItemSold(), { sku: 'sofa' }), { delayMs: 1 }));
  await expect
    .poll(() =>
      app
        .get(OutboxDispatcher)
        .drain()
        .then(() => app.get(Mail).seen),
    )
    .toEqual(['sofa']);
  await app.get(OutboxDispatcher).drain();
  expect(logs.filter((line) => line.includes('stays_marked'))).toEqual([expect.stringContaining('as unconfigured')]);
});

it('an unconfigured destination does not degrade health if another process delivers to it, or if it has no scheduled events', async () => {
  const app = await startRenamed();
  const dataSource = app.get(DataSource);
  await dataSource.query("update outbox_destination set progressed_at = now() where destination = 'mail'");
  expect(await healthOf(app)).toMatchObject({ status: 'up' });
  await dataSource.query("update outbox_destination set progressed_at = now() - interval '1 hour'");
  expect(await healthOf(app)).toMatchObject({ status: 'degraded' });
  await dataSource.query('delete from outbox_event_scheduled');
  expect(await healthOf(app)).toMatchObject({ status: 'up' });
});

it.each([
  ['polls', { schedule: 'loop', pollIntervalMs: 50 }],
  ['runs on a cron schedule', { schedule: '* * * * * *' }],
])(
  'a destination with scheduled events degrades health only after its own application, which %s, has stopped',
  async (_, dispatcher) => {
    const mailer = await start({ outbox: { ...automatic(), dispatcher }, providers: [Mail] });
    const outbox = mailer.get(OutboxService);
    await outbox.transaction(() =>
      outbox.emit(Object.assign(new ItemSold(), { sku: 'sofa' }), { delayMs: 86_400_000 }),
    );
    await mailer.get(OutboxDispatcher).drain();
    const other = await start({ outbox: automatic(), providers: [Reminder] });
    await expect.poll(() => healthOf(other)).toMatchObject({ status: 'up' });
    expect(await outboxHere(['status', '--url', urlOf(other)])).toMatchObject({ code: 0 });

    logs.length = 0;
    const replica = await start({ outbox: automatic(), providers: [Reminder] });
    expect(await healthOf(replica)).toMatchObject({ status: 'up' });
    expect(logs.join('\n')).not.toContain('orphans');

    await mailer.close();
    await other
      .get(DataSource)
      .query("update outbox_destination set unconfigured_at = unconfigured_at - interval '2 days'");
    expect(await healthOf(other)).toMatchObject({ status: 'degraded' });
  },
);

it('the destinations of 50,000 scheduled events are found by reading a few pages', async () => {
  const app = await start({ outbox: automatic(), providers: [Mail] });
  const dataSource = app.get(DataSource);
  await dataSource.query(`insert into outbox_event_scheduled
      (id, due_at, aggregatetype, aggregateid, type, payload, payload_bytes, headers, version, destinations)
    select gen_random_uuid(), now() + interval '1 day', 'item', n, 'item.sold', '{}', 2, '{}', 1,
      case when n = 25000 then array['mail', 'rare'] when n % 2 = 0 then array['mail'] else '{}' end
    from generate_series(1, 50000) n`);
  const statement = scheduledDestinationsSql(names);
  expect(await dataSource.query(statement)).toEqual([{ destination: 'mail' }, { destination: 'rare' }]);
  expect((await explain(urlOf(app), statement, [])).buffers).toBeLessThan(40);
});

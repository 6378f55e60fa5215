import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DeadLetterService, ReplayService, RetentionService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { eventually } from '../../support/eventually.js';
import { startLogicalServer } from '../../support/logical-server.js';
import { noted, type OutboxApp, type OutboxAppOptions, startOutboxApp, step } from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { startWalApp } from '../../support/wal-app.js';
import { useEndpoint } from '../../webhooks/webhook-app.js';
import { CustomerChanged, changed, columnsWith, customer } from './people.js';

const ORDER_ID = '00000000-0000-4000-8000-000000000000';
const PHONE = '+1 555 0100';
const REQUEST = { ...customer('a'), includeCaused: true };
const retentionOf = (type: string) => ({ deliveredForMs: Infinity, aggregateTypes: { [type]: { deliveredForMs: 0 } } });

async function start(options: OutboxAppOptions = {}): Promise<OutboxApp> {
  const app = await startOutboxApp({
    events: [CustomerChanged],
    ...options,
    outbox: { retention: retentionOf('order'), ...options.outbox },
  });
  onTestFinished(() => app.close());
  return app;
}

/** Emits the event, and returns the emit options for an event that it causes. */
async function emit({ outbox }: OutboxApp, event: object, options = {}) {
  const [id] = await outbox.transaction(() => outbox.emit(event, options));
  return { headers: { 'causation-id': String(id) } };
}

const storedTypes = async ({ database }: OutboxApp) =>
  (
    await database.query(
      'select type from outbox_event union all select type from outbox_event_scheduled order by type',
    )
  ).map(({ type }) => type);

describe('includeCaused, beside an aggregate type with its own retention period', () => {
  it('leaves a pending event, which is then delivered', async () => {
    const app = await start();
    await emit(app, noted(ORDER_ID), await emit(app, changed('a')));
    const counts = { events: 1, scheduled: 0, undelivered: 1, inFlight: 0, causedLeft: 1 };
    expect(await app.outbox.erase({ ...REQUEST, dryRun: true })).toEqual(counts);
    expect(await app.outbox.erase(REQUEST)).toEqual(counts);
    await app.dispatcher.drain();
    expect(app.memory.accepted.map(({ envelope }) => envelope.payload)).toEqual([
      { orderId: ORDER_ID, amountCents: 100 },
    ]);
  });

  it('leaves a dead letter, which can then be redriven', async () => {
    let isDown = true;
    const app = await start({
      memory: new MemoryTransport({
        respond: () => (isDown ? { kind: 'dead', error: 'down' } : { kind: 'delivered' }),
      }),
    });
    await emit(app, noted(ORDER_ID), await emit(app, changed('a')));
    await app.dispatcher.drain();
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ events: 1, causedLeft: 1 });
    isDown = false;
    await app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand);
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
  });

  it.each(['waiting', 'delivered'])('erases the audit reason about a %s event that it leaves', async (state) => {
    let isDown = true;
    const app = await start({
      memory: new MemoryTransport({
        respond: () => (isDown ? { kind: 'dead', error: 'down' } : { kind: 'delivered' }),
      }),
    });
    const caused = await emit(app, changed('a'));
    await emit(app, step('o', 1), caused);
    await app.dispatcher.drain();
    const [dead] = await app.database.query('select id::text from outbox_delivery where event_id <> $1', [
      caused.headers['causation-id'],
    ]);
    isDown = false;
    await app.module.get(DeadLetterService).redrive({ ids: [String(dead?.id)] }, { by: 'ann', reason: `for ${PHONE}` });
    if (state === 'delivered') expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
    expect(await columnsWith(app.database, PHONE)).toEqual(['outbox_delivery_operation.reason']);
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ causedLeft: 1 });
    expect(await columnsWith(app.database, PHONE)).toEqual([]);
  });

  it('erases the audit reason that names the id of an event that it leaves', async () => {
    const app = await start();
    const { headers } = await emit(app, step('o', 1), await emit(app, changed('a')));
    await app.dispatcher.drain();
    const eventIds = [headers['causation-id']];
    await app.module.get(ReplayService).replay({ eventIds }, { by: 'ann', reason: `for ${PHONE}` });
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ causedLeft: 1 });
    expect(await columnsWith(app.database, PHONE)).toEqual([]);
  });

  it('leaves a scheduled event', async () => {
    const app = await start();
    await emit(app, noted(ORDER_ID), { ...(await emit(app, changed('a'))), delayMs: 3_600_000 });
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ events: 1, scheduled: 0, causedLeft: 1 });
    expect(await storedTypes(app)).toEqual(['order.noted']);
  });

  it('leaves an event that the WAL relay has not read', { timeout: 120_000 }, async () => {
    const server = await startLogicalServer();
    onTestFinished(() => server.stop());
    const database = await server.createDatabase();
    await (await startWalApp({ database })).module.close();
    const app = await start({ database, outbox: { dispatcher: { enabled: false } } });
    await emit(app, noted(ORDER_ID), await emit(app, changed('a')));
    expect(await database.query('select from outbox_delivery')).toEqual([]);
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ events: 1, causedLeft: 1 });
    expect(await storedTypes(app)).toEqual(['order.noted']);
  });

  it.each(['delete', 'keep'] as const)('erases a delivered, unordered event (completion %s)', async (completion) => {
    const app = await start({ outbox: { completion } });
    await emit(app, noted(ORDER_ID), await emit(app, changed('a')));
    await app.dispatcher.drain();
    expect(await app.outbox.erase(REQUEST)).toEqual({
      events: 2,
      scheduled: 0,
      undelivered: 0,
      inFlight: 0,
      caused: 1,
    });
  });

  it('leaves delivered, ordered events to retention, so that it never keeps one without the later ones', async () => {
    const app = await start();
    await emit(app, step('o', 1));
    await emit(app, step('o', 2), await emit(app, changed('a')));
    await eventually(async () => {
      await app.dispatcher.drain();
      expect(app.memory.accepted).toHaveLength(3);
    });
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ events: 1, causedLeft: 1 });
    expect(await storedTypes(app)).toEqual(['order.step', 'order.step']);
    await app.module.get(RetentionService).enforce(retentionOf('order'));
    expect(await storedTypes(app)).toEqual([]);
  });

  it('erases waiting events of other aggregate types, even if an event that stays has caused them', async () => {
    const app = await start();
    await emit(app, changed('b'), await emit(app, noted(ORDER_ID), await emit(app, changed('a'))));
    expect(await app.outbox.erase(REQUEST)).toMatchObject({ events: 2, caused: 1, causedLeft: 1 });
    expect(await storedTypes(app)).toEqual(['order.noted']);
  });

  it('erases the waiting events of the aggregate that it names', async () => {
    const app = await start();
    await emit(app, step('o', 2), await emit(app, step('o', 1)));
    expect(await app.outbox.erase({ aggregateType: 'order', aggregateId: 'o', includeCaused: true })).toEqual({
      events: 2,
      scheduled: 0,
      undelivered: 2,
      inFlight: 0,
    });
  });

  it('can be previewed by a role that may not read the table of the relay', async () => {
    const owner = await start();
    await emit(owner, noted(ORDER_ID), await emit(owner, changed('a')));
    await withRestrictedRole(
      owner.database,
      (role) => `revoke all on outbox_delivery_relay from ${role}`,
      async (url) => expect(await preview(url)).toContain('leaves 1 caused event'),
    );
  });

  it('is applied by the command from its configuration', async () => {
    const app = await start();
    await emit(app, noted(ORDER_ID), await emit(app, changed('a')));
    const configured = await preview(app.database.url);
    expect(configured).toContain(`This leaves 1 caused event of order ${ORDER_ID}.`);
    expect(JSON.parse(await preview(app.database.url, '--json')).left).toEqual([
      { aggregateType: 'order', aggregateId: ORDER_ID },
    ]);
    expect(configured).toContain('This drops waiting deliveries: 1 for memory.');
  });

  it('makes the command name each aggregate once, and at most five', async () => {
    const app = await start();
    const caused = await emit(app, changed('a'));
    for (const id of 'aabcdefghijkl') await emit(app, step(id, 1), caused);
    expect(await preview(app.database.url)).toMatch(
      /leaves 13 caused events of order a, order b, .* order e and 7 more\./,
    );
  });

  it('makes the command print no control character of an aggregate id', async () => {
    const app = await start();
    await emit(app, step('a\u001b[31m\nb', 1), await emit(app, changed('a')));
    expect(await preview(app.database.url)).toContain('of order a\\u001b[31m b.');
  });

  describe('a waiting message to a customer', () => {
    const endpointResponding = useEndpoint();

    it('is erased, because that period does not apply to it', async () => {
      const { outbox, pay, query, states } = await endpointResponding(503, {}, { retention: retentionOf('invoice') });
      await pay();
      const [cause] =
        await query(`insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
        values (gen_random_uuid(), 'customer', 'a', 'customer.changed', '{}', '{}') returning id`);
      await query(
        `update outbox_event set headers = headers || '{"causation-id": "${cause.id}"}' where id <> '${cause.id}'`,
      );
      expect(await states()).toHaveLength(1);
      expect(await outbox.erase(REQUEST)).toMatchObject({ caused: 2, undelivered: 1 });
      expect(await states()).toEqual([]);
    });
  });
});

const PREVIEW = 'erase --aggregate-type customer --aggregate-id a --include-caused --dry-run'.split(' ');

/** The preview of the command, with the retention of `start()` in its configuration file. */
async function preview(url: string, ...flags: string[]): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), 'outbox-erase-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(
    join(cwd, 'outbox.config.cjs'),
    `module.exports = {
      dataSource: { type: 'postgres', url: '${url}' },
      outbox: { listeners: true, retention: { deliveredForMs: Infinity, aggregateTypes: { order: { deliveredForMs: 0 } } } },
    }`,
  );
  return (await outboxHere([...PREVIEW, ...flags], { cwd })).out;
}

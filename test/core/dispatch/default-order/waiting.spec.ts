import { BlockedKeyService, DeadLetterService, OutboxHealthService, ReplayService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { outboxHere } from '../../../cli/outbox-cli.js';
import { byHand } from '../../../support/by-hand.js';
import { captureLog } from '../../../support/capture-log.js';
import { changed, type OrderApp, startOrderApp } from './order-app.js';

const DEAD = { kind: 'dead', error: 'rejected' } as const;
const DEFERRED = { kind: 'defer', reason: 'waits for step 2', delayMs: 60_000 } as const;
const RETRIED = { kind: 'retry', error: 'busy' } as const;
const WAYS_OUT = /Fix the cause, or deploy the receiver .*`outbox keys blocked --destination memory`/;

const cli = (app: OrderApp, ...args: string[]) => outboxHere([...args, '--url', app.database.url]);
const healthOf = async (app: OrderApp) => (await app.module.get(OutboxHealthService).check()).destinations[0];
const blockedLines = (warnings: string[]) => warnings.filter((line) => line.startsWith('aggregate blocked'));

describe('a dead letter that holds back later events', () => {
  it('says so in the log, the health check and the status, with the ways out', async () => {
    const app = await startOrderApp();
    const warnings = captureLog('warn');
    await app.emit(changed('a', 1));
    app.answers.push(DEAD);
    await app.delivered();
    expect(blockedLines(warnings)).toEqual([expect.stringMatching(WAYS_OUT)]);
    expect((await healthOf(app))?.conditions).toEqual(['dead letters']);

    await app.emit(changed('a', 2));
    expect(await healthOf(app)).toMatchObject({
      status: 'degraded',
      conditions: ['dead letters', 'blocked'],
      reasons: ['1 dead letter', expect.stringMatching(WAYS_OUT)],
    });
    expect((await cli(app, 'status')).out).toMatch(/memory: event \S+ holds back the later events .*rejected/);

    await app.module.get(BlockedKeyService).release({ destination: 'memory' }, byHand);
    expect((await healthOf(app))?.conditions).toEqual(['dead letters']);
  });
});

describe('a deferred event', () => {
  it('is not reported while nothing waits behind it', async () => {
    const app = await startOrderApp();
    const warnings = captureLog('warn');
    await app.emit(changed('a', 1), changed('b', 1));
    app.answers.push(DEFERRED);
    await app.delivered();
    await app.database.query(`update outbox_delivery set created_at = now() - interval '10 minutes'`);
    expect(blockedLines(warnings)).toEqual([]);
    expect((await healthOf(app))?.conditions).toEqual(['lagging']);
  });

  it('is logged when it holds back a later event, and makes the destination blocked once that lags', async () => {
    const app = await startOrderApp();
    const warnings = captureLog('warn');
    await app.emit(changed('a', 1), changed('a', 2));
    app.answers.push(DEFERRED);
    await app.delivered();
    expect(blockedLines(warnings)).toEqual([expect.stringMatching(WAYS_OUT)]);
    expect(blockedLines(warnings)[0]).toContain('waits for step 2');
    expect(blockedLines(warnings)[0]).not.toMatch(/discard|release|ordered: false/);
    expect(await healthOf(app)).toMatchObject({ status: 'up' });
    await app.database.query(`update outbox_delivery set created_at = now() - interval '10 minutes'`);
    expect((await healthOf(app))?.reasons.at(-1)).toMatch(/holds back .*waits for step 2/);
    expect((await cli(app, 'keys', 'blocked')).out).toMatch(/order a +1 .* deferred until/);
  });

  it('is still listed when it is due, and waits for the next dispatch', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1), changed('a', 2));
    app.answers.push(DEFERRED);
    await app.delivered();
    await app.makeDue();
    expect(await app.module.get(BlockedKeyService).list()).toMatchObject([{ aggregateId: 'a', followers: 1 }]);
  });

  it('is listed with the id that discards it', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1), changed('a', 2));
    app.answers.push(DEFERRED);
    await app.delivered();
    const [, id = ''] = /(\S+) order\.changed/.exec((await cli(app, 'keys', 'blocked')).out) ?? [];
    await cli(app, 'events', 'discard', id, '--destination', 'memory', '--reason', 'stuck', '--yes');
    expect(await app.delivered()).toEqual([2]);
  });

  it('is passed when its aggregate is released, and is still delivered', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1), changed('a', 2), changed('a', 3));
    app.answers.push(DEFERRED);
    expect(await app.delivered()).toEqual([]);

    const wide = await cli(app, 'keys', 'release', '--all', '--reason', 'stuck', '--yes');
    expect(wide.code).toBe(1);
    expect(wide.err).toContain('keys release --destination memory --aggregate-type order --aggregate-id a');
    expect(await app.module.get(BlockedKeyService).release({ destination: 'memory' }, byHand)).toBe(0);

    const named = await cli(app, 'keys', 'release', '--aggregate-id', 'a', '--reason', 'stuck', '--yes');
    expect(named.out).toContain('1 aggregate released.');
    expect(await app.delivered()).toEqual([2, 3]);
    await app.makeDue();
    expect(await app.delivered()).toEqual([2, 3, 1]);
  });
});

it('a release does not pass an event that is being retried', async () => {
  const app = await startOrderApp();
  await app.emit(changed('a', 1), changed('a', 2));
  app.answers.push(RETRIED);
  await app.delivered();
  expect(await app.module.get(BlockedKeyService).release({ aggregateId: 'a' }, byHand)).toBe(0);
  expect(await app.delivered()).toEqual([]);
});

describe('an event that fails with an ordinary error', () => {
  const age = (app: OrderApp) =>
    app.database.query(`update outbox_delivery set created_at = now() - interval '10 minutes'`);

  it('is reported as a holder by the log, health, status and failures once its destination lags', async () => {
    const app = await startOrderApp();
    const warnings = captureLog('warn');
    const [id] = await app.emit(changed('a', 1));
    app.answers.push(RETRIED, RETRIED, RETRIED);
    await app.delivered();
    await app.emit(changed('a', 2), changed('a', 3));
    await app.makeDue();
    await app.delivered();
    expect(blockedLines(warnings)).toEqual([]);
    expect(await healthOf(app)).toMatchObject({ status: 'up' });

    await age(app);
    await app.makeDue();
    await app.delivered();
    expect(blockedLines(warnings)).toEqual([expect.stringMatching(`${id}.*busy.*${WAYS_OUT.source}`)]);
    expect((await healthOf(app))?.conditions).toContain('blocked');
    expect((await cli(app, 'status')).out).toContain(`event ${id} holds back the later events of its aggregate (busy)`);
    expect((await cli(app, 'failures')).out).toContain('Held back: 2 later events.');
  });

  it('is not reported as a holder while nothing waits behind it', async () => {
    const app = await startOrderApp();
    const warnings = captureLog('warn');
    await app.emit(changed('a', 1), changed('b', 1));
    await age(app);
    app.answers.push(RETRIED);
    await app.delivered();
    expect(blockedLines(warnings)).toEqual([]);
    expect((await healthOf(app))?.conditions).toEqual(['lagging']);
    expect((await cli(app, 'failures')).out).not.toContain('Held back');
  });

  it('leaves its followers blocked in the result of drain()', async () => {
    const app = await startOrderApp();
    await app.emit(changed('a', 1), changed('a', 2));
    app.answers.push(RETRIED);
    expect((await drain(app.module)).left.map(({ state }) => state)).toEqual(['waiting', 'blocked']);
    expect((await drain(app.module, { retries: 'now' })).left).toEqual([]);
  });
});

it.each([
  ['redriven', DEAD, (app: OrderApp) => app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand)],
  ['replayed', undefined, (app: OrderApp) => app.module.get(ReplayService).replay({ destination: 'memory' }, byHand)],
])('a %s event is listed as a failure once it is deferred, and not before', async (_, first, repair) => {
  const app = await startOrderApp();
  await app.emit(changed('a', 1));
  if (first) app.answers.push(first);
  await app.delivered();
  await repair(app);
  expect((await cli(app, 'failures')).out).toContain('No failures.');
  app.answers.push(DEFERRED);
  await app.delivered();
  expect((await cli(app, 'failures')).out).toMatch(/1 retrying at memory.*\n.*waits for step 2/);
  expect((await cli(app, 'events', 'retry', '--destination', 'memory', '--reason', 'fixed', '--yes')).code).toBe(0);
  expect((await app.delivered()).at(-1)).toBe(1);
  expect(await app.deliveries()).toEqual([]);
});

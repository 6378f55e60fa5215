import { BlockedKeyService, OutboxHealthService } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { outboxHere } from '../../../cli/outbox-cli.js';
import { byHand } from '../../../support/by-hand.js';
import { captureLog } from '../../../support/capture-log.js';
import { changed, type OrderApp, startOrderApp } from './order-app.js';

const DEAD = { kind: 'dead', error: 'rejected' } as const;
const DEFERRED = { kind: 'defer', reason: 'waits for step 2', delayMs: 60_000 } as const;
const RETRIED = { kind: 'retry', error: 'busy' } as const;
const WAYS_OUT = /`outbox keys blocked --destination memory`, and \w+ or discard it, or release .*"ordered: false"/;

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
    expect((await cli(app, 'status')).out).toContain('memory: a dead letter holds back the later events');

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
    expect(await healthOf(app)).toMatchObject({ status: 'up' });
    await app.database.query(`update outbox_delivery set created_at = now() - interval '10 minutes'`);
    expect((await healthOf(app))?.reasons.at(-1)).toMatch(/^a deferred event holds back/);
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

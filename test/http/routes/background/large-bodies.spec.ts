import { request } from 'node:http';
import { Body, Controller, Post } from '@nestjs/common';
import { DeadLetterService, Inbox } from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { PLATFORMS } from '../../../core/inbox/inbox-app.js';
import { captureLog } from '../../../support/capture-log.js';
import { eventually } from '../../../support/eventually.js';
import { dropSlots, startLogicalServer } from '../../../support/logical-server.js';
import { isReading } from '../../../support/wal-app.js';
import { type BackgroundApp, type Call, CHANGE, GITHUB, route, startBackgroundApp } from './background-app.js';

const MIB = 1_048_576;
const LARGE = { ...GITHUB, maxBodyBytes: 25 * MIB };

/** A JSON text of exactly this size. */
function bodyOf(bytes: number): string {
  return JSON.stringify({ text: 'x'.repeat(bytes - '{"text":""}'.length) });
}

function sizeOf({ event }: Call): number {
  return JSON.stringify(event.payload).length;
}

describe.each(PLATFORMS)('the body limit of a route on %s', (platform) => {
  let app: BackgroundApp;
  const sizes: number[] = [];

  @Controller()
  @Inbox('class', { ...GITHUB, maxBodyBytes: 3000 })
  class Limited {
    @Post('class')
    inherits(): void {
      // Only the request matters.
    }

    @Post('method')
    @Inbox('method', GITHUB)
    overrides(): void {
      // Only the request matters.
    }
  }

  @Controller()
  class Ordinary {
    @Post('ordinary')
    receive(@Body() _body: unknown): void {
      // Only the request matters.
    }
  }

  beforeAll(async () => {
    const controllers = [
      route('github', LARGE, (call) => sizes.push(sizeOf(call))),
      route('small', { ...GITHUB, maxBodyBytes: 500 }),
      route('foreground', { ...GITHUB, background: false, maxBodyBytes: 3000 }),
      Limited,
      Ordinary,
    ];
    app = await startBackgroundApp({ platform, controllers, inbox: { maxBodyBytes: 1000 } });
  });
  afterAll(() => app.close());

  it('lets 25 MiB through to the method', async () => {
    expect((await app.github({ payload: bodyOf(25 * MIB) })).status).toBe(201);
    await app.drain();
    expect(sizes).toEqual([25 * MIB]);
  });

  it.each([
    ['/small', 500],
    ['/foreground', 3000],
    ['/class', 3000],
    ['/method', 1000],
  ])('is enforced to the byte on %s', async (path, limit) => {
    expect((await app.github({ path, payload: bodyOf(limit) })).status).toBe(201);
    const stored = await app.stored();
    expect((await app.github({ path, payload: bodyOf(limit + 1) })).status).toBe(413);
    expect(await app.stored()).toBe(stored);
  });

  it('does not apply to a route without the inbox', async () => {
    expect(await statusFor(`${app.url}/ordinary`, MIB + 1)).toBe(413);
  });

  it('rejects one byte above 25 MiB, and logs the route and the limit', async () => {
    const warnings = captureLog('warn');
    expect(await statusFor(`${app.url}/github`, 25 * MIB + 1)).toBe(413);
    expect(warnings).toContainEqual(expect.stringMatching(/path="?\/github"? maxBodyBytes=26214400/));
  });

  /** Fastify responds and disconnects without reading the body, which could fail the upload. Express reads it first. */
  function statusFor(url: string, bytes: number): Promise<number | undefined> {
    return new Promise((resolve, reject) => {
      const headers = { 'content-type': 'application/json', 'content-length': bytes };
      const sending = request(url, { method: 'POST', headers }, ({ statusCode }) => {
        resolve(statusCode);
        sending.destroy();
      }).on('error', reject);
      if (platform === 'fastify') sending.flushHeaders();
      else sending.end(Buffer.alloc(bytes));
    });
  }
});

describe('a large event of a background route', () => {
  it('cannot exceed 32 MiB, even if the limit of InboxModule is higher', async () => {
    const app = await startBackgroundApp({ controllers: [route('github', GITHUB)], inbox: { maxBodyBytes: 64 * MIB } });
    onTestFinished(() => app.close());
    expect([(await app.github({ payload: bodyOf(32 * MIB + 1) })).status, await app.stored()]).toEqual([413, 0]);
  });

  it('is stored at less than twice its size, even with numbers such as 1e308 that jsonb would expand', async () => {
    const sizes: number[] = [];
    const app = await startBackgroundApp({
      controllers: [route('github', GITHUB, (call) => sizes.push(sizeOf(call)))],
    });
    onTestFinished(() => app.close());
    const payload = JSON.stringify(Array(20_000).fill(1e308));
    await app.github({ payload });
    await app.drain();
    const [row] = await app.database.query('select length(payload::text) as length from outbox_event');
    expect(sizes).toEqual([payload.length]);
    expect(row?.length).toBeLessThan(2 * payload.length);
  });

  it('works with the WAL relay, dead letters and the dashboard', async () => {
    const server = await startLogicalServer();
    onTestFinished(() => server.stop());
    const database = await server.createDatabase();
    const sizes: number[] = [];
    const failingOnce = route('github', { ...LARGE, background: { maxAttempts: 1 } }, (call) => {
      if (sizes.push(sizeOf(call)) === 1) throw new Error('not yet');
    });
    const app = await startBackgroundApp({
      database,
      controllers: [failingOnce],
      imports: [OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] })],
      outbox: { relay: 'wal', migrate: 'auto', dispatcher: {} },
    });
    onTestFinished(async () => {
      await app.close();
      await eventually(() => dropSlots(database));
      await database.drop();
    });
    const get = async (path: string) => (await fetch(`${app.url}/outbox/api/${path}`)).json();
    await isReading(app);

    expect((await app.github({ id: 'large', payload: bodyOf(25 * MIB) })).status).toBe(201);
    const deadLetters = app.app.get(DeadLetterService);
    await eventually(async () => expect(await deadLetters.count()).toBe(1), { timeoutMs: 25_000 });
    const listed = { type: 'inbox.github.issues', aggregateId: 'large' };
    expect(await get('dead-letters')).toMatchObject({ deadLetters: [listed] });
    expect(await get('events')).toMatchObject({ events: [listed] });
    const [letter] = await deadLetters.list();
    expect(JSON.stringify(await get(`dead-letters/${letter?.id}/payload`)).length).toBeGreaterThan(25 * MIB);

    await deadLetters.redrive({ destination: 'github' }, CHANGE);
    await eventually(() => expect(sizes).toEqual([25 * MIB, 25 * MIB]), { timeoutMs: 25_000 });
  }, 90_000);
});

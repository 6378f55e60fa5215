import { type CanActivate, ValidationPipe } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { DocumentBuilder, SwaggerModule } from '@nestjs/swagger';
import { SkipThrottle, ThrottlerGuard, ThrottlerModule } from '@nestjs/throttler';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DashboardFigures } from '../../libs/outbox/src/dashboard/dashboard-figures.js';
import { DashboardHistory } from '../../libs/outbox/src/dashboard/dashboard-history.js';
import {
  AlwaysOkFilter,
  GLOBAL_JWT,
  Public,
  STRICT_VALIDATION,
  tokenOf,
  wrapResponses,
} from '../application/enhancers.js';
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { confirm, openCard, openPage } from './browser-scene.js';
import { type DashboardAppOptions, PLATFORMS, startDashboardApp } from './dashboard-app.js';

const onlyAnna: CanActivate = { canActivate: (context) => context.switchToHttp().getRequest().user.sub === 'anna' };
const LOGIN = { providers: GLOBAL_JWT, dashboard: { login: 'bearer', guards: [onlyAnna] } } as const;

async function start(options: DashboardAppOptions = {}) {
  const app = await startDashboardApp(options);
  onTestFinished(() => app.close());
  return app;
}

describe.each(PLATFORMS)('the dashboard in an application on %s', (platform) => {
  it('global guards see the metadata of the "decorators" option, and a second dashboard is not affected', async () => {
    const app = await start({
      platform,
      imports: [
        ThrottlerModule.forRoot([{ ttl: 60_000, limit: 1 }]),
        OutboxDashboardModule.forRoot({ path: 'outbox2', guards: [{ canActivate: () => true }] }),
      ],
      providers: [...GLOBAL_JWT, { provide: APP_GUARD, useClass: ThrottlerGuard }],
      dashboard: { decorators: [Public(), SkipThrottle()] },
    });
    for (const path of ['', '', '/api/overview']) expect((await fetch(app.url + path)).status).toBe(200);
    expect((await fetch(`${app.url}2/api/overview`)).status).toBe(401);
  });

  it('responds 401 with a Basic challenge unless the request has a token that the guards accept', async () => {
    const app = await start({ platform, ...LOGIN });
    for (const authorization of ['', `Basic ${btoa(':wrong')}`, `Basic ${btoa(`:${tokenOf('bob')}`)}`]) {
      const { status, headers } = await fetch(app.url, { headers: { authorization } });
      expect([status, headers.get('www-authenticate')]).toEqual([401, expect.stringMatching(/^Basic /)]);
      for (const path of ['api/overview', 'assets/app.js']) {
        expect((await fetch(`${app.url}/${path}`, { headers: { authorization } })).ok).toBe(false);
      }
    }
    expect((await fetch(app.url, { headers: { authorization: `Bearer ${tokenOf('anna')}` } })).status).toBe(200);
  });

  it('does not report a rejected change as done when a filter responds 200', async () => {
    const app = await start({ platform, prepare: (nest) => nest.useGlobalFilters(new AlwaysOkFilter()) });
    expect((await app.post('destinations/pause', {})).status).toBe(500);
  });
});

it.skipIf(mayLackChromium)(
  'Chromium logs in with a JWT and pauses a destination',
  async () => {
    const app = await start({
      ...LOGIN,
      prepare: (nest) =>
        nest.useGlobalPipes(new ValidationPipe(STRICT_VALIDATION)).useGlobalInterceptors(wrapResponses),
    });
    const browser = await startChromium();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ httpCredentials: { username: '', password: tokenOf('anna') } });
    await app.dispatcher.drain();
    await openPage(page, app);
    await (await openCard(page, 'shipping')).getByRole('button', { name: 'Pause' }).click();
    await confirm(page, 'Pause');
    expect(await app.database.query('select 1 from outbox_destination where paused_at is not null')).toHaveLength(1);
  },
  60_000,
);

it('forRoot() requires a guard even if "login" and "decorators" are set', () => {
  expect(() =>
    OutboxDashboardModule.forRoot({ path: 'o', guards: [], login: 'bearer', decorators: [Public()] }),
  ).toThrow('no guard');
});

it('adds no paths to the Swagger document', async () => {
  const { app } = await start();
  expect(Object.keys(SwaggerModule.createDocument(app, new DocumentBuilder().build()).paths)).toHaveLength(0);
});

it('samples metrics only while a page is open', async () => {
  const read = vi.spyOn(DashboardFigures.prototype, 'read').mockResolvedValue([]);
  onTestFinished(() => read.mockRestore());
  const { app } = await start();
  expect(read).not.toHaveBeenCalled();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  app.get(DashboardHistory).since(0);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(read.mock.calls.length).toBeGreaterThan(1);
  read.mockClear();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(read).not.toHaveBeenCalled();
});

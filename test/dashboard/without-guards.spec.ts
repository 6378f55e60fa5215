import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type DashboardApp, PLATFORMS, startDashboardApp } from './dashboard-app.js';

/** Sends a request as written, because `fetch()` chooses the host and the version. */
async function send({ url }: DashboardApp, path: string, lines: string[], version = '1.1'): Promise<string> {
  const socket = connect(Number(new URL(url).port), '127.0.0.1');
  await once(socket, 'connect');
  socket.write([`GET /outbox${path} HTTP/${version}`, ...lines, 'connection: close', '', ''].join('\r\n'));
  return text(socket);
}

const REFUSED = /^HTTP\/1.1 403 .*has no guard.*Set \\"guards/s;

describe.each(PLATFORMS)('a dashboard without guards on %s', (platform) => {
  let app: DashboardApp;
  beforeAll(async () => {
    app = await startDashboardApp({ platform });
  });
  afterAll(() => app.close());

  it.each(['localhost:3000', '127.0.0.1', '[::1]:3000', '0.0.0.0:3000', 'shop.localhost'])(
    'responds to a direct request to %s',
    async (host) => {
      expect(await send(app, '/api/overview', [`host: ${host}`])).toMatch(/^HTTP\/1.1 200 /);
    },
  );

  it.each<[string, string[], string?]>([
    ['keeps the public host', ['host: staging.example.com']],
    ['has a name that begins like a local one', ['host: localhost.example.com']],
    ['sends X-Forwarded-For', ['host: localhost', 'x-forwarded-for: 203.0.113.7']],
    ['sends X-Real-IP', ['host: localhost', 'x-real-ip: 203.0.113.7']],
    ['sends Forwarded', ['host: localhost', 'forwarded: for=203.0.113.7']],
    ["passes on the browser's origin", ['host: localhost', 'origin: https://staging.example.com']],
    ['sends HTTP/1.0, as nginx does by default', ['host: 127.0.0.1:3000'], '1.0'],
  ])('refuses a proxy on the same machine that %s', async (...[, lines, version]) => {
    for (const path of ['', '/assets/main.js', '/api/overview'])
      expect(await send(app, path, lines, version)).toMatch(REFUSED);
  });
});

it("a dashboard without guards refuses another machine, and responds to Fastify's inject()", async () => {
  const { app, close } = await startDashboardApp({ platform: 'fastify' });
  onTestFinished(close);
  const statusFor = async (remoteAddress?: string) =>
    (await (app as NestFastifyApplication).inject({ url: '/outbox/api/overview', remoteAddress })).statusCode;
  expect(await statusFor()).toBe(200);
  expect(await statusFor('::ffff:127.0.0.1')).toBe(200);
  expect(await statusFor('172.17.0.1')).toBe(403);
});

it('a dashboard with a guard responds through a proxy', async () => {
  const app = await startDashboardApp({ dashboard: { guards: [{ canActivate: () => true }] } });
  onTestFinished(() => app.close());
  const lines = ['host: staging.example.com', 'x-forwarded-for: 203.0.113.7'];
  expect(await send(app, '/api/overview', lines)).toMatch(/^HTTP\/1.1 200 /);
});

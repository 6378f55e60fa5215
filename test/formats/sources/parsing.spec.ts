import { Body, Controller, Post } from '@nestjs/common';
import { enableInboxRoutes, Inbox, standardWebhooksSource } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished, vi } from 'vitest';
import { quoteRoundedNumbers } from '../../../libs/outbox/src/core/event/json.js';
import { PLATFORMS, SECRET, signature, startInboxApp } from '../../core/inbox/inbox-app.js';
import { route } from '../../http/routes/background/background-app.js';

it.each(PLATFORMS)('a body is parsed once on %s', async (platform) => {
  const controllers = [route('hooks', { source: standardWebhooksSource({ secret: SECRET }) })];
  const app = await startInboxApp({
    platform,
    controllers,
    rawBody: false,
    bodyParser: false,
    prepare: enableInboxRoutes,
  });
  onTestFinished(() => app.close());
  const parse = vi.spyOn(JSON, 'parse');
  onTestFinished(() => parse.mockRestore());
  const body = '{"type":"paid","data":{"looksLikeALargeNumber":"5e123"}}';
  const headers = { 'content-type': 'application/json', 'webhook-id': 'e1', ...signature('e1', body) };
  expect((await app.post('/hooks', body, headers)).status).toBe(201);
  expect(parse.mock.calls.filter(([text]) => text === body)).toHaveLength(1);
});

const REPARSED = PLATFORMS.flatMap(
  (platform) =>
    [
      [platform, 'replaced'],
      [platform, 'overwritten'],
    ] as const,
);

it.each(REPARSED)('@Body() has exact numbers on %s after a guard has %s it', async (platform, how) => {
  const bodies: unknown[] = [];
  @Controller()
  class Hooks {
    @Inbox('hooks', { source: standardWebhooksSource({ secret: SECRET }) })
    @Post('hooks')
    receive(@Body() body: unknown) {
      bodies.push(body);
    }
  }
  const app = await startInboxApp({
    platform,
    controllers: [Hooks],
    rawBody: false,
    bodyParser: false,
    prepare(nest) {
      enableInboxRoutes(nest);
      nest.useGlobalGuards({
        canActivate(context) {
          const request = context.switchToHttp().getRequest();
          if (how === 'replaced') request.body = JSON.parse(request.rawBody);
          else Object.assign(request.body, JSON.parse(request.rawBody));
          return true;
        },
      });
    },
  });
  onTestFinished(() => app.close());
  const body = '{"type":"paid","data":9007199254740993}';
  await app.post('/hooks', body, { 'content-type': 'application/json', 'webhook-id': 'e1', ...signature('e1', body) });
  expect(bodies).toEqual([{ type: 'paid', data: '9007199254740993' }]);
});

it.each(['[1e999,"open', '"\\', '{1e999:1}', '[01e999]', ']]1e999'])(
  'no number is quoted in the malformed %s',
  (text) => {
    expect(quoteRoundedNumbers(text)).toBe(text);
  },
);

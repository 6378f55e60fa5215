import { Controller, type INestApplication, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { eventSchema, Inbox, InboxEvent, InboxModule, OutboxEvent, OutboxModule } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { z } from 'zod';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { automatic } from './recording-listener.js';

@OutboxEvent('user.joined', { aggregate: 'user', aggregateId: 'email', sensitive: ['email'] })
class UserJoined extends eventSchema(z.object({ email: z.email().toLowerCase() })) {}

@Controller()
class Hooks {
  @Post('failing')
  @Inbox('failing', { background: { maxAttempts: 1 } })
  async fail(@InboxEvent(UserJoined) { email }: UserJoined): Promise<void> {
    throw new Error(`unknown address ${email}`);
  }

  @Post('returning')
  @Inbox('returning', { background: { maxAttempts: 1 } })
  returnError(): Error {
    return new Error('no stock');
  }

  @Post('hanging')
  @Inbox('hanging', { background: { maxAttempts: 1, timeoutMs: 10 } })
  hang(): Promise<void> {
    return new Promise(() => undefined);
  }
}

const logs: string[] = [];
let database: TestDatabase;
let app: INestApplication;

beforeAll(async () => {
  database = await createMigratedDatabase();
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
      OutboxModule.forRoot({ ...automatic(), destinations: {}, routes: [], dispatcher: { schedule: false } }),
      InboxModule.forRoot({ migrate: 'auto', allowUnsigned: true }),
    ],
    controllers: [Hooks],
  }).compile();
  const log = (...parts: unknown[]): void => void logs.push(parts.join('\n'));
  app = module.createNestApplication({ rawBody: true, logger: { log, warn: log, error: log } });
  await app.listen(0, '127.0.0.1');
});
afterAll(async () => {
  await app.close();
  await database.drop();
});

/** Posts an event to the route, and returns the error that its delivery ends with. */
async function errorOf(route: string, type = 'user.joined'): Promise<string | undefined> {
  const response = await fetch(`${await app.getUrl()}/${route}`, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      'ce-specversion': '1.0',
      'ce-id': '1',
      'ce-source': '/shop',
      'ce-type': type,
    },
    body: JSON.stringify({ email: 'Ann@Example.com' }),
  });
  await response.text();
  return (await drain(app)).left.find(({ destination }) => destination === route)?.error;
}

it('a background route is given up after timeoutMs', async () => {
  expect(await errorOf('hanging')).toContain('no response within 10 ms, which is timeoutMs');
});

it('a background route that returns an error fails', async () => {
  expect(await errorOf('returning')).toContain('no stock');
});

it('the error of a background route does not show a transformed sensitive value', async () => {
  expect(await errorOf('failing')).toContain('unknown address [sensitive]');
  expect(logs.join('\n')).not.toMatch(/example\.com/i);
});

it('a refused request is logged with its HTTP status', async () => {
  await errorOf('failing', '');
  expect(logs).toContainEqual(expect.stringMatching(/^message refused .*status=400/));
});

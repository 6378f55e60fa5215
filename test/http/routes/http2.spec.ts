import { once } from 'node:events';
import { connect } from 'node:http2';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { enableInboxRoutes } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished, vi } from 'vitest';
import { cloudEventHeaders, inboxImports, orderPlaced, signature, structured } from '../../core/inbox/inbox-app.js';
import { createMigratedDatabase } from '../../support/database.js';
import { type Reply, route } from './scripted-route.js';

it('over HTTP/2, an error status rolls back, and the application sees the status that was sent', async () => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table shipments (id serial)');
  const controllers = route(vi.fn().mockImplementationOnce((reply: Reply) => void reply.status(409)));
  const module = await Test.createTestingModule({
    imports: inboxImports(database, { database }),
    controllers,
  }).compile();
  const adapter = new FastifyAdapter({ http2: true });
  const logged: number[] = [];
  adapter.getInstance().addHook('onResponse', async (_, reply) => void logged.push(reply.statusCode));
  const app = module.createNestApplication(adapter, { logger: false });
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const session = connect(await app.getUrl());
  onTestFinished(() => void session.destroy());

  const event = orderPlaced();
  const body = structured(event);
  const send = async () => {
    const headers = {
      ':method': 'POST',
      ':path': '/events',
      ...cloudEventHeaders(event),
      ...signature(event.id, body),
    };
    const [response] = await once(session.request(headers).end(body).resume(), 'response');
    return response[':status'];
  };
  expect([await send(), await send()]).toEqual([409, 201]);
  expect(await database.query('select from shipments')).toHaveLength(1);
  await expect.poll(() => logged).toEqual([409, 201]);
});

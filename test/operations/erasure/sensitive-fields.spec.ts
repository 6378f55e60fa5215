import { type INestApplication, Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  DeadLetterService,
  InboxModule,
  NonRetryableError,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxModule,
  OutboxService,
  ParkedMessageService,
  Sensitive,
} from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { FailedMessages } from '../../../libs/outbox/src/brokers/shared/parking/failed-messages.js';
import { InboxHandlers } from '../../../libs/outbox/src/core/inbox/discovery/inbox-handlers.js';
import { peekMessage } from '../../../libs/outbox/src/formats/read-message.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { captureLogWithArguments } from '../../support/capture-log.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { CustomerChanged, changed, columnsWith } from './people.js';

const FIELDS = {
  email: 'anna@example.com',
  address: { street: '7 "Rose" Lane', city: 'Leeds' },
  contacts: [{ phone: '+44 113 496 0000', label: 'home' }],
};
const MASKED = {
  customerId: 'a',
  email: '[sensitive]',
  address: { street: '[sensitive]', city: 'Leeds' },
  contacts: [{ phone: '[sensitive]', label: 'home' }],
};
const ANY_VALUE = /anna(@|%40)|Rose|496 0000/;

@Injectable()
class Mailer {
  private calls = 0;

  @OnOutboxEvent('mailer', CustomerChanged)
  send(event: CustomerChanged): void {
    this.calls += 1;
    // The inbox logs these two kinds in different places.
    const Failure = this.calls === 1 ? Error : NonRetryableError;
    throw new Failure(`cannot send ${JSON.stringify(event)} to /${encodeURIComponent(String(event.email))}`);
  }
}

const memory = new MemoryTransport();
let database: TestDatabase;
let app: INestApplication;
let outbox: OutboxService;

const read = async (path: string): Promise<string> => (await fetch(`${await app.getUrl()}/outbox/api/${path}`)).text();
const payloadAt = async (path: string): Promise<unknown> => JSON.parse(JSON.parse(await read(path)).payload);

beforeAll(async () => {
  database = await createTestDatabase();
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
      OutboxModule.forRoot({
        destinations: { memory: { transport: memory } },
        routes: [{ events: [CustomerChanged], to: ['memory'] }],
        listeners: { transport: new InProcessTransport(), backoff: () => 0 },
        migrate: 'auto',
        dispatcher: { schedule: false },
      }),
      InboxModule.forRoot({ migrate: 'auto' }),
      OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] }),
    ],
    providers: [Mailer],
  }).compile();
  app = module.createNestApplication({ logger: false });
  await app.listen(0, '127.0.0.1');
  outbox = app.get(OutboxService);
});
afterAll(async () => {
  await app.close();
  await database.drop();
});

it('receivers get sensitive values, and the dashboard, the CLI, logs and stored errors do not', async () => {
  const log = captureLogWithArguments('warn', 'error');
  const [id = ''] = await outbox.transaction(() => outbox.emit(changed('a', FIELDS), { headers: { tenant: 't' } }));
  await eventually(async () => {
    await app.get(OutboxDispatcher).drain();
    expect(await app.get(DeadLetterService).list()).toHaveLength(1);
  });

  expect(memory.accepted).toMatchObject([{ envelope: { payload: FIELDS } }]);
  expect(memory.accepted[0]?.envelope.headers).toEqual({ tenant: 't' });
  const [letter] = await app.get(DeadLetterService).list();
  expect(letter?.error).toContain('"email":"[sensitive]"');
  for (const value of ['anna', 'Rose', '496 0000'])
    expect(await columnsWith(database, value)).toEqual(['outbox_event.payload']);
  expect(await payloadAt(`events/${id}/payload`)).toEqual(MASKED);
  expect(await payloadAt(`dead-letters/${letter?.id}/payload`)).toEqual(MASKED);
  for (const command of [
    ['events', 'show', id],
    ['dead-letters', 'show', String(letter?.id)],
  ]) {
    const { out } = await outboxHere([...command, '--payload', '--json', '--url', database.url]);
    expect(out).toContain('Leeds');
    expect(out).not.toMatch(ANY_VALUE);
  }
  const logged = log.join();
  expect(logged).toContain('listener failed');
  expect(logged).toContain('message refused');
  expect(logged).not.toMatch(ANY_VALUE);
});

it('a scheduled event is masked', async () => {
  const [id] = await outbox.transaction(() => outbox.emit(changed('a', FIELDS), { delayMs: 3_600_000 }));
  expect(await payloadAt(`events/${id}/payload`)).toEqual(MASKED);
});

it('a validation message does not quote the value', async () => {
  const emitting = outbox.transaction(() => outbox.emit(changed('a', { email: 'anna at home' })));
  await expect(emitting).rejects.toThrow('not valid: [sensitive] is not an address');
});

it("a parked message is masked by its handler's class, and completely if it cannot be read", async () => {
  const handler = app.get(InboxHandlers).all[0]?.handler ?? expect.unreachable();
  const data = { customerId: 'a', ...FIELDS };
  const text = JSON.stringify({ specversion: '1.0', id: 'm1', source: '/crm', type: 'customer.changed', data });
  for (const body of [text, text.slice(0, -1)]) {
    const raw = { source: 'q', contentType: 'application/cloudevents+json', headers: {}, body: Buffer.from(body) };
    const event = peekMessage(raw);
    await app.get(FailedMessages).decide({ error: new Error(event ? text : 'unreadable'), handler, event }, raw, false);
  }
  const [readable, broken] = await app.get(ParkedMessageService).list();
  expect(readable?.body.toString()).toBe(text);
  expect(await read('inbox')).not.toMatch(ANY_VALUE);
  expect(await payloadAt(`inbox/parked/${readable?.id}/body`)).toEqual(MASKED);
  expect(JSON.parse(await read(`inbox/parked/${broken?.id}/body`)).payload).toBe('[sensitive]');
});

it('@Sensitive() rejects a path with an empty segment, such as "geo."', () => {
  expect(() => Sensitive('geo.')(CustomerChanged.prototype, 'address')).toThrow('takes member names');
});

import { once } from 'node:events';
import { createConnection } from 'node:net';
import { Body, Controller, Post } from '@nestjs/common';
import { EventPattern, Payload, Transport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import fc from 'fast-check';
import {
  eventBridgeSource,
  Inbox,
  InboxEnvelope,
  type InboxSource,
  nestClientSource,
  type ReceivedEvent,
  snsSource,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { stripeSource } from 'nestjs-transactional-outbox/stripe';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readWithSource } from '../../../libs/outbox/src/formats/read-with-source.js';
import { start } from '../../brokers/shared/custom-server.js';
import { Faults, startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { PLATFORMS, SECRET, startInboxApp } from '../../core/inbox/inbox-app.js';
import { createMigratedDatabase } from '../../support/database.js';
import { useReceiver } from './receiver.js';

const LARGE = '712345678901234567';
const BODY = `{"id":${LARGE},"type":"paid"}`;
const PAYLOAD = { id: LARGE, type: 'paid' };

const custom: InboxSource = { read: ({ json }) => ({ id: json.id, type: 'paid', payload: json }) };
const fromData = nestClientSource({ map: ({ id }) => ({ id }) });

async function read({ read }: InboxSource, body: string, origin = 'a queue'): Promise<ReceivedEvent> {
  const headers = { 'webhook-id': 'e1', 'x-github-delivery': 'e1', 'message-id': 'e1' };
  return readWithSource({ read }, { source: origin, contentType: '', headers, body: Buffer.from(body) });
}

describe('a number that JavaScript would round', () => {
  const sns = (Message: string): string =>
    JSON.stringify({ Type: 'Notification', MessageId: 'e1', TopicArn: 'arn', Message });
  const bridged = `{"id":"e1","detail-type":"paid","detail":${BODY}}`;

  it.each([
    ['a custom source', custom, BODY],
    ['Standard Webhooks', standardWebhooksSource({ secret: SECRET }), BODY],
    ['Stripe', stripeSource({ secret: SECRET }), BODY],
    ['GitHub', githubSource({ secret: SECRET }), BODY],
    ['a GitHub form', githubSource({ secret: SECRET }), `${new URLSearchParams({ payload: BODY })}`],
    ['SNS', snsSource(), sns(BODY)],
    ['EventBridge', eventBridgeSource(), bridged],
    ['EventBridge through SNS', eventBridgeSource(), sns(bridged)],
    ['a Nest packet', nestClientSource(), `{"pattern":"paid","data":${BODY}}`],
  ])('is read as a string with %s', async (_, source, body) => {
    expect((await read(source, body)).payload).toEqual(PAYLOAD);
  });

  it('is read as a string in every notation, and all other values are unchanged', async () => {
    const rounded = [`-${LARGE}`, '0.1234567890123456789', '1e999', '-1E-999'];
    const exact = `9007199254740992, 0.10000000000000001, -1.5, "\\" ${LARGE}"`;
    const { payload } = await read(custom, `\uFEFF{"id":1, "${LARGE}":[${rounded}, ${exact}]}`);
    expect(payload).toEqual({ id: 1, [LARGE]: [...rounded, ...JSON.parse(`[${exact}]`)] });
  });

  it('keeps its digits as an event id or a sequence', async () => {
    const ordered = nestClientSource({ map: ({ id }) => ({ id, sequence: id }) });
    const examples: [bigint][] = [[712345678901234600n], [2n ** 53n], [10n ** 21n]];
    const keepsDigits = fc.asyncProperty(fc.bigInt({ min: 1n, max: 2n ** 64n }), async (id) => {
      expect(await read(ordered, `{"id":${id}}`)).toMatchObject({ id: `${id}`, sequence: id });
    });
    await fc.assert(keepsDigits, { examples, seed: 1 });
  });

  it('is accepted as a bigint id, but rejected as an id that the source has rounded', async () => {
    expect((await read(nestClientSource({ map: ({ id }) => ({ id: BigInt(id) }) }), BODY)).id).toBe(LARGE);
    await expect(read(nestClientSource({ map: ({ id }) => ({ id: Number(id) }) }), BODY)).rejects.toThrow('event id');
  });

  it('is read as a string from a message that an earlier library version parked with its Nest { pattern, data } wrapper', async () => {
    const event = await read(fromData, `{"pattern":"paid","data":${BODY}}`, 'Redis channel "paid"');
    expect(event).toMatchObject({ id: LARGE, type: 'paid', payload: PAYLOAD });
  });
});

it('a source reads the last value of a repeated key, as JSON.parse does', async () => {
  expect((await read(custom, '{"id":1,"a":1,"a":2}')).payload).toEqual({ id: 1, a: 2 });
});

describe.each(PLATFORMS)('large ids on %s', (platform) => {
  const receiver = useReceiver({ custom }, { platform, inbox: { requireSignature: false } });
  const send = (body: string) => receiver.post('/custom', body, { 'content-type': 'application/json' });

  it('are different events even if only their last digit differs', async () => {
    const next = '712345678901234568';
    expect([await send(BODY), await send(BODY.replace(LARGE, next)), await send(BODY)]).toEqual([
      201,
      201,
      'duplicate',
    ]);
    expect(receiver.events.map(({ id }) => id)).toEqual([LARGE, next]);
    expect(receiver.bodies[0]).toEqual(PAYLOAD);
  });
});

it.each(PLATFORMS)('@Body() has the exact number on %s', async (platform) => {
  const seen: unknown[] = [];
  @Controller()
  class Webhooks {
    @Post('paid')
    @Inbox('billing', { source: custom })
    receive(@Body() body: unknown): void {
      seen.push(body);
    }
  }
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const inbox = { requireSignature: false };
  const app = await startInboxApp({ database, platform, inbox, controllers: [Webhooks] });
  onTestFinished(() => app.close());
  await app.post('/paid', BODY, { 'content-type': 'application/json' });
  expect(seen).toEqual([PAYLOAD]);
});

it('@Payload() has the exact number, also in a redrive', async () => {
  const seen: unknown[] = [];
  @Controller()
  class Consumer {
    @EventPattern('orders')
    @Inbox('billing', { source: custom })
    receive(@Payload() payload: unknown): void {
      if (seen.push(payload) < 3) throw new Error('not yet');
    }
  }
  const { server, parked } = await start({ controllers: [Consumer] });
  for (const _ of [1, 2]) await server.receive(BODY);
  expect((await parked.redrive()).processed).toHaveLength(1);
  expect(seen).toEqual([PAYLOAD, PAYLOAD, PAYLOAD]);
});

it('a packet with a large id is processed once over TCP, also after parking', async () => {
  const seen: ReceivedEvent[] = [];
  const payloads: unknown[] = [];
  @Controller()
  class Consumer {
    constructor(private readonly faults: Faults) {}

    @EventPattern('paid')
    @Inbox('billing', { source: fromData })
    receive(@InboxEnvelope() event: ReceivedEvent, @Payload() payload: unknown): void {
      payloads.push(payload);
      this.faults.meet('billing');
      seen.push(event);
    }
  }
  const port = await findFreePort();
  const service = await startInboxMicroservice({ transport: Transport.TCP, options: { port } }, {}, [Consumer]);
  onTestFinished(() => service.close());
  service.faults.left.set('billing', 1);
  const packet = `{"data": ${BODY}, "pattern":"paid"}`;
  await once(createConnection(port, 'localhost').end(`${packet.length}#${packet}`).resume(), 'close');

  await expect.poll(() => service.parked.list()).toHaveLength(1);
  expect((await service.parked.list())[0]?.body.toString()).toBe(BODY);
  expect((await service.parked.redrive()).processed).toHaveLength(1);
  expect(seen).toMatchObject([{ id: LARGE, type: 'paid', payload: PAYLOAD }]);
  expect(payloads).toEqual([PAYLOAD, PAYLOAD]);
});

import { deepStrictEqual } from 'node:assert';
import { Controller, Post } from '@nestjs/common';
import {
  DeadLetterService,
  enableInboxRoutes,
  Inbox,
  InboxEnvelope,
  InboxEvent,
  InboxModule,
  OnOutboxEvent,
  type ReceivedEvent,
  RelayService,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { OutboxApp } from '../../support/outbox-app.js';
import { closeWalApp, startWalApp } from '../../support/wal-app.js';
import { type InboxApp, SECRET, startInboxApp } from '../inbox/inbox-app.js';
import { type Arrival, EXPECTED, Line, SAMPLES, Specimen } from './specimen.js';

const DESTINATIONS = ['http', 'local'];
const arrivals = new Map<string, Arrival>();

function record(destination: string, event: Specimen, { id, headers, aggregateId }: ReceivedEvent): void {
  arrivals.set(destination + id, { event, headers, aggregateId });
}

@Controller()
class Receiver {
  @Post('http')
  @Inbox('http')
  http(@InboxEvent(Specimen) event: Specimen, @InboxEnvelope() envelope: ReceivedEvent): void {
    record('http', event, envelope);
  }
}

class Listener {
  @OnOutboxEvent('local', Specimen)
  local(@InboxEvent(Specimen) event: Specimen, @InboxEnvelope() envelope: ReceivedEvent): void {
    record('local', event, envelope);
  }
}

describe('an emitted payload', { timeout: 120_000 }, () => {
  let receiver: InboxApp;
  let sender: OutboxApp;
  beforeAll(async () => {
    receiver = await startInboxApp({
      controllers: [Receiver],
      rawBody: false,
      bodyParser: false,
      prepare: enableInboxRoutes,
    });
    sender = await startWalApp({
      imports: [InboxModule.forRoot({ migrate: 'auto' })],
      providers: [Listener],
      outbox: {
        destinations: {
          http: { transport: new HttpTransport({ url: `${receiver.url}/http`, secret: SECRET, requireInbox: false }) },
          local: { transport: new InProcessTransport() },
        },
        routes: [
          { events: [Specimen], to: DESTINATIONS },
          { events: ['order.noted'], to: [] },
        ],
      },
    });
  });
  afterAll(async () => {
    await closeWalApp(sender);
    await receiver.close();
  });

  const eventWith = (fields: object): Specimen => Object.assign(new Specimen(), SAMPLES[0]?.event, fields);
  const emit = (event: object, headers = {}) => sender.outbox.transaction(() => sender.outbox.emit(event, { headers }));
  const deadLetters = () => sender.module.get(DeadLetterService).list();

  /** What each destination's handler received. */
  async function deliver(ids: string[]): Promise<(Arrival | undefined)[][]> {
    const received = () => DESTINATIONS.map((destination) => ids.map((id) => arrivals.get(destination + id)));
    await vi.waitUntil(async () => {
      await sender.dispatcher.dispatchOnce();
      expect(await deadLetters()).toEqual([]);
      return received().flat().every(Boolean);
    }, 60_000);
    return received();
  }

  it.each(['wal', 'poll'] as const)('arrives as an equal value with the %s relay', async (relay) => {
    await sender.module.get(RelayService).switchTo(relay, { by: 'test', reason: 'round trip' });
    const ids: string[] = [];
    for (const { event, headers } of SAMPLES) ids.push(...(await emit(event, headers)));
    for (const received of await deliver(ids)) deepStrictEqual(received, EXPECTED);
  });

  it.each([
    ['at the depth limit', JSON.parse(`${'{"a":'.repeat(499)}1${'}'.repeat(499)}`)],
    ['with 40,000 keys', Object.fromEntries(Array.from({ length: 40_000 }, (_, index) => [`k${index}`, index]))],
    ['at the size limit', 'x'.repeat(1_048_576 - Buffer.byteLength(JSON.stringify(eventWith({ data: '' }))))],
  ])('arrives %s', async (_, data) => {
    const event = eventWith({ data });
    for (const [received] of await deliver(await emit(event))) deepStrictEqual(received?.event, event);
  });

  it('is rejected by emit() if a nested plain object fails the validation of its class', async () => {
    for (const data of [1, { at: new Date() }]) {
      await expect(emit(eventWith({ lines: [{ count: 0 }], data }))).rejects.toThrow(
        'lines.0.count must not be less than 1',
      );
    }
    const [[received] = []] = await deliver(await emit(eventWith({ lines: [{ count: 1 }] })));
    expect(received?.event).toMatchObject({ lines: [expect.any(Line)] });
  });

  it('keeps the JSON form of a date inside a plain object', async () => {
    for (const [received] of await deliver(await emit(eventWith({ data: { when: new Date(0) } })))) {
      expect(received?.event).toMatchObject({ data: { when: '1970-01-01T00:00:00.000Z' } });
    }
  });

  it('has an undeclared date as a Date for a listener, and in its JSON form for another service', async () => {
    const [[remote] = [], [local] = []] = await deliver(await emit(eventWith({ data: new Date(0) })));
    expect(local?.event).toMatchObject({ data: new Date(0) });
    expect(remote?.event).toMatchObject({ data: '1970-01-01T00:00:00.000Z' });
    expect(JSON.stringify(remote?.headers)).not.toContain('outbox');
  });

  it('becomes a dead letter if SQL wrote a number that JavaScript would round', async () => {
    const [id] = await emit(eventWith({}));
    await sender.database.query(
      `update outbox_event set payload = payload || '{"total": 9007199254740993}' where id = $1`,
      [id],
    );
    await sender.dispatcher.dispatchOnce();
    const reasons = (await deadLetters()).map(({ error }) => error);
    expect(reasons).toEqual(DESTINATIONS.map(() => expect.stringContaining('"total" would be rounded')));
  });
});

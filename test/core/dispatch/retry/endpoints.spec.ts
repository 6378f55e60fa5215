import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import {
  DeadLetterService,
  DestinationService,
  NonRetryableError,
  type OutgoingEvent,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { byHand } from '../../../support/by-hand.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { step } from '../../../support/outbox-app.js';
import { type RecordingServer, startRecordingServer } from '../../../support/recording-server.js';
import { LOOP, openSender, PATIENT, startReceiver } from './receiver-app.js';

const customerOf = ({ envelope }: OutgoingEvent) => envelope.aggregateId.split('/')[0] ?? '';
const on = (receiver: { url: string }) => ({
  url: (event: OutgoingEvent) => `${receiver.url}/${customerOf(event)}?token=hunter2`,
});
const sentTo = (receiver: RecordingServer, customer: string) =>
  receiver.requests.filter(({ url }) => url.startsWith(`/${customer}?`));
/** Nothing that waits for a pause or a timeout can end during a test. */
const LONG = { pauseBaseMs: 600_000, pauseCapMs: 600_000, leaseMs: 1_200_000, publishTimeoutMs: 600_000 };

describe('the endpoints of a url function', { timeout: 90_000 }, () => {
  it.each([
    ['503', { status: 503 }],
    ['Retry-After', { status: 429, headers: { 'retry-after': '600' } }],
  ])(
    'are not delayed if another endpoint on their host responds %s, and the failing endpoint gets few requests',
    async (_, answer) => {
      const sender = await openSender();
      const receiver = await startReceiver(({ url }) => (url.startsWith('/bad') ? answer : { status: 204 }));
      const bad = await sender.emit('bad', 300);
      await sender.start(on(receiver), LONG, LOOP);
      await eventually(async () =>
        expect((await sender.queue.deliveries()).every(({ dueInMs }) => dueInMs > 0)).toBe(true),
      );
      await sender.emit('good', 20);
      await sender.untilLeft(bad, { status: 0, attempts: 0 });
      expect(sentTo(receiver, 'bad').length).toBeLessThanOrEqual(32);
      receiver.answerWith(() => ({ status: 204 }));
      await sender.passTime('21 minutes');
      await sender.untilLeft([]);
    },
  );

  it.each([404, 410, 500])('receive each event 12 times if they respond %i', async (status) => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status }))];
    await sender.emit('gone', 24);
    expect(await drain((await sender.start(on(receiver))).module, { retries: 'now', timeoutMs: 60_000 })).toMatchObject(
      { dead: 24 },
    );
    expect(receiver.requests).toHaveLength(24 * 12);
  });

  it.each(['404', 'no connection'])(
    'do not use up the rate limit of other endpoints if they fail with %s',
    async (kind) => {
      const [sender, gone, receiver] = [
        await openSender(),
        await startReceiver(() => ({ status: 404 })),
        await startReceiver(),
      ];
      if (kind !== '404') await gone.close();
      const bad = await sender.emit('bad', 150);
      await sender.emit('good');
      const url = (event: OutgoingEvent) => (customerOf(event) === 'bad' ? gone.url : receiver.url);
      // If each bad event used the limit, the good one would wait for 75 s.
      await sender.start({ url }, { ...LONG, rateLimit: { limit: 2 } }, LOOP);
      await sender.untilLeft(bad);
      expect(gone.requests.length).toBeLessThan(10);
    },
  );

  it.each([1, 20])('are not delayed by %i slow endpoints, whose backlog is delivered afterwards', async (slowOnes) => {
    const [sender, slow] = [await openSender(), gate()];
    const receiver = await startReceiver(async ({ url }) => {
      if (url.startsWith('/slow')) await slow.opened;
      return { status: 204 };
    });
    const backlog: string[] = [];
    for (let index = 0; index < slowOnes; index += 1)
      backlog.push(...(await sender.emit(`slow${index}`, 600 / slowOnes)));
    await sender.emit('other', 30);
    const app = await sender.start({ ...on(receiver), timeoutMs: 600_000, connections: 32 * slowOnes }, LONG);
    const drained = app.dispatcher.drain();
    await sender.untilLeft(backlog);
    slow.open();
    expect(await drained).toMatchObject({ delivered: 630, retried: 0, deferred: 0 });
    expect(receiver.requests).toHaveLength(630);
  });

  it('are not delayed by a host that never completes a connection, however many URLs it has', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver()];
    const sockets: Socket[] = [];
    const silent = createServer((socket) => sockets.push(socket.on('error', () => undefined)));
    await once(silent.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
      silent.close();
    });
    const silentUrl = `https://127.0.0.1:${(silent.address() as AddressInfo).port}`;
    const waiting = await sender.emit('silent', 600);
    await sender.emit('other', 5);
    const url = (event: OutgoingEvent) =>
      customerOf(event) === 'silent' ? `${silentUrl}/${event.envelope.id}` : receiver.url;
    await sender.start({ url, timeoutMs: 600_000 }, LONG, LOOP);
    await sender.untilLeft(waiting);
    expect(sockets.length).toBeLessThanOrEqual(32);
  });

  it.each(['404', 'a refused connection'])(
    'are reported to the hooks when they are gone (%s), and their events become dead letters',
    async (kind) => {
      const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 404 }))];
      if (kind !== '404') await receiver.close();
      const hooks = { onEndpointCircuitOpened: vi.fn(), onCircuitOpened: vi.fn(), onDeadLettered: vi.fn() };
      const ids = await sender.emit('acme', 50);
      const destination = { retryBaseMs: 1, retryCapMs: 1, pauseBaseMs: 10, pauseCapMs: 10, maxAttempts: 2 };
      const app = await sender.start({ ...on(receiver), endpoint: customerOf }, destination, { ...LOOP, hooks });
      const scope = kind === '404' ? 'endpoint' : 'host';
      await eventually(() =>
        expect(hooks.onEndpointCircuitOpened.mock.calls).toMatchObject([
          [{ endpoint: 'acme', host: receiver.url, scope }],
        ]),
      );
      expect(await app.module.get(DestinationService).failingEndpoints()).toMatchObject([
        { kind: scope, name: kind === '404' ? 'acme' : receiver.url },
      ]);
      await sender.passTime('7 days');
      await sender.untilLeft(ids, { status: 1, error: expect.stringMatching(/^endpoint acme: /) });
      await eventually(() => expect(hooks.onDeadLettered).toHaveBeenCalledTimes(50));
      expect(hooks.onDeadLettered).toHaveBeenLastCalledWith(expect.objectContaining({ endpoint: 'acme' }));
      expect(hooks.onCircuitOpened).not.toHaveBeenCalled();
      expect(await app.module.get(DeadLetterService).redrive({ endpoint: 'acme' }, byHand)).toBe(50);
      const stored = await sender.queue.database.query(`select schema_to_xml('public', true, false, '')`);
      expect(JSON.stringify(stored)).not.toContain('hunter2');
    },
  );

  it.each([
    ['on their host', 10, 1],
    ['on other hosts', 40, 40],
  ])(
    'are not delayed by many unresponsive endpoints %s whose backlogs are ahead in the queue',
    async (_, silentOnes, hosts) => {
      const sender = await openSender();
      const answer = ({ url }: { url: string }) => (url.startsWith('/other') ? { status: 204 } : ('hang' as const));
      const receivers = await Promise.all(Array.from({ length: hosts }, () => startReceiver(answer)));
      const hostOf = (event: OutgoingEvent) => receivers[Number(/\d*$/.exec(customerOf(event))) % hosts] ?? { url: '' };
      const waiting: string[] = [];
      for (let index = 0; index < silentOnes; index += 1) waiting.push(...(await sender.emit(`silent${index}`, 20)));
      await sender.emit('other', 5);
      const http = { url: (event: OutgoingEvent) => on(hostOf(event)).url(event), timeoutMs: 600_000 };
      await sender.start(http, { ...LONG, batchSize: 200 }, LOOP);
      await sender.untilLeft(waiting);
    },
  );

  it('receive valid events that are queued behind a series of failing ones', async () => {
    const sender = await openSender();
    const receiver = await startReceiver(({ body }) => ({ status: body.includes('acme/bad') ? 500 : 204 }));
    await sender.emit('acme/bad', 60);
    const good = await sender.emit('acme/good', 20);
    await sender.start(on(receiver), { pauseBaseMs: 50, pauseCapMs: 1500 }, LOOP);
    await eventually(async () => {
      expect((await sender.queue.deliveries()).filter(({ eventId }) => good.includes(eventId))).toEqual([]);
    });
  });

  it.each(['moves to another host', 'is deleted'])(
    'have their postponed backlog processed when the customer %s',
    async (change) => {
      const [sender, gone, receiver] = [await openSender(), await startReceiver(), await startReceiver()];
      await gone.close();
      let url = () => gone.url;
      const app = await sender.start({ url: () => url(), endpoint: customerOf }, LONG);
      await sender.emit('acme', 300);
      await app.dispatcher.drain();
      url = () => {
        if (change === 'is deleted') throw new NonRetryableError('deleted');
        return receiver.url;
      };
      await sender.passTime('11 minutes');
      const { delivered, dead } = await app.dispatcher.drain();
      expect(delivered + dead).toBe(300);
      expect(await app.module.get(DeadLetterService).count({ endpoint: 'acme' })).toBe(
        change === 'is deleted' ? 300 : 0,
      );
    },
  );

  it('do not keep drain() running forever if the function alternates between two hosts that are down', async () => {
    const [sender, ...hosts] = [await openSender(), await startReceiver(), await startReceiver()];
    await Promise.all(hosts.map((host) => host.close()));
    let calls = 0;
    const url = () => {
      calls += 1;
      return hosts[Math.round(Math.random())]?.url ?? '';
    };
    const app = await sender.start({ url }, LONG);
    await sender.emit('acme', 300);
    await app.dispatcher.drain();
    await sender.passTime('11 minutes');
    await app.dispatcher.drain();
    expect(calls).toBeLessThan(1000);
  });

  it('are recorded by label on a dead letter, even if the function returned an invalid URL', async () => {
    const sender = await openSender();
    const app = await sender.start({ url: () => 'example.com/hook', endpoint: customerOf });
    await sender.emit('acme');
    await app.dispatcher.drain();
    expect(await app.module.get(DeadLetterService).count({ endpoint: 'acme' })).toBe(1);
  });

  it('are not paused by events whose url function hangs', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver()];
    const url = (event: OutgoingEvent) =>
      customerOf(event) === 'hanging' ? new Promise<string>(() => undefined) : receiver.url;
    const app = await sender.start({ url }, { ...LONG, publishTimeoutMs: 1000 });
    await sender.emit('hanging', 10);
    expect(await app.dispatcher.drain()).toMatchObject({ deferred: 10 });
    await sender.emit('other');
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
  });

  it('are not delayed if the circuit-breaker probe of their host hangs on another endpoint', async () => {
    const [sender, before] = [await openSender(), await startReceiver()];
    await before.close();
    await sender.emit('silent');
    const destination = { ...LONG, pauseBaseMs: 50, pauseCapMs: 50 };
    await sender.start({ ...on(before), timeoutMs: 600_000 }, destination, LOOP);
    await eventually(async () => expect((await sender.queue.deliveries())[0]?.error).toContain('cannot be reached'));
    const answer = ({ url }: { url: string }) => (url.startsWith('/other') ? { status: 204 } : ('hang' as const));
    const receiver = await startRecordingServer(answer, Number(new URL(before.url).port));
    onTestFinished(() => receiver.close());
    await eventually(() => expect(sentTo(receiver, 'silent')).toHaveLength(1));
    await sender.emit('other');
    await eventually(() => expect(sentTo(receiver, 'other')).toHaveLength(1));
  });

  it('keep the order of each aggregate through an outage, with two processes', async () => {
    const sender = await openSender();
    const applied = new Map<string, number[]>();
    const receiver = await startReceiver(({ body }, index) => {
      if (index >= 100 && index < 130) return { status: 503 };
      const { orderId, step: number } = JSON.parse(body.toString()).data;
      applied.set(orderId, [...(applied.get(orderId) ?? []), number]);
      return { status: 204 };
    });
    const aggregates = Array.from({ length: 60 }, (_, index) => `c${index % 2}/${index}`);
    const steps = [0, 1, 2, 3, 4, 5, 6, 7];
    await sender.queue.emit(...steps.flatMap((number) => aggregates.map((id) => step(id, number))));
    const destination = { retryBaseMs: 10, pauseBaseMs: 10, pauseCapMs: 50 };
    await Promise.all([1, 2].map(() => sender.start({ ...on(receiver), connections: 8 }, destination, LOOP)));
    await sender.untilLeft([]);
    expect([...applied.values()]).toEqual(aggregates.map(() => steps));
  });

  it('receive the events that a stopped process had postponed', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => 'hang')];
    await sender.emit('acme', 100);
    const app = await sender.start(on(receiver), {}, LOOP);
    await eventually(async () => {
      expect(await sender.queue.database.query('select from outbox_delivery where is_postponed')).toHaveLength(84);
    }, PATIENT);
    await sender.stop(app);
    receiver.answerWith(() => ({ status: 204 }));
    expect(await (await sender.start(on(receiver))).dispatcher.drain()).toMatchObject({ delivered: 100 });
  });

  it('receive all 100 events of a batch from one dispatchOnce() call', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver()];
    await sender.emit('acme', 100);
    const app = await sender.start(on(receiver));
    expect(await app.dispatcher.dispatchOnce()).toMatchObject({ claimed: 100, delivered: 100 });
  });

  it('spend no attempt in an outage of their host if each event has its own URL', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 503 }))];
    await sender.emit('o', 10);
    const destination = { maxAttempts: 2, retryBaseMs: 1, pauseBaseMs: 10, pauseCapMs: 10 };
    await sender.start({ url: ({ envelope }) => `${receiver.url}/${envelope.id}` }, destination, LOOP);
    await eventually(() => expect(receiver.requests.length).toBeGreaterThan(80), PATIENT);
    receiver.answerWith(() => ({ status: 204 }));
    await sender.untilLeft([]);
  });

  it('receive a failing event exactly maxAttempts times while another endpoint has a backlog', async () => {
    const sender = await openSender();
    const receiver = await startReceiver(({ url }) => ({ status: url.startsWith('/bad') ? 500 : 204 }));
    const ids = await sender.emit('bad');
    await sender.emit('good', 200);
    await sender.start(on(receiver), { maxAttempts: 3, retryBaseMs: 1 }, LOOP);
    await sender.untilLeft(ids, { status: 1 });
    expect(sentTo(receiver, 'bad')).toHaveLength(3);
  });

  it('lose their row in outbox_destination_receiver a day after their last failure, unless they have pending events', async () => {
    const [sender, receiver] = [await openSender(), await startReceiver(() => ({ status: 503 }))];
    await sender.emit('recovered');
    await sender.emit('waiting');
    const http = { ...on(receiver), endpoint: customerOf };
    const app = await sender.start(http);
    await app.dispatcher.drain();
    receiver.answerWith(({ url }) => ({ status: url.startsWith('/waiting') ? 503 : 204 }));
    await sender.passTime('1 minute');
    await app.dispatcher.drain();
    await sender.passTime('2 days');
    await sender.queue.database.query("update outbox_delivery set available_at = now() + interval '1 hour'");
    await (await sender.start(http)).dispatcher.drain();
    await eventually(async () => {
      expect(await sender.queue.database.query('select name from outbox_destination_receiver')).toEqual([
        { name: 'waiting' },
      ]);
    });
  });
});

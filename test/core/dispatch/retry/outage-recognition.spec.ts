import type { DestinationOptions } from 'nestjs-transactional-outbox';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../../support/eventually.js';
import { type OutboxApp, startOutboxApp, step } from '../../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';
import { type AnswerRequest, type RecordingServer, startRecordingServer } from '../../../support/recording-server.js';

const PATIENT = { timeoutMs: 40_000 };

describe('an HTTP receiver', { timeout: 90_000 }, () => {
  let queue: OutboxQueue;
  let receiver: RecordingServer;
  let apps: OutboxApp[];
  beforeEach(async () => {
    queue = await startOutboxQueue();
    receiver = await startRecordingServer();
    apps = [];
  });
  afterEach(async () => {
    for (const app of apps) await app.close();
    await receiver.close();
    await queue.close();
  });

  const start = async (http: Partial<HttpTransportOptions> = {}, options: Partial<DestinationOptions> = {}) => {
    const transport = new HttpTransport({ url: receiver.url, requireInbox: false, ...http });
    const memory = { transport, maxAttempts: 3, retryBaseMs: 20, retryCapMs: 40, pauseBaseMs: 10, ...options };
    const dispatcher = { schedule: 'loop', pollIntervalMs: 50, shutdownGraceMs: 0 };
    apps.push(await startOutboxApp({ database: queue.database, outbox: { destinations: { memory }, dispatcher } }));
  };
  const emit = (name: string, count: number) =>
    queue.emit(...Array.from({ length: count }, (_, index) => step(`${name}-${index}`, 1)));
  const rejectBad = (status: number) =>
    receiver.answerWith(({ body }) => ({ status: body.includes('"bad-') ? status : 204 }));
  const untilProbed = (times: number) =>
    eventually(async () => {
      const [row] = await queue.database.query<{ failures: number }>('select failures from outbox_destination');
      expect(row?.failures).toBeGreaterThan(times);
    }, PATIENT);
  const untilLeft = (ids: string[], state = {}) =>
    eventually(
      async () => expect(await queue.deliveries()).toMatchObject(ids.map((eventId) => ({ eventId, ...state }))),
      PATIENT,
    );
  const failing =
    (failure: number | 'hang' | 'reset'): AnswerRequest =>
    () =>
      typeof failure === 'number' ? { status: failure } : failure;

  it.each([429, 503])('causes no attempt to be spent if it refuses every event with %i', async (status) => {
    receiver.answerWith(failing(status));
    const ids = [...(await emit('o', 25)), ...(await queue.emitUnordered(25))];
    await start({}, { retryBaseMs: 86_400_000, retryCapMs: 86_400_000 });
    await untilProbed(4);
    await apps.pop()?.close();
    await untilLeft(ids, { status: 0, attempts: 0 });
    receiver.answerWith(() => ({ status: 204 }));
    await start();
    await untilLeft([]);
  });

  it.each([500, 502, 401, 403, 404, 'reset', 'hang'] as const)(
    'receives each event maxAttempts times if it fails every event: %s',
    async (failure) => {
      receiver.answerWith(failing(failure));
      const ids = [...(await emit('o', 5)), ...(await queue.emitUnordered(5))];
      await start(failure === 'hang' ? { timeoutMs: 500 } : {});
      await untilLeft(ids, { status: 1, attempts: 3 });
      expect(receiver.requests).toHaveLength(30);
    },
  );

  it('causes no dead letter if it refuses every event from three dispatchers', async () => {
    receiver.answerWith(failing(503));
    await Promise.all([1, 2, 3].map(() => start({}, { pauseCapMs: 20 })));
    await emit('o', 20);
    await untilProbed(70);
    receiver.answerWith(() => ({ status: 204 }));
    await untilLeft([]);
  });

  it('receives refused events again at growing intervals', async () => {
    receiver.answerWith(failing(503));
    await emit('bad', 2);
    await start({}, { pauseBaseMs: 100 });
    await eventually(async () => expect((await queue.deliveries())[0]?.dueInMs).toBeGreaterThan(400), PATIENT);
  });

  it('causes no dead letter if it refuses a burst of events that have one attempt each', async () => {
    receiver.answerWith(failing(503));
    await emit('o', 20);
    await start({}, { maxAttempts: 1 });
    await untilProbed(5);
    receiver.answerWith(() => ({ status: 204 }));
    await untilLeft([]);
  });

  it.each([
    [500, 0],
    [404, 50],
  ])('causes one dead letter if it rejects one event with %i and accepts %i others', async (status, good) => {
    rejectBad(status);
    const ids = await emit('bad', 1);
    await emit('good', good);
    await start();
    await untilLeft(ids, { status: 1 });
  });

  it('causes dead letters if it rejects several events while it accepts others', async () => {
    rejectBad(500);
    const ids = await emit('bad', 10);
    await start({}, { pauseCapMs: 100 });
    await eventually(async () => {
      await emit('good', 1);
      const bad = (await queue.deliveries()).filter(({ eventId }) => ids.includes(eventId));
      expect(bad).toMatchObject(ids.map(() => ({ status: 1, attempts: 3 })));
    }, PATIENT);
  });

  it.each([500, 503])(
    'receives valid events that are queued behind a long series of failing ones: %i',
    async (status) => {
      rejectBad(status);
      const bad = await emit('bad', 300);
      await emit('good', 5);
      // Probing the run one event at a time would take at least 300 × 0.5 s.
      await start({}, { pauseBaseMs: 1000, retryBaseMs: 86_400_000, retryCapMs: 86_400_000 });
      await untilLeft(bad);
    },
  );

  it('receives a new event without waiting for a backlog of 300 events that all time out', async () => {
    receiver.answerWith(({ body }) => (body.includes('"bad-') ? 'hang' : { status: 204 }));
    const bad = await emit('bad', 300);
    await start({ timeoutMs: 500 }, { concurrency: 1 });
    await eventually(() => expect(receiver.requests.length).toBeGreaterThan(5));
    await emit('good', 1);
    await untilLeft(bad);
    expect(receiver.requests.length).toBeLessThan(100);
  });

  it.each(['retry', 'dead'] as const)('is not considered down when classify returns %s', async (kind) => {
    receiver.answerWith(failing(502));
    const ids = await emit('o', 10);
    await start({ classify: () => ({ kind, error: 'classified' }) });
    await untilLeft(ids, { status: 1 });
  });

  it.each([503, 'hang'] as const)(
    'receives the events of a url function while another host is down: %s',
    async (failure) => {
      const down = await startRecordingServer(failing(failure));
      onTestFinished(() => down.close());
      const waiting = await emit('down', 300);
      await emit('up', 50);
      await start({
        url: ({ envelope }) => (envelope.aggregateId.startsWith('down') ? down.url : receiver.url),
        ssrfGuard: false,
        timeoutMs: 2000,
        unreachableDelayMs: 1000,
      });
      await untilLeft(waiting, { status: 0 });
      expect(down.requests.length).toBeLessThan(100);
      expect(await queue.database.query('select failures from outbox_destination')).toEqual([{ failures: 0 }]);
      down.answerWith(() => ({ status: 204 }));
      await untilLeft([]);
    },
  );
});

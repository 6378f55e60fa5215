import { randomUUID } from 'node:crypto';
import { EventLogService, OutboxHealthService, type PublishOutcome, type Transport } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { drain, makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { startConnectProxy } from '../../support/connect-proxy.js';
import { eventually } from '../../support/eventually.js';
import { noted, startOutboxApp } from '../../support/outbox-app.js';
import { startRecordingServer } from '../../support/recording-server.js';

const BROKEN = randomUUID();
const UNREADABLE: PublishOutcome = { kind: 'unreachable', error: 'no key', isOwnFault: true };

async function start(transport: Transport, externalEndpoints = true) {
  const onDeadLettered = vi.fn();
  const app = await startOutboxApp({
    outbox: { destinations: { memory: { transport, externalEndpoints } }, hooks: { onDeadLettered } },
  });
  onTestFinished(() => app.close());
  return {
    app,
    onDeadLettered,
    health: async () => (await app.module.get(OutboxHealthService).check()).destinations[0],
    send: (endpoint = BROKEN) =>
      app.outbox.transaction(() => app.outbox.emit(noted(endpoint))).then(() => drain(app.module)),
    retry: () => makeRetriesDue(app.module).then(() => drain(app.module)),
  };
}

/** Each aggregate is an endpoint of the same host. */
function withBrokenEndpoint(outcome: () => PublishOutcome): Transport {
  return {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    locate: async ({ envelope }) => ({ label: envelope.aggregateId, host: 'shared', maxCallsToHost: 8 }),
    publish: async ([event]) => [event?.envelope.aggregateId === BROKEN ? outcome() : { kind: 'delivered' }],
  };
}

it("one event that gets the proxy's 407 degrades health until the proxy lets it pass", async () => {
  const server = await startRecordingServer(() => ({ status: 500 }));
  onTestFinished(() => server.close());
  const proxy = await startConnectProxy(Number(new URL(server.url).port));
  const { app, send, retry, health } = await start(
    new HttpTransport({
      url: () => server.url,
      proxy: `http://127.0.0.1:${proxy.port}`,
      ssrfGuard: false,
      unreachableDelayMs: 1000,
    }),
  );
  proxy.behavior = 407;
  expect((await send()).left).toMatchObject([{ attempts: 0 }]);
  expect(await health()).toMatchObject({ status: 'degraded', conditions: ['unreachable'] });
  const status = await outboxHere(['status'], { env: { DATABASE_URL: app.database.url } });
  expect(status).toMatchObject({ code: 1, out: expect.stringContaining('status 407') });
  for (const [behavior, status] of [
    [502, 'up'],
    [407, 'degraded'],
    ['tunnel', 'up'],
  ] as const) {
    proxy.behavior = behavior;
    await retry();
    expect(await health(), String(behavior)).toMatchObject({ status });
  }
});

it('a fault at one endpoint delays no other, and degrades health until its events are gone', async () => {
  const { app, send, health } = await start(withBrokenEndpoint(() => UNREADABLE));
  await send();
  expect(await send(randomUUID())).toMatchObject({ delivered: 1 });
  expect(await health()).toMatchObject({ status: 'degraded', lastError: `endpoint ${BROKEN}: no key` });
  await app.module.get(EventLogService).discardPending({ destination: 'memory' }, byHand);
  expect(await health()).toMatchObject({ status: 'up' });
});

it.each<PublishOutcome>([{ kind: 'delivered' }, { kind: 'unreachable', error: 'down', scope: 'host' }])(
  'the fault is over when a probe has the outcome $kind',
  async (next) => {
    let outcome: PublishOutcome = UNREADABLE;
    const { app, send, health } = await start(withBrokenEndpoint(() => outcome));
    for (let count = 0; count < 5; count += 1) await send();
    expect(await health()).toMatchObject({ status: 'degraded' });
    outcome = next;
    await app.database.query('update outbox_destination_receiver set resume_at = now()');
    await drain(app.module);
    expect(await health()).toMatchObject({ status: 'up' });
  },
);

it.each([true, false])(
  'onDeadLettered tells whether the destination has externalEndpoints (%s)',
  async (isExternal) => {
    const { send, onDeadLettered } = await start(
      withBrokenEndpoint(() => ({ kind: 'dead', error: 'no' })),
      isExternal,
    );
    await send();
    await eventually(() => expect(onDeadLettered).toHaveBeenCalledOnce());
    expect(onDeadLettered.mock.lastCall?.[0].isExternal).toBe(isExternal || undefined);
  },
);

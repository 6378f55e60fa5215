import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import type { MessageServer } from '../../../libs/outbox/src/brokers/shared/message-server/message-server.js';
import type { MessageServerOptions } from '../../../libs/outbox/src/brokers/shared/message-server/message-server-options.js';
import type { Transport } from '../../../libs/outbox/src/core/transport/transport.js';
import { captureLog } from '../../support/capture-log.js';
import { gate } from '../../support/gate.js';
import { startTcpProxy, type TcpProxy } from '../../support/tcp-proxy.js';
import { closedAfterTest, consume, PATIENT, publishAll } from './server-harness.js';

/** The redelivery timeout that every server under test is given. */
export const REDELIVERY_TIMEOUT_MS = 2000;
const ANY = /^/;

type Options = MessageServerOptions & { readonly concurrency?: number };

/** An empty stream or queue. */
export interface QueueUnderTest {
  readonly url: string;
  readonly transport: Transport;
  /** @param url leads to the broker through a proxy. */
  server(url: string, options: Options): MessageServer;
  /** @param type the value of the type header, if the broker's format has one. */
  publishRaw(body: string, type?: string): Promise<unknown>;
  /** Messages that are waiting or in flight. */
  unacknowledged(): Promise<number>;
}

/** The rules that every MessageServer follows. */
export function describeConsumingContract(open: () => Promise<QueueUnderTest>): void {
  describe('the consuming contract', { timeout: 60_000 }, () => {
    let queue: QueueUnderTest;
    let proxy: TcpProxy;
    let log: string[];
    beforeEach(async () => {
      log = captureLog('log', 'warn', 'error');
      queue = await open();
      proxy = closedAfterTest(await startTcpProxy(queue.url));
    });
    const create = (options: Options = {}): MessageServer => queue.server(proxy.through(queue.url), options);
    const publish = (...payloads: number[]): Promise<void> => publishAll(queue.transport, payloads);
    const untilEmpty = (): Promise<void> => expect.poll(() => queue.unacknowledged(), PATIENT).toBe(0);

    it('acknowledges and counts an event of an unsubscribed type', async () => {
      const server = create();
      const calls = await consume(server);
      await publishAll(queue.transport, [1], { type: 'order.paid' });
      await publish(2);
      await untilEmpty();
      await expect.poll(() => server.health(), PATIENT).toEqual({ state: 'up', ignored: 1 });
      expect(calls).toEqual([2]);
      expect(log.join('\n').match(/^skipping an event type .*/gm)).toEqual([expect.stringContaining('"order.paid"')]);
    });

    it('finds the handler of a type with non-ASCII characters', async () => {
      const calls = await consume(create(), undefined, 'order.geändert');
      await publishAll(queue.transport, [1], { type: 'order.geändert' });
      await untilEmpty();
      expect(calls).toEqual([1]);
    });

    it('finds the handler of a CloudEvent inside the packet of a Nest client', async () => {
      const packet = { pattern: 'orders', data: { specversion: '1.0', type: 'order.placed' } };
      await queue.publishRaw(JSON.stringify(packet));
      const calls = await consume(create());
      await expect.poll(() => calls, PATIENT).toEqual([packet]);
    });

    it('leaves messages without a type in the broker, logs them, and continues', async () => {
      await queue.publishRaw('not JSON');
      await queue.publishRaw('{"specversion":"1.0","type":""}');
      await queue.publishRaw('{}', ' ');
      await publish(1);
      const server = create({ concurrency: 1 });
      const calls = await consume(server);
      await expect.poll(() => calls, PATIENT).toEqual([1]);
      await server.close();
      expect(await queue.unacknowledged()).toBe(3);
      expect(log.join('\n').match(/has no event type/g)).toHaveLength(3);
      expect(server.health().ignored).toBe(0);
    });

    it('passes a message without a type to the "unreadable" handler, and keeps it if the handler throws', async () => {
      await queue.publishRaw('not JSON');
      const server = create();
      const calls = await consume(server, () => Promise.reject(new Error('cannot park')), 'unreadable');
      await expect.poll(() => log.join('\n'), PATIENT).toContain('cannot park');
      await server.close();
      expect([calls, await queue.unacknowledged()]).toEqual([['not JSON'], 1]);
    });

    it('causes no redelivery while handlers wait, even across a reconnection', async () => {
      const outage = gate();
      await publish(1, 2, 3, 4, 5);
      const held = await consume(create({ concurrency: 2 }), () => outage.opened);
      await expect.poll(() => held.length, PATIENT).toBe(2);
      const others = await consume(queue.server(queue.url, {}));
      proxy.refuse(ANY);
      proxy.refuse(undefined);
      await wait(2 * REDELIVERY_TIMEOUT_MS); // the duration of the outage
      outage.open();
      await untilEmpty();
      expect([...held, ...others].sort()).toEqual([1, 2, 3, 4, 5]);
    });

    it('redelivers if the requested time has passed', async () => {
      const requests: Promise<void>[] = [];
      await publish(1);
      await consume(create(), async (_, context) => {
        requests.push(requests.length === 0 ? context.deliverAgain(-5000) : context.accept());
        await requests.at(-1);
      });
      await expect.poll(() => requests, PATIENT).toHaveLength(2);
      await expect(Promise.all(requests)).resolves.toHaveLength(2);
    });

    it('redelivers after the requested delay, and stays within its concurrency', async () => {
      const firstCalls = new Map<unknown, number>();
      const delays: number[] = [];
      const running = { now: 0, most: 0 };
      await publish(1, 2, 3, 4);
      await consume(create({ concurrency: 2 }), async (payload, context) => {
        const first = firstCalls.get(payload);
        firstCalls.set(payload, performance.now());
        if (first === undefined) return context.deliverAgain(1000);
        delays.push(performance.now() - first);
        running.now += 1;
        running.most = Math.max(running.most, running.now);
        await expect.poll(() => running.most, PATIENT).toBeGreaterThan(1);
        running.now -= 1;
      });
      await untilEmpty();
      expect(running.most).toBe(2);
      expect(Math.min(...delays)).toBeGreaterThan(900);
    });

    it('aborts the signal on close, waits for the handler, acknowledges, and leaves no connection', async () => {
      const server = create({ concurrency: 1 });
      const calls = await consume(server, (_, { signal }) => once(signal, 'abort'));
      await publish(1, 2);
      await expect.poll(() => calls.length, PATIENT).toBe(1);
      await server.close();
      expect([calls.length, await queue.unacknowledged(), server.health().state]).toEqual([1, 1, 'down']);
      await expect.poll(() => proxy.open(ANY), PATIENT).toBe(0);
    });

    it('reports a stalled handler until it finishes', async () => {
      const stall = gate();
      const server = create({ stalledAfterMs: 100 });
      await consume(server, () => stall.opened);
      await publish(1);
      await expect
        .poll(() => log.join('\n'), PATIENT)
        .toContain('no handler has finished')
        .finally(() => setImmediate(stall.open));
      expect(server.health()).toMatchObject({ state: 'down', reason: expect.stringContaining('no handler') });
      await expect.poll(() => server.health().state, PATIENT).toBe('up');
    });

    it('is down while the broker is unreachable, then recovers', async () => {
      const server = create();
      const calls = await consume(server);
      proxy.refuse(ANY);
      await expect.poll(() => server.health().state, PATIENT).toBe('down');
      await publish(1);
      proxy.refuse(undefined);
      await expect.poll(() => [calls, server.health().state], PATIENT).toEqual([[1], 'up']);
    });

    it('logs and replaces an unresponsive connection, and close() returns even if the connection is unresponsive', async () => {
      const server = create({ requestTimeoutMs: 1500 });
      const calls = await consume(server);
      await publish(1);
      await untilEmpty();
      proxy.swallow(ANY, 'dead');
      await publish(2);
      await expect.poll(() => calls, PATIENT).toContain(2);
      await expect.poll(() => log.join('\n'), PATIENT).toContain('consumer is down');
      proxy.swallow(ANY, 'dead');
      await server.close();
    });
  });
}

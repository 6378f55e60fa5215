import { Redis } from 'ioredis';
import { InboxHealthService, RetryLaterError } from 'nestjs-transactional-outbox';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { closedAfterTest, PATIENT } from '../../../brokers/shared/server-harness.js';
import { gate } from '../../../support/gate.js';
import { startTcpProxy } from '../../../support/tcp-proxy.js';
import { JETSTREAM, RABBITMQ, REDIS, withoutSequences } from './brokers.js';
import { openLedger, publish } from './ledger.js';

const STEPS = ['a:1', 'a:2', 'a:3', 'a:4', 'a:5'];

for (const broker of [RABBITMQ, REDIS, JETSTREAM].flatMap((one) => [one, withoutSequences(one)])) {
  describe.skipIf(broker.mayLack)(`the active consumer of ${broker.name}`, () => {
    it.each(['closes', 'is cut off'])('hands its unfinished events over in order when it %s', async (end) => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const proxy = closedAfterTest(await startTcpProxy(queue.url));
      const first = await ledger.start(queue.consumer({ activeConsumer: true, url: proxy.through(queue.url) }), {
        work: (step) => step === 'a:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
      });
      await publish(queue, ...STEPS.slice(0, 3), 'b:1');
      await expect.poll(ledger.effects, PATIENT).toEqual(['b:1']);
      await ledger.start(queue.consumer({ activeConsumer: true }));
      if (end === 'closes') await first.close();
      else proxy.refuse(/^/);
      await publish(queue, ...STEPS.slice(3));
      await expect.poll(ledger.effects, PATIENT).toHaveLength(6);
      expect(await ledger.effects()).toEqual(['b:1', ...STEPS]);
    });
  });
}

for (const broker of [REDIS, JETSTREAM]) {
  it.skipIf(broker.mayLack)(
    `${broker.name}: the active consumer applies events that a disconnected process had received before it applies later events`,
    async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const resume = gate();
      const started = gate();
      await publish(queue, 'b:1');
      await ledger.start(queue.consumer({ activeConsumer: true }), {
        work() {
          started.open();
          return resume.opened;
        },
      });
      await started.opened;
      // Like a former active consumer, this one receives without the lease.
      const proxy = closedAfterTest(await startTcpProxy(queue.url));
      await ledger.start(queue.consumer({ url: proxy.through(queue.url) }), {
        work: (step) => step !== 'c:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
      });
      await publish(queue, ...STEPS.slice(0, 3), 'c:1');
      await expect.poll(ledger.effects, PATIENT).toEqual(['c:1']);
      proxy.refuse(/^/);
      await publish(queue, ...STEPS.slice(3));
      resume.open();
      await expect.poll(ledger.effects, PATIENT).toHaveLength(7);
      expect(await ledger.effects()).toEqual(['c:1', 'b:1', ...STEPS]);
    },
  );
}

it.skipIf(JETSTREAM.mayLack)('JetStream: health is down while another process keeps an earlier message', async () => {
  const [queue, ledger] = [await JETSTREAM.open(), await openLedger()];
  await publish(queue, 'a:1', 'b:1');
  const other = await ledger.start(queue.consumer(), {
    work: (step) => step === 'a:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
  });
  await expect.poll(ledger.effects, PATIENT).toEqual(['b:1']);
  const service = await ledger.start(queue.consumer({ activeConsumer: true, stalledAfterMs: 1 }));
  await expect
    .poll(() => JSON.stringify(service.get(InboxHealthService).check()), PATIENT)
    .toContain('earlier messages');
  await other.close();
  await expect.poll(ledger.effects, PATIENT).toEqual(['b:1', 'a:1']);
});

it('a Redis Streams or JetStream server must state "activeConsumer"', () => {
  const redis = { redis: 'redis://127.0.0.1', streams: ['a'], group: 'a' };
  const nats = { nats: '127.0.0.1', stream: 'a', durable: 'a' };
  expect(() => new RedisStreamsServer(redis as never)).toThrow('"activeConsumer" is required');
  expect(() => new JetStreamServer(nats as never)).toThrow('"activeConsumer" is required');
});

describe.skipIf(REDIS.mayLack)('Redis Streams: the active consumer', () => {
  const takeOverAfterMs = 3_600_000;

  it('leaves an entry to a reader without the option that is still working on it', async () => {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    const resume = gate();
    const [slow, active] = [vi.fn(() => resume.opened.then(() => true)), vi.fn(() => true)];
    await publish(queue, 'a:1');
    await ledger.start(queue.consumer({ takeOverAfterMs }), { guard: slow });
    await expect.poll(() => slow.mock.calls, PATIENT).toHaveLength(1);
    await publish(queue, 'a:2');
    const proxy = closedAfterTest(await startTcpProxy(queue.url));
    const url = proxy.through(queue.url);
    await ledger.start(queue.consumer({ activeConsumer: true, takeOverAfterMs, url }), { guard: active });
    for (let scans = 0; scans < 3; scans += 1) {
      const scan = proxy.holdBack(/xpending/i);
      await scan.held;
      scan.letGo();
    }
    expect(active).not.toHaveBeenCalled();
    resume.open();
    await expect.poll(ledger.effects, PATIENT).toEqual(['a:1', 'a:2']);
  });

  it('takes over the deferred entry of a predecessor that has lost the lease and still runs', async () => {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    await ledger.start(queue.consumer({ activeConsumer: true }), {
      work: (step) => step === 'a:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
    });
    await publish(queue, 'a:1', 'b:1');
    await expect.poll(ledger.effects, PATIENT).toEqual(['b:1']);
    await ledger.start(queue.consumer({ activeConsumer: true, consumer: 'successor' }));
    // As after an eviction or a failover.
    const client = new Redis(queue.url);
    onTestFinished(() => client.disconnect());
    await client.set(`${queue.name}:active:ledger`, 'successor', 'PX', 60_000);
    await publish(queue, 'a:2');
    await expect.poll(ledger.effects, PATIENT).toEqual(['b:1', 'a:1', 'a:2']);
  });

  it('does not wait for the entries of a predecessor that has closed', async () => {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    const first = await ledger.start(queue.consumer({ activeConsumer: true, takeOverAfterMs }), {
      work: (step) => step === 'a:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
    });
    await publish(queue, 'a:1', 'a:2', 'b:1');
    await expect.poll(ledger.effects, PATIENT).toEqual(['b:1']);
    await first.close();
    await ledger.start(queue.consumer({ activeConsumer: true, takeOverAfterMs }));
    await expect.poll(ledger.effects, PATIENT).toEqual(['b:1', 'a:1', 'a:2']);
  });
});

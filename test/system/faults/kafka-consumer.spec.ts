import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { Controller, type NestInterceptor, UseInterceptors } from '@nestjs/common';
import { Ctx, EventPattern, type KafkaContext, type KafkaOptions, Transport } from '@nestjs/microservices';
import kafkajs, { logLevel } from 'kafkajs';
import { Inbox } from 'nestjs-transactional-outbox';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { concatMap } from 'rxjs';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { type InboxMicroservice, startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { captureLog } from '../../support/capture-log.js';
import { KAFKA_TIMEOUT_MS, type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { KafkaWire } from '../../support/kafka-wire.js';

const PATIENT = { timeout: 60_000 };
const SESSION_TIMEOUT_MS = 4000;

interface Behavior {
  readonly subscribe?: NonNullable<KafkaOptions['options']>['subscribe'];
  readonly inHandler?: (context: KafkaContext) => unknown;
  /** Runs in an interceptor, after the inbox has settled the message. */
  readonly afterInbox?: (context: KafkaContext) => unknown;
}

describe.skipIf(mayLackKafka)('consuming from three Kafka brokers', { timeout: KAFKA_TIMEOUT_MS }, () => {
  let cluster: KafkaCluster;
  let topic: string;
  let wire: KafkaWire;
  let processed: Set<number>;
  let service: InboxMicroservice | undefined;
  beforeAll(async () => {
    cluster = await startKafkaCluster({ brokers: 3 });
  }, KAFKA_TIMEOUT_MS);
  afterAll(() => cluster?.close());
  beforeEach(async () => {
    [topic, wire, processed] = [randomUUID(), new KafkaWire(), new Set()];
    await cluster.createTopics([topic], { partitions: 1 });
  });
  afterEach(async () => {
    wire.resume();
    await stop();
    vi.restoreAllMocks();
  });

  it.each([undefined, { fromBeginning: false }])(
    'a new group that restarts before its first commit skips nothing (subscribe: %j)',
    async (subscribe) => {
      const inHandler = vi.fn().mockRejectedValue(new Error('the handler failed'));
      await start({ subscribe, inHandler });
      await publish(1, 2);
      await expect.poll(() => inHandler, PATIENT).toHaveBeenCalled();
      await stop();
      await publish(3);
      await start({ subscribe });
      await publish(4);
      await expectProcessed(1, 2, 3, 4);
    },
  );

  it('events from before the first start are processed without fromBeginning', async () => {
    await publish(1);
    await start();
    await publish(2);
    await expectProcessed(1, 2);
  });

  it('a consumer starts before its topic exists', async () => {
    topic = randomUUID();
    await start();
    await publish(1);
    await expectProcessed(1);
  });

  it('a handler that is slower than the session timeout stays in its group', async () => {
    // Every broker must have records: KafkaJS does send heartbeats after an empty fetch.
    topic = randomUUID();
    await cluster.createTopics([topic], { partitions: 3 });
    await publish(...Array.from({ length: 20 }, (_, index) => index));
    let members: number | undefined;
    await start({
      subscribe: { fromBeginning: true },
      inHandler: vi.fn().mockImplementationOnce(async (context: KafkaContext) => {
        await delay(SESSION_TIMEOUT_MS * 1.5);
        members = (await context.getConsumer().describeGroup()).members.length;
      }),
    });
    await expect.poll(() => members, PATIENT).toBeDefined();
    expect(members).toBe(1);
  });

  it('a failed message is not skipped if the partition leader changes before an interceptor returns', async () => {
    await start({
      inHandler: vi.fn().mockRejectedValueOnce(new Error('the handler failed')),
      afterInbox: vi.fn().mockImplementationOnce(async (context: KafkaContext) => {
        // Extends the inbox's pause until KafkaJS has finished with the message, as a longer redelivery delay would.
        const consumer = context.getConsumer();
        await vi.waitUntil(() => consumer.paused().every(({ partitions }) => partitions.length === 0), PATIENT);
        consumer.pause([{ topic }]);
        consumer.on(consumer.events.END_BATCH_PROCESS, () => consumer.resume([{ topic }]));
        await cluster.moveLeader(topic, 0);
        // Enough idle rounds for the metadata to expire, so that the new leader's fetcher takes the partition.
        const onFetch = vi.fn();
        consumer.on(consumer.events.FETCH, onFetch);
        await vi.waitUntil(() => onFetch.mock.calls.length > 30, PATIENT);
      }),
    });
    await publish(1, 2);
    await expectProcessed(1, 2);
  });

  it('a consumer that KafkaJS does not restart after a crash is reported and restarted', async () => {
    const logged = captureLog('error');
    const { health } = await start();
    wire.deniesNextHeartbeat = true;
    await expect.poll(() => health().reasons.join(), PATIENT).toMatch(/crashed.*authoriz/);
    expect(logged).toContainEqual(expect.stringContaining('Kafka consumer crashed'));
    await publish(1);
    await expectProcessed(1);
    expect(health().status).toBe('up');
  });

  it('a consumer whose commits go to a former coordinator rejoins before the next message', async () => {
    const steps: string[] = [];
    const inHandler = (context: KafkaContext) => {
      if (steps.push(`handled ${context.getMessage().value}`) > 1) return;
      // The state after a join that failed halfway: heartbeats succeed, but commits fail until the next join.
      const consumer = context.getConsumer();
      const cause = new Error('Broker 0 not found in the cached metadata');
      const failure = new kafkajs.KafkaJSNumberOfRetriesExceeded(cause, { retryCount: 5, retryTime: 1 });
      const commit = vi.spyOn(consumer, 'commitOffsets').mockRejectedValue(failure);
      consumer.on(consumer.events.GROUP_JOIN, () => {
        steps.push('joined');
        commit.mockRestore();
      });
    };
    await publish(1, 2, 3);
    await start({ inHandler });
    await expectProcessed(1, 2, 3);
    expect(steps.slice(0, 2)).toEqual(['handled 1', 'joined']);
  });

  it('a consumer whose connections are silent is reported until it recovers', async () => {
    const logged = captureLog('error');
    const { health } = await start();
    wire.silence();
    await expect.poll(() => health().reasons.join(), PATIENT).toMatch(/stalled/);
    expect(logged).toContainEqual(expect.stringContaining('Kafka consumer stalled'));
    wire.resume();
    await expect.poll(() => health().status, PATIENT).toBe('up');
  });

  /** Resolves when the consumer has chosen its start offset. */
  async function start({ subscribe, inHandler, afterInbox }: Behavior = {}): Promise<InboxMicroservice> {
    const interceptor: NestInterceptor = {
      intercept: (context, next) =>
        next.handle().pipe(concatMap(async () => afterInbox?.(context.switchToRpc().getContext()))),
    };
    @Controller()
    @UseInterceptors(interceptor)
    class Handlers {
      @Inbox('shipping')
      @EventPattern<string>(topic)
      async onEvent(@Ctx() context: KafkaContext): Promise<void> {
        await inHandler?.(context);
        processed.add(Number(context.getMessage().value));
      }
    }
    const { fetches, socketFactory } = wire;
    const timeouts = {
      sessionTimeout: SESSION_TIMEOUT_MS,
      rebalanceTimeout: SESSION_TIMEOUT_MS,
      heartbeatInterval: 200,
    };
    const options = {
      client: { brokers: cluster.brokers, logLevel: logLevel.NOTHING, socketFactory },
      consumer: { groupId: topic, ...timeouts, maxWaitTimeInMs: 100, metadataMaxAge: 500 },
      run: { autoCommit: false },
      subscribe,
    };
    service = await startInboxMicroservice({ transport: Transport.KAFKA, options }, { parkAfter: 1000 }, [Handlers]);
    await vi.waitUntil(() => wire.fetches > fetches, PATIENT);
    return service;
  }

  async function stop(): Promise<void> {
    await service?.close();
    service = undefined;
  }

  async function publish(...payloads: number[]): Promise<void> {
    const transport = new KafkaTransport({ kafka: { brokers: cluster.brokers }, topic: () => topic });
    for (const payload of payloads) {
      const event = outgoingEvent({ payload, aggregateId: `order-${payload}` });
      await expect.poll(() => publishOne(transport, event), PATIENT).toEqual({ kind: 'delivered' });
    }
    await transport.close();
  }

  async function expectProcessed(...payloads: number[]): Promise<void> {
    await expect.poll(() => [...processed], PATIENT).toContain(payloads.at(-1));
    expect([...processed]).toEqual(payloads);
  }
});

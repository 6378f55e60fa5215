import type { Transport } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { expect, onTestFinished } from 'vitest';
import { startChild } from '../../support/child-process.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { createShippingDatabase } from '../../support/shipping-effects.js';
import { publish } from '../settlement/consumer.js';
import { closedAfterTest } from '../shared/server-harness.js';

const PROGRAM = new URL('../../processes/bundled/broker-deployed-consumer.js', import.meta.url);
const ORDERS = ['a', 'b', 'c', 'd'];
const STEPS = Array.from({ length: 25 }, (_, step) => step);
const PATIENT = { timeout: 90_000, interval: 100 };

export interface Deployment {
  readonly transport: Transport;
  readonly kind: 'rabbitmq' | 'golevelup' | 'kafka' | 'redis' | 'jetstream' | 'sqs';
  /** Of the server, as JSON can express them. */
  readonly options: object;
  /** Whether the program calls `close()` itself, which closes the server before the modules. */
  readonly closes?: boolean;
}

/**
 * Starts two consumers, and lets a backlog build up behind a handler that runs until its process gets SIGTERM. The events have
 * no sequence, so the inbox cannot repair their order.
 */
export async function expectOrderedHandover({ transport, kind, options, closes }: Deployment): Promise<void> {
  const database = await createShippingDatabase();
  const env = { DATABASE: database.url, KIND: kind, OPTIONS: JSON.stringify(options), CLOSES: closes ? 'yes' : '' };
  const replicas = [startChild(PROGRAM, { env }), startChild(PROGRAM, { env })];
  onTestFinished(async () => {
    await Promise.all(replicas.map((replica) => replica.kill('SIGKILL')));
    await database.drop();
  });
  await Promise.all(replicas.map((replica) => replica.waitForLine(/^ready$/, PATIENT.timeout)));

  for (const step of STEPS) {
    for (const aggregateId of ORDERS) {
      const payload = { step, waitsForSignal: aggregateId === 'a' && step === 1 };
      await publish({ transport }, { aggregateId, sequence: undefined, isOrdered: true, payload });
    }
  }
  const findActive = () => replicas.find(({ lines }) => lines.includes('waiting for the signal'));
  await expect.poll(findActive, PATIENT).toBeDefined();
  const active = findActive();
  await active?.kill('SIGTERM');

  // The standby would wait for a signal too, if the running handler had not been allowed to finish.
  const effects = () => database.query('select order_id, step from effects order by id');
  await expect.poll(async () => (await effects()).length, PATIENT).toBeGreaterThanOrEqual(ORDERS.length * STEPS.length);
  const applied = await effects();
  const stepsOf = (order: string) => applied.filter((row) => row.order_id === order).map((row) => row.step);
  expect(ORDERS.map(stepsOf)).toEqual(ORDERS.map(() => STEPS));
  expect(active?.lines.filter((line) => /Error processing message|handler failed/.test(line))).toEqual([]);
}

export const RABBITMQ_CONSUMERS = [
  { name: "Nest's server", kind: 'rabbitmq', options: {} },
  { name: 'Nest\'s server with "gracefulShutdown"', kind: 'rabbitmq', options: { gracefulShutdown: true } },
  { name: 'golevelup', kind: 'golevelup', options: {} },
] as const;

/** A queue with a single active consumer, which holds only a part of the backlog. */
export async function openSingleActiveQueue(url: string, type: 'classic' | 'quorum', options: object) {
  const queueOptions = { durable: true, arguments: { 'x-queue-type': type, 'x-single-active-consumer': true } };
  const { name } = closedAfterTest(await openRabbitmqQueue(queueOptions, url));
  return {
    transport: closedAfterTest(new RabbitmqTransport({ url, exchange: name, format: 'cloudevents' })),
    options: { urls: [url], queue: name, queueOptions, noAck: false, prefetchCount: 10, ...options },
  };
}

import type { MicroserviceOptions } from '@nestjs/microservices';
import { connect } from 'amqplib';
import type { OutboxRootOptions, Transport } from 'nestjs-transactional-outbox';
import { expect, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { shellWords } from '../../cli/shell.js';
import { importExample, sectionOf, toJavascript } from '../../docs/load-example.js';
import { createMigratedDatabase } from '../../support/database.js';
import { OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import type { RabbitmqServer } from '../../support/rabbitmq-server.js';
import { on, startConsumer } from '../settlement/consumer.js';
import { closedAfterTest } from '../shared/server-harness.js';
import { accountsController, Booked, openAccounts } from './accounts.js';

export const SENDERS = ['toExchange', 'toQueue'] as const;
const ACCOUNTS = ['a', 'b', 'c', 'd'];

type Version = 'old' | 'new';

/** The code block of each numbered step. */
function stepsOfPage(): string[] {
  const [section = ''] = sectionOf('transports/rabbitmq.md', 'Moving to a new queue').split('\n## ');
  return [...section.matchAll(/^```\w+\n(.*?)\n```$/gms)].map(([, code = '']) => code);
}

/** The old version is the page's code with the old queue, which has no arguments. */
function load<Exports>(code: string, version: Version): Promise<Exports> {
  const old = code.replaceAll('shipping-2', 'shipping').replace(/arguments: \{.*?\},?/, '');
  return importExample(toJavascript(version === 'old' ? old : code));
}

/** Follows the page while events are emitted. The old queue has a backlog, and both deployments are rolling ones. */
export async function expectMoveToNewQueue(server: RabbitmqServer, sender: (typeof SENDERS)[number]): Promise<void> {
  const [pause = '', senderCode = '', list = '', consumerCode = '', remove = '', resume = '', ...more] = stepsOfPage();
  expect(more).toEqual([]);
  vi.stubEnv('RABBITMQ_URL', server.url);
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    const connection = await connect(server.url);
    const channel = await connection.createChannel();
    for (const queue of ['shipping', 'shipping-2']) await channel.deleteQueue(queue);
    await connection.close();
  });
  const [accounts, database] = [await openAccounts(), await createMigratedDatabase()];
  onTestFinished(() => database.drop());

  const runCommand = async (line: string): Promise<string> => {
    const [program, ...args] = shellWords(line) ?? [];
    if (program === 'rabbitmqctl') return server.ctl(...args);
    const { code, out, err } = await outboxHere(args.slice(1), { env: { DATABASE_URL: database.url } });
    expect(code, err).toBe(0);
    return out;
  };
  const countOld = async () => Number(/^shipping\s+(\d+)$/m.exec(await runCommand(list))?.[1]);
  const startSender = async (version: Version, dispatcher: OutboxRootOptions['dispatcher'] = { schedule: 'loop' }) => {
    const { [sender]: transport } = await load<Record<typeof sender, Transport>>(senderCode, version);
    const routes = [{ events: [Booked, OrderNoted], to: ['rabbitmq'] }];
    const outbox = { destinations: { rabbitmq: { transport } }, routes, dispatcher };
    return startOutboxApp({ database, outbox });
  };
  const startReplica = async (version: Version, beforeEffect?: () => unknown) => {
    const { consumer } = await load<{ consumer: MicroserviceOptions }>(consumerCode, version);
    const handlers = accountsController(
      on('order.booked'),
      version === 'old' ? { ordered: 'arrival-per-process' } : {},
      beforeEffect,
    );
    return startConsumer(consumer, [handlers], { database: accounts.database });
  };

  // This process of the sender only emits, so that no deployment interrupts the traffic.
  const { outbox } = closedAfterTest(await startSender('old', { schedule: false }));
  let steps = 0;
  const emitStep = async (): Promise<void> => {
    const events = ACCOUNTS.map((accountId) => Object.assign(new Booked(), { accountId, step: steps }));
    await outbox.transaction(() => outbox.emit(events));
    steps += 1;
  };
  /** Emits before, during and after an action. */
  const underTraffic = async <Result>(action: () => Promise<Result>): Promise<Result> => {
    await emitStep();
    const [result] = await Promise.all([action(), emitStep().then(emitStep)]);
    await emitStep();
    return result;
  };

  let backlog: Promise<void> | undefined;
  let release = (): void => undefined;
  const oldConsumer = await startReplica('old', () => backlog);
  onTestFinished(() => release());
  const oldSender = await startSender('old');
  const closeOldSender = vi.fn(() => oldSender.close());
  onTestFinished(() => (closeOldSender.mock.calls.length > 0 ? undefined : closeOldSender()));
  await emitStep();
  await expect.poll(accounts.countEffects).toBe(ACCOUNTS.length);
  backlog = new Promise((resolve) => {
    release = resolve;
  });
  await underTraffic(() => expect.poll(countOld).toBeGreaterThan(0));

  await underTraffic(() => runCommand(pause));
  await underTraffic(async () => {
    closedAfterTest(await startSender('new'));
    await closeOldSender();
  });
  release();
  await underTraffic(() => expect.poll(countOld).toBe(0));
  const replicas = await underTraffic(async () => {
    const started = [await startReplica('new'), await startReplica('new')];
    await oldConsumer.close();
    return started;
  });
  await underTraffic(async () => {
    expect(await countOld()).toBe(0);
    await runCommand(remove);
  });
  expect(await accounts.countEffects()).toBeLessThan(steps * ACCOUNTS.length);
  await underTraffic(() => runCommand(resume));

  await expect.poll(accounts.countEffects).toBeGreaterThanOrEqual(steps * ACCOUNTS.length);
  const expected = { cents: (steps - 1) * 100, steps: Array.from({ length: steps }, (_, step) => step) };
  expect(await accounts.list()).toEqual(ACCOUNTS.map(() => expected));
  expect(await replicas[0]?.parked.list()).toEqual([]);
}

import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { closedAfterTest } from '../../../brokers/shared/server-harness.js';
import { changed, OrderChanged } from '../../../core/dispatch/default-order/order-app.js';
import { type ChildProgram, startChild } from '../../../support/child-process.js';
import type { TestDatabase } from '../../../support/database.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';
import { SeededRandom } from '../../../support/seeded-random.js';
import { IS_LONG_RUN, reportFaultRun } from '../../../support/shipping-effects.js';
import {
  countChanges,
  createDatabaseWithHistory,
  eventsWith,
  findLost,
  findViolations,
  readHistory,
} from './history.js';

const AGGREGATES = IS_LONG_RUN ? 30 : 12;
const STEPS_PER_WAVE = 4;
/** One for each round. Each costs the time that the broker takes to move the messages to the other replica. */
const REPLICA_KILLS = IS_LONG_RUN
  ? ['after parking a follower', 'after parking a holder', 'after a commit', 'in a handler']
  : ['after parking a follower'];
/** All of them in each round. After a commit, the processed message is still parked. */
const OPERATOR_KILLS = ['in a handler', 'after a commit'];
/** A round in which the processes never reach their points ends the test. */
const MOST_WAVES = 20;
const PATIENT = { timeout: 240_000, interval: 100 };

const dispatcher = new URL('../../../processes/bundled/broker-dispatcher.js', import.meta.url);
const consumer = new URL('../../../processes/bundled/broker-held-consumer.js', import.meta.url);

type Environment = Readonly<Record<string, string>>;

/**
 * Sends events without a sequence to two replicas, while two operators redrive and discard, and processes of both kinds are killed.
 *
 * @param broker PAGE, and the variables that the set-up of that transport page reads.
 */
export async function runHolds(name: string, broker: Environment): Promise<void> {
  const shipping = await createDatabaseWithHistory();
  await shipping.query('create table faults (name text primary key, is_hopeless boolean)');
  const queue = closedAfterTest(await startOutboxQueue({ events: [OrderChanged] }));
  const folder = await mkdtemp(join(tmpdir(), 'kills-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const env = { ...broker, PAGE: `${broker.PAGE}-unchanged`, KILLS: folder, NO_COLOR: '1' };
  const startTwo = (ROLE: string): Supervisor => new Supervisor(consumer, { ...env, ROLE, DATABASE: shipping.url }, 2);
  const replicas = startTwo('replica');
  const sender = new Supervisor(dispatcher, { ...env, RELAY: 'poll', DATABASE: queue.database.url }, 1);
  await Promise.all([replicas.ready(), sender.ready()]);

  // The operators begin late, so that followers have gathered however quick they are.
  const traffic = new Traffic(queue, shipping);
  await traffic.sendWave();
  const operators = startTwo('operator');
  for (const [round, point] of REPLICA_KILLS.entries()) {
    const kills = [`replica ${point}`, ...OPERATOR_KILLS.map((own) => `operator ${own}`)];
    for (const kill of kills) await writeFile(join(folder, kill), '');
    await Promise.all([replicas.ready(), operators.ready()]);
    for (let waves = 0; (await readdir(folder)).length > 0; waves += 1) {
      expect(waves, `still to be killed: ${await readdir(folder)}`).toBeLessThan(MOST_WAVES);
      await traffic.sendWave();
    }
    await expect
      .poll(() => [replicas.kills, operators.kills], PATIENT)
      .toEqual([round + 1, (round + 1) * OPERATOR_KILLS.length]);
    // This wave arrives only after the messages of the dead replica.
    await traffic.sendWave();
  }
  const parked = (): Promise<unknown[]> =>
    shipping.query('select message_id, hold, last_error from processed_events_failed where parked_at is not null');
  await expect.poll(parked, PATIENT).toEqual([]);

  const history = await readHistory(shipping);
  const lost = findLost(traffic.aggregates.flat(), history).map((id) => `${id} is lost`);
  const violations = [...findViolations(traffic.aggregates, history), ...lost];
  const { erased, released, ...counts } = countChanges(history);
  const events = traffic.aggregates.flat().length;
  const kills = { replicaKills: replicas.kills, operatorKills: operators.kills };
  reportFaultRun(name, 'held aggregates', { events, ...counts, ...kills, violations: violations.length });
  expect(violations).toEqual([]);
  expect(eventsWith(history, 'discarded')).toEqual(traffic.hopeless);
  expect(counts.applied).toBe(events - traffic.hopeless.size);
  expect(Object.entries(counts).filter(([, count]) => count === 0)).toEqual([]);
}

/** Emits events, of which the handler rejects some until an operator has fixed their cause, and others for good. */
class Traffic {
  /** The event ids of each aggregate. */
  readonly aggregates: readonly string[][] = Array.from({ length: AGGREGATES }, () => []);
  readonly hopeless = new Set<string>();
  private readonly random = new SeededRandom(5);

  constructor(
    private readonly queue: OutboxQueue,
    private readonly shipping: TestDatabase,
  ) {}

  /** Resolves when each event is applied or parked, so the next wave meets the operators' work on this one. */
  async sendWave(): Promise<void> {
    for (let count = 0; count < STEPS_PER_WAVE; count += 1) await this.emitStep();
    await expect.poll(() => this.countUnreceived(), PATIENT).toBe(0);
    expect(findViolations(this.aggregates, await readHistory(this.shipping))).toEqual([]);
  }

  private async emitStep(): Promise<void> {
    const events = this.aggregates.map((ids, index) => changed(`order-${index}`, ids.length));
    const broken = events.filter(() => this.random.chance(0.15));
    const hopeless = broken.filter(() => this.random.chance(0.3));
    await this.shipping.query('insert into faults select * from unnest($1::text[], $2::boolean[])', [
      broken.map(({ orderId, step }) => `[${orderId} ${step}]`),
      broken.map((event) => hopeless.includes(event)),
    ]);
    const ids = await this.queue.emit(...events);
    for (const [index, event] of events.entries()) {
      const id = String(ids[index]);
      this.aggregates[index]?.push(id);
      if (hopeless.includes(event)) this.hopeless.add(id);
    }
  }

  private async countUnreceived(): Promise<number> {
    const sql = 'select unnest($1::text[]) except select event_id from history';
    return (await this.shipping.query(sql, [this.aggregates.flat()])).length;
  }
}

/** Runs copies of a program until the test ends, and replaces those that are killed. One that exits by itself fails the test. */
class Supervisor {
  kills = 0;
  private readonly children: ChildProgram[] = [];
  private isStopped = false;

  constructor(
    private readonly program: URL,
    private readonly env: Environment,
    copies: number,
  ) {
    for (let index = 0; index < copies; index += 1) this.start(index);
    onTestFailed(() => {
      for (const { lines } of this.children) process.stderr.write(`${lines.slice(-15).join('\n')}\n\n`);
    });
    onTestFinished(async () => {
      this.isStopped = true;
      const exitCodes = this.children.flatMap(({ exitCode }) => exitCode ?? []);
      await Promise.all(this.children.map((child) => child.kill('SIGKILL')));
      expect(exitCodes).toEqual([]);
    });
  }

  ready(): Promise<unknown> {
    return Promise.all(this.children.map((child) => child.waitForLine(/^ready$/, PATIENT.timeout)));
  }

  private start(index: number): void {
    const child = startChild(this.program, { env: this.env });
    this.children[index] = child;
    void child.exited.then((code) => {
      if (this.isStopped || code !== undefined) return;
      this.kills += 1;
      this.start(index);
    });
  }
}

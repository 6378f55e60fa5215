import { expect, it } from 'vitest';
import type { TestDatabase } from '../../../support/database.js';
import { SeededRandom } from '../../../support/seeded-random.js';
import { IS_LONG_RUN, reportFaultRun } from '../../../support/shipping-effects.js';
import {
  countChanges,
  createDatabaseWithHistory,
  type Entry,
  findLost,
  findViolations,
  readHistory,
} from './history.js';
import { type ModelProcess, startModelProcess } from './model-process.js';
import { interleave } from './stepped-connections.js';

const { OUTBOX_TEST_SEED } = process.env;
const SEEDS = OUTBOX_TEST_SEED
  ? [Number(OUTBOX_TEST_SEED)]
  : Array.from({ length: IS_LONG_RUN ? 300 : 15 }, (_, index) => index + 1);
const EVENTS = 12;
const ACTIONS = ['fix', 'fix', 'fix', 'redrive', 'discard', 'discard', 'release', 'erase'] as const;

/** Parking a follower is one statement. This pause lets an operator's statements run between its read and its commit. */
const SLOW_FOLLOWERS = `
create function pause() returns trigger language plpgsql as $$ begin perform pg_sleep(0.03); return new; end $$;
create trigger pause before insert on processed_events_failed for each row when (new.hold = 'waits') execute function pause()`;

interface World {
  readonly database: TestDatabase;
  readonly broken: Set<string>;
  readonly replica: ModelProcess;
  readonly operators: readonly [ModelProcess, ModelProcess];
  readonly faults: { redeliveries: number; interruptedReplicas: number; interruptedOperators: number };
}

/** The events of one aggregate. In each turn some arrive, while up to two operators act. */
class Run {
  private readonly random: SeededRandom;
  private readonly aggregateId: string;
  private readonly ids: readonly string[];
  private readonly delivered = new Set<string>();
  /** The broker's position. Like Kafka's, it goes back when acknowledgements are lost. */
  private offset = 0;

  constructor(
    private readonly world: World,
    seed: number,
  ) {
    this.random = new SeededRandom(seed);
    this.aggregateId = `order-${seed}`;
    this.ids = Array.from({ length: EVENTS }, (_, index) => `${this.aggregateId}:${index}`);
    for (const id of this.ids) if (this.random.chance(0.4)) world.broken.add(id);
  }

  async play(): Promise<{ readonly violations: string[]; readonly history: Entry[] }> {
    const { database, replica, operators, broken } = this.world;
    const processes = [replica, ...operators].map(({ connections }) => connections);
    const violations: string[] = [];
    let stranded: string | undefined;
    while (this.offset < EVENTS) {
      const acting = operators.filter(() => this.random.chance(0.6));
      const turn = Promise.all([this.deliver(), ...acting.map((operator) => this.act(operator))]);
      const [, ...interrupted] = await interleave(processes, this.random, turn);
      const before = stranded;
      stranded = await this.findStranded();
      if (stranded !== undefined && stranded !== before && !interrupted.includes(true))
        violations.push(`${stranded} waits without a holder`);
    }

    broken.clear();
    await operators[0].parked.redrive();
    const left = await database.query('delete from processed_events_failed returning message_id, hold');
    violations.push(...left.filter(({ hold }) => hold !== null).map((row) => `${row.message_id} stays parked`));
    const history = await readHistory(database);
    await database.query('delete from history');
    violations.push(...findLost(this.ids, history).map((id) => `${id} is lost`));
    return { violations: [...violations, ...findViolations([this.ids], history)], history };
  }

  private async deliver(): Promise<void> {
    const { replica, faults } = this.world;
    const { random, aggregateId } = this;
    const [count, lostAcknowledgements] = [random.between(1, 3), random.chance(0.2) ? random.between(1, 3) : 0];
    const receiveSome = async (death: AbortSignal): Promise<void> => {
      for (const id of this.ids.slice(this.offset, this.offset + count)) {
        const isRedelivered = this.delivered.has(id);
        this.delivered.add(id);
        if (isRedelivered) faults.redeliveries += 1;
        if (!(await replica.receive({ id, aggregateId, isRedelivered }, death))) return;
        this.offset += 1;
      }
    };
    if (await replica.connections.run(receiveSome, this.lifetime())) faults.interruptedReplicas += 1;
    this.offset = Math.max(0, this.offset - lostAcknowledgements);
  }

  /** Resolves with whether the operator was interrupted. */
  private async act({ connections, parked, erase }: ModelProcess): Promise<boolean> {
    const { broken, faults } = this.world;
    const action = ACTIONS[this.random.between(0, ACTIONS.length - 1)];
    const task = async (): Promise<unknown> => {
      if (action === 'erase') return erase(this.aggregateId);
      if (action === 'discard' || action === 'release') return parked[action]({});
      if (action === 'fix') for (const { messageId } of await parked.list()) broken.delete(messageId);
      return parked.redrive();
    };
    const isInterrupted = await connections.run(task, this.lifetime());
    if (isInterrupted) faults.interruptedOperators += 1;
    return isInterrupted;
  }

  /** The number of statements after which a process dies. */
  private lifetime(): number {
    return this.random.chance(0.3) ? this.random.between(1, 20) : Number.POSITIVE_INFINITY;
  }

  /** The first message of the aggregate, if it was never tried. Only an interrupted operator may leave one. */
  private async findStranded(): Promise<string | undefined> {
    const [first] = await this.world.database.query<{ message_id: string; hold: string }>(
      'select message_id, hold from processed_events_failed where hold is not null order by id limit 1',
    );
    return first?.hold === 'waits' ? first.message_id : undefined;
  }
}

it('a held aggregate keeps its order when arrivals and operators interleave and are interrupted', {
  timeout: SEEDS.length * 20_000,
}, async () => {
  const [database, broken] = [await createDatabaseWithHistory(), new Set<string>()];
  await database.query(SLOW_FOLLOWERS);
  const start = (): Promise<ModelProcess> => startModelProcess(database, broken);
  const faults = { redeliveries: 0, interruptedReplicas: 0, interruptedOperators: 0 };
  const world: World = { database, broken, faults, replica: await start(), operators: [await start(), await start()] };
  const all: Entry[] = [];
  for (const seed of SEEDS) {
    const { violations, history } = await new Run(world, seed).play();
    const trace = history.map(({ eventId, change }) => `${eventId} ${change}`).join('\n');
    expect(violations, `OUTBOX_TEST_SEED=${seed}\n${trace}\n`).toEqual([]);
    all.push(...history);
  }
  const counts = { events: SEEDS.length * EVENTS, ...countChanges(all), ...faults };
  reportFaultRun('PostgreSQL', 'model of a held aggregate', counts);
  if (SEEDS.length > 1) expect(Object.entries(counts).filter(([, count]) => count === 0)).toEqual([]);
});

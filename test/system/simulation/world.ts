import { resolveOptions } from '../../../libs/outbox/src/core/config/resolved-options.js';
import type { EventEnvelope } from '../../../libs/outbox/src/core/event/envelope.js';
import { InMemoryDeadLetterStore } from '../../support/in-memory/in-memory-dead-letter-store.js';
import { InMemoryDeliveryStore } from '../../support/in-memory/in-memory-delivery-store.js';
import { type InMemoryDelivery, InMemoryQueue } from '../../support/in-memory/in-memory-queue.js';
import { InMemoryReceiverStore } from '../../support/in-memory/in-memory-receiver-store.js';
import { CheckedStore, type Store } from './checked-store.js';
import { Ledger } from './ledger.js';
import { Network } from './network.js';
import { type Handouts, RemoteStore } from './remote-store.js';
import { drawScenario, type PlannedEvent, type Scenario } from './scenario.js';
import { SeededRandom } from './seeded-random.js';
import { SimulatedDestination } from './simulated-destination.js';
import { type Connection, SimulatedDispatcher } from './simulated-dispatcher.js';
import { SimulatedOperator } from './simulated-operator.js';
import { SimulatedTransport } from './simulated-transport.js';
import { Trace } from './trace.js';
import { VirtualTime } from './virtual-time.js';

const DESTINATION = 'simulated';
const EPOCH_MS = Date.UTC(2026, 0, 1);

/** Puts a bug into the store; the checks must find it. */
export type Plant = (queue: InMemoryQueue, store: Store) => Store;

/** Everything of one run, and what can happen to it. */
export class World {
  readonly time = new VirtualTime();
  readonly trace = new Trace(this.time);
  readonly ledger = new Ledger();
  readonly violations: string[] = [];
  readonly scenario: Scenario;
  readonly queue: InMemoryQueue;
  private readonly random: SeededRandom;
  private readonly database: CheckedStore;
  private readonly network: Network;
  private readonly destination: SimulatedDestination;
  private readonly operator: SimulatedOperator;
  private readonly handouts: Handouts = new WeakMap();
  private readonly poisonous = new Set<string>();
  private readonly dispatchers: SimulatedDispatcher[] = [];
  private clockOffsetMs = 0;
  private started = 0;
  private emitted = 0;

  constructor(seed: number, plant: Plant) {
    this.random = new SeededRandom(seed);
    this.scenario = drawScenario(this.random);
    this.queue = new InMemoryQueue(() => EPOCH_MS + this.time.now + this.clockOffsetMs);
    const { time, random, scenario, ledger, trace, poisonous, complain } = this;
    const store = plant(this.queue, inMemoryStore(this.queue, scenario));
    this.database = new CheckedStore(this.queue, store, ledger, scenario, complain);
    this.network = new Network(time, random, scenario);
    this.destination = new SimulatedDestination({ time, random, scenario, ledger, trace, poisonous, complain });
    const letters = new InMemoryDeadLetterStore(this.queue);
    this.operator = new SimulatedOperator({ letters, database: this.database, ledger, random, trace });
  }

  readonly complain = (problem: string): void => {
    this.trace.note('CHECK', `VIOLATION: ${problem}`);
    this.violations.push(problem);
  };

  dispatcher(index: number): SimulatedDispatcher | undefined {
    return this.dispatchers[index];
  }

  startMissing(): void {
    for (let index = 0; index < this.scenario.dispatchers; index += 1) this.start(index);
  }

  /** Nothing to do while the one before it still runs. */
  start(index: number): void {
    if (this.dispatchers[index]?.isDead === false) return;
    this.started += 1;
    const dispatcher = new SimulatedDispatcher({
      name: `d${index + 1}.${this.started}`,
      time: this.time,
      trace: this.trace,
      pollMs: this.scenario.pollMs,
      random: this.random.next,
      onDead: (event) => (event?.type === 'skipping' ? 'skip' : 'block'),
      onFault: (error) => this.complain(`the dispatcher threw: ${error instanceof Error ? error.stack : 'no error'}`),
      connect: (process) => this.connect(process, index),
    });
    this.dispatchers[index] = dispatcher;
    dispatcher.start();
  }

  crash(index: number): void {
    this.dispatchers[index]?.crash();
    this.ledger.counts.crashes += 1;
  }

  emit({ aggregate, isNumbered, commitMs, type, bytes }: PlannedEvent): void {
    this.emitted += 1;
    const number = this.emitted;
    const envelope: EventEnvelope = {
      id: `event-${number}`,
      type,
      aggregateType: 'aggregate',
      aggregateId: String(aggregate ?? 0),
      payload: {},
      headers: {},
      version: 1,
      sequence: aggregate !== undefined && isNumbered ? BigInt(number) : undefined,
      isOrdered: aggregate !== undefined,
      createdAt: new Date(this.queue.clock()),
    };
    const row = this.queue.place({ destination: DESTINATION, envelope, payloadBytes: bytes });
    const about =
      aggregate === undefined ? 'unordered' : `aggregate ${aggregate}, ${type}${isNumbered ? ', numbered' : ''}`;
    // Every commit has ended when the faults stop.
    const delayMs = Math.min(commitMs, this.scenario.calmAfterMs - this.time.now - 1);
    if (delayMs > 0) this.time.after(delayMs, () => this.reveal(row, `${about}, late`));
    else this.reveal(row, about);
  }

  stepClock(byMs: number): void {
    this.trace.note('', `the clock of the database steps by ${byMs} ms`);
    this.clockOffsetMs += byMs;
  }

  /** A person looks at the dead letters. */
  decide(): void {
    this.operator.decide();
  }

  /** Stops injecting faults, and repairs earlier failures as an operator would. */
  calm(): void {
    this.trace.note('', 'nothing goes wrong any more');
    this.network.calm();
    this.destination.calm();
    const care = (): void => {
      this.startMissing();
      this.operator.decideAboutAll(this.scenario.faults);
      this.time.after(100, care);
    };
    care();
  }

  private reveal(row: InMemoryDelivery, about: string): void {
    const { id } = row;
    this.queue.reveal(row);
    this.ledger.open(row);
    this.ledger.entry(id).isHopeless = this.random.chance(this.scenario.faults.badEvents);
    if (this.random.chance(this.scenario.faults.poison)) this.poisonous.add(id);
    this.trace.note('', `emitted ${id}: ${about}`);
    if (this.random.chance(0.5)) for (const dispatcher of this.dispatchers) dispatcher.wake();
  }

  private connect(process: SimulatedDispatcher, index: number): Connection {
    const { time, ledger, network, handouts, trace, scenario, destination, complain } = this;
    const { contention } = scenario.faults;
    const now = (): number => time.now;
    const store = new RemoteStore({ process, store: this.database, network, ledger, handouts, trace, now, contention });
    const isCutOff = scenario.faults.cutOffDispatcher === index;
    const { batchesInFlight, concurrency } = scenario.destination;
    const slots = batchesInFlight * (scenario.capabilities.batch ? 1 : concurrency);
    const parts = { slots, process, destination, isCutOff, time, ledger, handouts, trace, complain };
    const transport = new SimulatedTransport(scenario.capabilities, parts);
    const resolved = resolveOptions({
      destinations: { [DESTINATION]: { ...scenario.destination, transport } },
      routes: [],
      maxPayloadBytes: scenario.destination.batchBytes,
    }).destinations.get(DESTINATION);
    if (resolved === undefined) throw new Error('the destination was not resolved');
    return { destination: resolved, store, receivers: store };
  }
}

function inMemoryStore(queue: InMemoryQueue, { completion }: Scenario): Store {
  const deliveries = new InMemoryDeliveryStore(queue, completion);
  const breakers = new InMemoryReceiverStore(queue);
  return {
    prepare: (destination) => deliveries.prepare(destination),
    claim: (request) => deliveries.claim(request),
    renewHeld: (claim, ids, leaseMs) => deliveries.renewHeld(claim, ids, leaseMs),
    finalize: (claim, outcomes) => deliveries.finalize(claim, outcomes),
    noteFailure: (note) => breakers.noteFailure(note),
    noteDelivery: (destination) => breakers.noteDelivery(destination),
    refundFollowers: (destination, keys) => deliveries.refundFollowers(destination, keys),
    findUntried: (destination) => deliveries.findUntried(destination),
    unblock: (ids) => deliveries.unblock(ids),
    trip: (request) => breakers.trip(request),
    close: (destination) => breakers.close(destination),
    giveProbeBack: (destination) => breakers.giveProbeBack(destination),
  };
}

import { delivered, held, type PublishOutcome } from '../../../libs/outbox/src/core/transport/publish-outcome.js';
import type {
  OutgoingEvent,
  Transport,
  TransportCapabilities,
} from '../../../libs/outbox/src/core/transport/transport.js';
import { checkPublicationBegins } from './check-publish.js';
import type { Ledger, RunningCall } from './ledger.js';
import { never } from './network.js';
import type { Handouts } from './remote-store.js';
import type { SimulatedDestination } from './simulated-destination.js';
import type { SimulatedDispatcher } from './simulated-dispatcher.js';
import type { Trace } from './trace.js';
import type { VirtualTime } from './virtual-time.js';

export interface SimulatedTransportParts {
  /** The most calls at once. */
  readonly slots: number;
  readonly process: SimulatedDispatcher;
  readonly destination: SimulatedDestination;
  /** This process never can connect. */
  readonly isCutOff: boolean;
  readonly time: VirtualTime;
  readonly ledger: Ledger;
  readonly handouts: Handouts;
  readonly trace: Trace;
  readonly complain: (problem: string) => void;
}

interface Call {
  readonly startedAt: number;
  readonly signal: AbortSignal;
  readonly isolated: number;
  /** It was rejected; a transport starts nothing more then. */
  isRejected: boolean;
  /** Each records one failure, if the call returns in time. */
  readonly failures: (() => void)[];
}

/** The client of the destination in one process: keeps what its capabilities promise, and nothing more. */
export class SimulatedTransport implements Transport {
  private readonly calls = new Set<Call>();
  /** The delivery of each call that has neither ended nor been abandoned. */
  private readonly running = new Map<Call, string>();

  constructor(
    readonly capabilities: TransportCapabilities,
    private readonly parts: SimulatedTransportParts,
  ) {}

  /** Connecting takes its time, and may fail or never end while things go wrong. */
  async connect(): Promise<void> {
    const { destination, process, isCutOff } = this.parts;
    await destination.welcome(process, { isCutOff });
  }

  async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    const { time, slots, handouts, complain } = this.parts;
    const isolated = batch.filter(({ envelope }) => {
      const handout = handouts.get(envelope);
      return handout?.record.claim.deliveries.find(({ id }) => id === handout.entry.id)?.isIsolated;
    }).length;
    const call: Call = { startedAt: time.now, signal, isolated, isRejected: false, failures: [] };
    const running = [...this.calls.add(call)].filter((one) => !one.signal.aborted);
    if (running.length > slots) complain(`${running.length} calls run in a window of ${slots}`);
    if (running.reduce((sum, one) => sum + one.isolated, 0) > 1) complain('two isolated deliveries run at once');
    const outcomes = this.capabilities.keepsOrderPerKey
      ? this.startInOrder(batch, call)
      : batch.map((event) => this.publishOne(event, call));
    try {
      const answers = await Promise.all(outcomes);
      if (!signal.aborted) for (const record of call.failures) record();
      return answers;
    } catch (error) {
      call.isRejected = true;
      throw error;
    } finally {
      this.calls.delete(call);
    }
  }

  /** Keys side by side, and nothing of a key after what was not delivered. */
  private startInOrder(batch: readonly OutgoingEvent[], call: Call): Promise<PublishOutcome>[] {
    const lastOfKey = new Map<string, Promise<PublishOutcome>>();
    return batch.map((event) => {
      const { aggregateId, isOrdered, id } = event.envelope;
      const key = isOrdered ? aggregateId : id;
      const before = lastOfKey.get(key) ?? Promise.resolve<PublishOutcome>(delivered);
      const outcome = before.then((last) => {
        const mayStart = last.kind === 'delivered' && !call.signal.aborted && !call.isRejected;
        return mayStart ? this.publishOne(event, call) : held;
      });
      lastOfKey.set(key, outcome);
      return outcome;
    });
  }

  private async publishOne(event: OutgoingEvent, call: Call): Promise<PublishOutcome> {
    const { startedAt, signal } = call;
    const { process, destination, handouts, ledger, trace, complain } = this.parts;
    if (process.isDead) return never();
    const handout = handouts.get(event.envelope);
    if (handout === undefined) throw new Error('an event was published that was not claimed');
    const { record, entry } = handout;
    const isCurrent = checkPublicationBegins(ledger, { record, entry, startedAt, complain });
    const under = `${record.claim.token}${isCurrent ? '' : ' (stale)'}`;
    trace.note(process.name, `publishes ${entry.id} under ${under}`);
    if (destination.isKilledBy(entry)) {
      process.crash();
      ledger.counts.crashes += 1;
      return never();
    }
    if (!this.capabilities.batch && [...this.running.values()].includes(entry.id))
      complain(`delivery ${entry.id} is started again while its call still runs`);
    this.running.set(call, entry.id);
    signal.addEventListener('abandon', () => this.running.delete(call));
    const running: RunningCall = { record, entry, signal };
    ledger.running.add(running);
    const outcome = await destination.send(process, entry, signal).finally(() => {
      this.running.delete(call);
      ledger.running.delete(running);
    });
    if (outcome.kind === 'unreachable' || outcome.kind === 'retry') {
      call.failures.push(() => record.failures.set(entry.id, { didNothing: outcome.kind === 'unreachable' }));
    }
    if (outcome.kind === 'delivered') record.acknowledged.add(entry.id);
    return outcome;
  }
}

import { runIsolated } from '../../support/background.js';
import { within } from '../../support/deadline.js';
import { storableText } from '../../support/log-text.js';
import { halfJitterMs } from '../../support/timing.js';
import { held, type PublishOutcome } from '../../transport/publish-outcome.js';
import type { Endpoint, OutgoingEvent } from '../../transport/transport.js';
import type { DispatchParts } from '../dispatch-parts.js';
import type { ClaimedDelivery, Resume } from '../store/delivery-store.js';
import { type Receiver, type ReceiverState, receiversOf, type Visit } from '../store/receiver-store.js';
import type { Breakers } from './breakers.js';

const MAX_LABEL_LENGTH = 200;

/** Permission to call an endpoint. */
export interface Admission {
  readonly kind: 'admitted';
  readonly endpoint: Endpoint;
  /** The receivers that this call goes to: the host and the endpoint. */
  readonly visits: readonly Visit[];
  leave(): void;
}

/** The event goes back to the queue, where it waits apart from the events of other receivers. */
export interface Postponement {
  readonly kind: 'postponed';
  readonly endpoint: Endpoint;
  readonly receiver: Receiver;
  /** True if the event waits for a free slot, false if it waits for a circuit breaker. */
  readonly isBusy: boolean;
}

/** `Transport.locate` timed out. Only this event is deferred, because the lookup concerns no other event. */
export interface Unlocated {
  readonly kind: 'unlocated';
  readonly outcome: PublishOutcome;
}

type States = ReadonlyMap<string, ReceiverState>;

/**
 * Keeps the endpoints of one destination from delaying each other (docs/contributing/decisions/0004). An event is admitted if its
 * endpoint has a slot and no circuit breaker is in the way; otherwise it is postponed. When a slot becomes free, the next
 * claim resumes as many postponed deliveries as can start. The planner's sweep resumes probes, and whatever this missed.
 */
export class EndpointGate {
  private readonly slots: EndpointSlots;
  /** By key: receivers that are known to have postponed deliveries. */
  private readonly awaited = new Map<string, Pick<Postponement, 'endpoint' | 'receiver'>>();
  /** The former receivers of events whose URL has changed. Their postponed deliveries may have a new URL too. */
  private readonly left = new Set<string>();
  /** Receivers whose probe an event is requesting. A later event must not overtake it on another connection. */
  private readonly requestedProbes = new Set<string>();
  /** The next query for receiver states, not yet sent. Events that arrive together share it. */
  private nextRead: { readonly keys: Set<string>; readonly states: Promise<States> } | undefined;
  private lastRead: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly parts: DispatchParts,
    private readonly breakers: Breakers,
  ) {
    this.slots = new EndpointSlots(parts.destination.callsPerBatch * parts.destination.batchesInFlight);
  }

  get hasResumable(): boolean {
    for (const { endpoint, receiver } of this.awaited.values()) {
      if (this.slots.room(endpoint, receiver.kind) > 0) return true;
    }
    return this.left.size > 0;
  }

  /**
   * Resolves to undefined if the transport names no endpoint. Never rejects.
   *
   * @param whenBusy `wait` suits a caller that makes no further claim.
   */
  async enter(
    { event, delivery }: { readonly event: OutgoingEvent; readonly delivery: ClaimedDelivery },
    whenBusy: 'wait' | 'postpone',
    signal: AbortSignal,
  ): Promise<Admission | Postponement | Unlocated | undefined> {
    const { publishTimeoutMs, pauseCapMs } = this.parts.destination;
    const late = `the endpoint of the event was not determined within ${publishTimeoutMs} ms`;
    const endpoint = await within(publishTimeoutMs, late, this.locate(event), signal).catch(() => 'late' as const);
    if (endpoint === 'late') {
      const delayMs = halfJitterMs(pauseCapMs, this.parts.random);
      return { kind: 'unlocated', outcome: signal.aborted ? held : { kind: 'defer', reason: late, delayMs } };
    }
    const entry = endpoint && (await this.pass(endpoint, whenBusy));
    const receivers = endpoint === undefined ? [] : receiversOf(endpoint);
    const hasMoved = delivery.receiver !== undefined && !receivers.some(({ key }) => key === delivery.receiver);
    // Do not resume the old receiver's deliveries if the new one is down too: they would resume each other forever.
    const isStillDown = entry?.kind === 'postponed' && !entry.isBusy;
    if (hasMoved && !isStillDown) this.left.add(delivery.receiver);
    return entry;
  }

  /** Call it after the postponement is stored, so that a later claim resumes the delivery. */
  noteWritten(postponement: Postponement): void {
    if (postponement.isBusy) this.awaited.set(postponement.receiver.key, postponement);
  }

  /** The postponed deliveries that can start now, or that may belong to another receiver by now. */
  takeResumes(): Resume[] {
    const { batchSize } = this.parts.destination;
    const resumes = [...this.left].map((receiver) => ({ receiver, count: batchSize, ignoresBreaker: true }));
    this.left.clear();
    for (const [key, { endpoint, receiver }] of this.awaited) {
      const room = this.slots.room(endpoint, receiver.kind);
      if (room === 0) continue;
      resumes.push({ receiver: key, count: room, ignoresBreaker: false });
      this.awaited.delete(key);
    }
    return resumes;
  }

  private async pass(endpoint: Endpoint, whenBusy: 'wait' | 'postpone'): Promise<Admission | Postponement> {
    const receivers = receiversOf(endpoint);
    for (;;) {
      const states = await this.read(receivers);
      const paused = receivers.find(({ key }) => (states.get(key)?.probeInMs ?? 0) > 0);
      if (paused !== undefined) return { kind: 'postponed', endpoint, receiver: paused, isBusy: false };
      const busy = this.slots.busyReceiver(endpoint);
      if (busy === undefined) return this.admit(endpoint, receivers, states);
      if (whenBusy === 'postpone') return { kind: 'postponed', endpoint, receiver: busy, isBusy: true };
      await this.slots.nextRelease();
    }
  }

  private async admit(
    endpoint: Endpoint,
    receivers: readonly Receiver[],
    states: States,
  ): Promise<Admission | Postponement> {
    this.slots.take(endpoint);
    const visits: Visit[] = [];
    for (const receiver of receivers) {
      const { probeInMs = null, isFailing = false, hasOwnFault } = states.get(receiver.key) ?? {};
      const isProbe = probeInMs !== null;
      if (isProbe && !(await this.takeProbe(receiver))) {
        this.slots.release(endpoint);
        await Promise.all(visits.filter((visit) => visit.isProbe).map((visit) => this.breakers.giveProbeBack(visit)));
        return { kind: 'postponed', endpoint, receiver, isBusy: false };
      }
      if (!isProbe && !isFailing) this.breakers.forget(receiver.key);
      visits.push({ receiver, endpoint, isProbe, isFailing, hasOwnFault });
    }
    const leave = (): void => {
      this.slots.release(endpoint);
      for (const { receiver, isProbe } of visits) {
        if (isProbe || states.get(receiver.key)?.hasPostponed) this.awaited.set(receiver.key, { endpoint, receiver });
      }
    };
    return { kind: 'admitted', endpoint, visits, leave };
  }

  private async locate(event: OutgoingEvent): Promise<Endpoint | undefined> {
    try {
      const found = await runIsolated(() => this.parts.destination.transport.locate?.(event));
      if (found === undefined) return undefined;
      const storable = (text: string): string => storableText(text.slice(0, MAX_LABEL_LENGTH));
      const maxCallsToHost = found.maxCallsToHost >= 1 ? Math.floor(found.maxCallsToHost) : 1;
      return { label: storable(found.label), host: storable(found.host), maxCallsToHost };
    } catch {
      return undefined; // The publish meets the same problem, and gives it an outcome.
    }
  }

  /** A host's probe gets a short lease, so that an unresponsive endpoint does not delay the next probe. */
  private async takeProbe({ key, kind }: Receiver): Promise<boolean> {
    if (this.requestedProbes.has(key)) return false;
    this.requestedProbes.add(key);
    const { destination, receivers, log } = this.parts;
    const leaseMs = kind === 'host' ? destination.pauseBaseMs : destination.leaseMs;
    return log
      .withAvailability('breaker', () => receivers.takeProbe(destination.name, key, leaseMs))
      .catch(() => false)
      .finally(() => this.requestedProbes.delete(key));
  }

  /** If the database is unavailable, the receivers are treated as healthy, so claimed deliveries are still sent. */
  private read(wanted: readonly Receiver[]): Promise<States> {
    const { destination, receivers, log } = this.parts;
    if (this.nextRead === undefined) {
      const keys = new Set<string>();
      const states = this.lastRead.then(async () => {
        this.nextRead = undefined;
        const read = await log
          .withAvailability('breaker', () => receivers.read(destination.name, [...keys]))
          .catch(() => []);
        return new Map(read.map((state) => [state.key, state]));
      });
      this.nextRead = { keys, states };
      this.lastRead = states;
    }
    for (const { key } of wanted) this.nextRead.keys.add(key);
    return this.nextRead.states;
  }
}

/** The part of each limit that only the first call of an endpoint may use. */
const RESERVED_SHARE = 1 / 4;

/**
 * Shares the concurrent calls of one process among endpoints, within a total and a limit per host. An endpoint without
 * a call gets any free slot. It gets further ones only while it has fewer than twice the free slots outside the
 * reserve. One endpoint thus holds at most half of a limit, and slow ones leave the reserve to the others.
 * PublishWindow explains how this combines with the other limits.
 */
class EndpointSlots {
  private readonly byEndpoint = new Map<string, number>();
  private readonly byHost = new Map<string, number>();
  private calls = 0;
  private readonly waiters: (() => void)[] = [];

  constructor(private readonly maxCalls: number) {}

  private callsTo({ label }: Endpoint): number {
    return this.byEndpoint.get(label) ?? 0;
  }

  /** How many more calls can start to the endpoint, or to any endpoints of its host. */
  room(endpoint: Endpoint, kind: Receiver['kind']): number {
    const limits = [
      { most: this.maxCalls, used: this.calls },
      { most: endpoint.maxCallsToHost, used: this.byHost.get(endpoint.host) ?? 0 },
    ];
    const free = Math.max(0, Math.min(...limits.map(({ most, used }) => most - used)));
    if (kind === 'host') return free;
    const spare = Math.min(...limits.map(({ most, used }) => most - used - Math.ceil(most * RESERVED_SHARE)));
    const held = this.callsTo(endpoint);
    // Each further call adds one to `held` and takes one from `spare`.
    const further = Math.ceil((2 * spare - held) / 3);
    return Math.max(further, held === 0 ? Math.min(1, free) : 0);
  }

  /** The receiver whose calls leave no room for one more to this endpoint, if any. */
  busyReceiver(endpoint: Endpoint): Receiver | undefined {
    if (this.room(endpoint, 'endpoint') > 0) return undefined;
    const [host, itself] = receiversOf(endpoint);
    return this.callsTo(endpoint) > 0 ? itself : host;
  }

  take(endpoint: Endpoint): void {
    this.count(endpoint, 1);
  }

  release(endpoint: Endpoint): void {
    this.count(endpoint, -1);
    for (const wake of this.waiters.splice(0)) wake();
  }

  nextRelease(): Promise<void> {
    return new Promise((resolve) => this.waiters.push(resolve));
  }

  private count({ label, host }: Endpoint, change: number): void {
    this.calls += change;
    add(this.byEndpoint, label, change);
    add(this.byHost, host, change);
  }
}

function add(counts: Map<string, number>, key: string, change: number): void {
  const count = (counts.get(key) ?? 0) + change;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}

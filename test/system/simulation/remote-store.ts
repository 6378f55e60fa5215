import type {
  Claim,
  ClaimAnswer,
  ClaimedDelivery,
  ClaimOutcomes,
  DispatchStore,
  Finalization,
  Finalized,
  WindowRequest,
} from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type {
  FailureNote,
  FailureStreak,
  ReceiverState,
  ReceiverStore,
  TripRequest,
} from '../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import type { EventEnvelope } from '../../../libs/outbox/src/core/event/envelope.js';
import type { ClaimRecord, Ledger, LedgerEntry } from './ledger.js';
import type { Network } from './network.js';
import type { SimulatedDispatcher } from './simulated-dispatcher.js';
import type { Trace } from './trace.js';

type Store = Omit<DispatchStore, 'retryEarly' | 'countWaitingRetries' | 'markIsolated' | 'refundRate'> & ReceiverStore;

/** Tells under which claim an event was handed over: each claim gives out its own copy of the envelope. */
export type Handouts = WeakMap<EventEnvelope, { readonly record: ClaimRecord; readonly entry: LedgerEntry }>;

export interface RemoteStoreParts {
  readonly process: SimulatedDispatcher;
  readonly store: Store;
  readonly network: Network;
  readonly ledger: Ledger;
  readonly handouts: Handouts;
  readonly trace: Trace;
  readonly now: () => number;
  readonly contention: number;
}

/** The database as one process sees it: late, at times not at all, and at times without being told what it did. */
export class RemoteStore implements DispatchStore, ReceiverStore {
  constructor(private readonly parts: RemoteStoreParts) {}

  prepare(destination: string): Promise<void> {
    return this.call('prepare', (store) => store.prepare(destination));
  }

  async claim(request: WindowRequest): Promise<ClaimAnswer> {
    const { network, contention, now } = this.parts;
    const sentAt = now();
    const answer = await this.call(
      'claim',
      async (store): Promise<ClaimAnswer> =>
        network.happens(contention) ? { kind: 'contended' } : store.claim(request),
    );
    return this.received(answer, sentAt + request.leaseMs);
  }

  async renewHeld(claim: Claim, ids: readonly string[], leaseMs: number): Promise<readonly string[]> {
    const askedAt = this.parts.now();
    const renewed = await this.call(`renew ${claim.token}`, (store) => store.renewHeld(claim, ids, leaseMs));
    const record = this.parts.ledger.claim(claim.token);
    if (renewed.length > 0) record.deadline = Math.max(record.deadline, askedAt + leaseMs);
    return renewed;
  }

  async finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined): Promise<Finalized> {
    const { network, contention, now } = this.parts;
    const sentAt = now();
    const { missed, answer } = await this.call(
      `finalize ${groups.map(({ claim, outcomes }) => `${claim.token} ${describeOutcomes(outcomes)}`).join('; ')}`,
      async (store): Promise<Finalized> =>
        request !== undefined && network.happens(contention)
          ? { ...(await store.finalizeMany(groups, undefined)), answer: { kind: 'contended' } }
          : store.finalizeMany(groups, request),
    );
    return { missed, answer: request && answer && this.received(answer, sentAt + request.leaseMs) };
  }

  noteFailure(note: FailureNote): Promise<FailureStreak | undefined> {
    return this.call('note failure', (store) => store.noteFailure(note));
  }

  noteDelivery(destination: string, receiver: string): Promise<FailureStreak | undefined> {
    return this.call('note delivery', (store) => store.noteDelivery(destination, receiver));
  }

  retryEarly(): Promise<undefined> {
    throw new Error('every scenario sets its own backoff');
  }

  countWaitingRetries(): Promise<never> {
    throw new Error('no scenario retries at startup');
  }

  markIsolated(): Promise<void> {
    throw new Error('a simulated dispatcher has one destination');
  }

  refundRate(): Promise<void> {
    throw new Error('no scenario has a rate limit');
  }

  sweep(destination: string, perReceiver: number): Promise<boolean> {
    return this.call('sweep', (store) => store.sweep(destination, perReceiver));
  }

  read(destination: string, keys: readonly string[]): Promise<readonly ReceiverState[]> {
    return this.call('read receivers', (store) => store.read(destination, keys));
  }

  clearOwnFault(): Promise<void> {
    return Promise.reject(new Error('the simulation has no faults of the sender'));
  }

  takeProbe(destination: string, receiver: string, leaseMs: number): Promise<boolean> {
    return this.call('take probe', (store) => store.takeProbe(destination, receiver, leaseMs));
  }

  refundFollowers(destination: string, keys: readonly string[]): Promise<void> {
    return this.call('refund followers', (store) => store.refundFollowers(destination, keys));
  }

  findUntried(destination: string): Promise<number | undefined> {
    return this.call('find untried', (store) => store.findUntried(destination));
  }

  unblock(ids: readonly string[]): Promise<void> {
    return this.call(`unblock ${ids}`, (store) => store.unblock(ids));
  }

  trip(request: TripRequest): Promise<number> {
    return this.call(request.isProbe ? 'trip by probe' : 'trip', (store) => store.trip(request));
  }

  close(destination: string): Promise<void> {
    return this.call('close breaker', (store) => store.close(destination));
  }

  giveProbeBack(destination: string): Promise<void> {
    return this.call('give probe back', (store) => store.giveProbeBack(destination));
  }

  private async call<T>(what: string, operation: (store: Store) => Promise<T>): Promise<T> {
    const { process, network, store, trace } = this.parts;
    const effect = async (): Promise<T> => {
      const answer = await operation(store);
      const told = describeAnswer(answer);
      if (told !== undefined) trace.note(process.name, `${what} → ${told}`);
      return answer;
    };
    try {
      return await network.call(process, effect);
    } catch (error) {
      trace.note(process.name, `${what} fails: ${error instanceof Error ? error.message : 'unknown'}`);
      throw error;
    }
  }

  private received(answer: ClaimAnswer, deadline: number): ClaimAnswer {
    if (answer.kind !== 'claimed') return answer;
    const record = this.parts.ledger.claim(answer.claim.token);
    record.deadline = deadline;
    record.process = this.parts.process.name;
    return { kind: 'claimed', claim: this.handOut(answer.claim, record) };
  }

  private handOut(claim: Claim, record: ClaimRecord): Claim {
    const { ledger, handouts } = this.parts;
    const deliveries = claim.deliveries.map((delivery): ClaimedDelivery => {
      if (delivery.envelope === undefined) return delivery;
      const envelope = { ...delivery.envelope };
      handouts.set(envelope, { record, entry: ledger.entry(delivery.id) });
      return { ...delivery, envelope };
    });
    return { ...claim, deliveries };
  }
}

function describeOutcomes({ delivered, rescheduled, dead, released }: Finalization): string {
  const refund = ({ id, refundAttempt }: Finalization['rescheduled'][number]): string =>
    refundAttempt ? `${id} (refund)` : id;
  return [
    ['delivered', delivered],
    ['rescheduled', rescheduled.map(refund)],
    ['dead', dead.map(({ id, blocksKey }) => (blocksKey ? `${id} (blocks)` : id))],
    ['released', released],
  ]
    .filter(([, ids]) => ids !== undefined && ids.length > 0)
    .map(([name, ids]) => `${name} ${ids}`)
    .join(', ');
}

/** Undefined for what happens all the time and says nothing: an empty claim. */
function describeAnswer(answer: unknown): string | undefined {
  if (answer === false) return undefined;
  if (typeof answer !== 'object' || answer === null) return answer === undefined ? 'written' : String(answer);
  if (Array.isArray(answer)) return `held ${answer}`;
  if ('answer' in answer) return describeAnswer(answer.answer) ?? 'written';
  if ('failedCount' in answer) return JSON.stringify(answer);
  const claimed = answer as ClaimAnswer;
  if (claimed.kind === 'breaker-open') return `paused for ${claimed.resumeMs.toFixed(1)} ms`;
  if (claimed.kind === 'nothing') return claimed.isProbe ? 'nothing, is the probe' : undefined;
  if (claimed.kind !== 'claimed') return claimed.kind;
  const { token, isProbe, deliveries, reaped } = claimed.claim;
  const parts = [
    `token ${token}`,
    isProbe ? 'probe' : '',
    deliveries.map(({ id, attempts }) => `${id} (attempt ${attempts})`).join(', '),
    reaped.length > 0 ? `reaped ${reaped.map(({ id }) => id)}` : '',
  ];
  return parts.filter(Boolean).join(' ');
}

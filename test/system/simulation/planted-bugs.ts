import { LeaseKeeper } from '../../../libs/outbox/src/core/dispatch/claim/held-claim.js';
import { LowWater } from '../../../libs/outbox/src/core/dispatch/claim/low-water.js';
import { OutcomeWriter } from '../../../libs/outbox/src/core/dispatch/finalize/outcome-writer.js';
import { PublishWindow } from '../../../libs/outbox/src/core/dispatch/publish/publish-window.js';
import { Breakers } from '../../../libs/outbox/src/core/dispatch/retry/breakers.js';
import { ReceiverMonitor } from '../../../libs/outbox/src/core/dispatch/retry/receiver-monitor.js';
import type { Finalization } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { destinationReceiver } from '../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import { chainsByHead } from '../../support/in-memory/in-memory-claim.js';
import type { InMemoryDelivery, InMemoryQueue } from '../../support/in-memory/in-memory-queue.js';
import type { Store } from './checked-store.js';

/** A plausible bug, and what the checks must report for it. */
export interface PlantedBug {
  readonly name: string;
  readonly violates: RegExp;
  /** Of a run that met the rare coincidence which shows the mistake: tried first, because a search takes long. */
  readonly knownSeed?: number;
  /** The store with the mistake. Everything happens before the first `await`, as in the store itself. */
  readonly inStore?: (queue: InMemoryQueue, store: Store) => Store;
  /** Plants the bug in the dispatcher, and returns a function that removes it. */
  readonly inDispatcher?: () => () => void;
}

export const PLANTED_BUGS: readonly PlantedBug[] = [
  {
    name: 'a finalize ignores the fencing token',
    violates: /changed delivery \d+, which it does not hold/,
    inStore: (queue, store) => ({
      ...store,
      async finalize(claim, outcomes) {
        for (const row of rowsOf(queue, idsOf(outcomes))) row.token = Number(claim.token);
        return store.finalize(claim, outcomes);
      },
    }),
  },
  {
    name: 'attempts count at the finalize instead of at the claim',
    violates: /has spent \d+ attempts/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        const spentBefore = new Map([...queue.deliveries].map(([id, row]) => [id, row.attempts]));
        const answer = store.claim(request);
        for (const row of queue.deliveries.values()) row.attempts = spentBefore.get(row.id) ?? row.attempts;
        return answer;
      },
      async finalize(claim, outcomes) {
        for (const row of rowsOf(queue, idsOf(outcomes))) if (row.token === Number(claim.token)) row.attempts += 1;
        return store.finalize(claim, outcomes);
      },
    }),
  },
  {
    name: 'a claim ignores the delivery that blocks an aggregate',
    violates: /was claimed before \d+ of its key/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        return whileHidden([...queue.deliveries.values()].filter(waits(queue)), () => store.claim(request));
      },
    }),
  },
  {
    name: 'a claim takes followers without the head that was rescheduled a moment ago',
    violates: /was claimed before \d+ of its key/,
    inStore: (queue, store) => {
      const heldSince = new Map<string, number>();
      return {
        ...store,
        async finalize(claim, outcomes) {
          const answer = store.finalize(claim, outcomes);
          for (const { id } of [...outcomes.rescheduled, ...outcomes.dead]) heldSince.set(id, queue.clock());
          return answer;
        },
        async claim(request) {
          const seenAt = queue.clock() - 20;
          const changedSince = [...queue.deliveries.values()].filter((row) => (heldSince.get(row.id) ?? 0) > seenAt);
          return whileHidden(changedSince.filter(waits(queue)), () => store.claim(request));
        },
      };
    },
  },
  {
    name: 'the followers of a delivery that is reaped are claimed with it',
    violates: /was claimed before \d+ of its key/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        const spent = [...queue.deliveries.values()].filter((row) => isSpent(row, request.maxAttempts));
        const keys = spent.map(({ orderingKey }) => orderingKey);
        for (const row of spent)
          if (row.orderingKey !== undefined) Object.assign(row, { orderingKey: `no key, ${row.id}` });
        const answer = store.claim(request);
        for (const [index, row] of spent.entries()) Object.assign(row, { orderingKey: keys[index] });
        return answer;
      },
    }),
  },
  {
    name: 'an ordered event that was never rescheduled is delayed when the clock goes back',
    violates: /was claimed before \d+ of its key/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        const early = [...queue.deliveries.values()].filter(
          (row) => row.orderingKey !== undefined && isEarly(queue, row),
        );
        return whileHidden(early, () => store.claim(request));
      },
    }),
  },
  {
    name: 'a claim takes followers of a head that is in flight',
    violates: /was claimed before \d+ of its key/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        const leased = [...queue.deliveries.values()].filter(({ leaseUntil = 0 }) => leaseUntil >= queue.clock());
        return whileHidden(leased, () => store.claim(request));
      },
    }),
  },
  {
    name: 'only a redriven head waits for a later delivery that is running',
    violates: /was claimed while \d+ of its key has a valid lease/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        const behindNewHeads = [...chainsByHead(queue, request.destination)]
          .filter(([head]) => head.redrives === 0 && head.token === 0)
          .flatMap(([, chain]) => chain.filter(({ leaseUntil = 0 }) => leaseUntil >= queue.clock()));
        return whileHidden(behindNewHeads, () => store.claim(request));
      },
    }),
  },
  {
    name: 'a delivery is checked when it becomes visible, instead of by a claim',
    violates: /was claimed while \d+ of its key has a valid lease/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        for (const id of queue.deliveries.keys()) queue.checked.add(id);
        return store.claim(request);
      },
    }),
  },
  {
    name: 'the window keeps only numbered events in a chain',
    violates: /of one key run at once/,
    inDispatcher: () => {
      const real = PublishWindow.prototype.add;
      return replace(PublishWindow.prototype, 'add', function (this: PublishWindow, claim, chains) {
        const split = chains.flatMap((chain) =>
          chain[0]?.envelope?.sequence === undefined ? chain.map((delivery) => [delivery]) : [chain],
        );
        real.call(this, claim, split);
      });
    },
  },
  {
    name: 'a delivery is reaped without having been isolated',
    violates: /never isolated/,
    inStore: (_, store) => ({
      ...store,
      claim: (request) => store.claim(request.maxAttempts === 1 ? { ...request, mayIsolate: undefined } : request),
    }),
  },
  {
    name: 'every claim may take an isolated delivery',
    violates: /two isolated deliveries/,
    inStore: (_, store) => ({ ...store, claim: (request) => store.claim({ ...request, mayIsolate: true }) }),
  },
  {
    name: 'the window starts what it claimed ahead without a free slot',
    violates: /calls run in a window of/,
    inDispatcher: () => {
      const real = PublishWindow.prototype.start;
      return replace(PublishWindow.prototype, 'start', function (this: PublishWindow) {
        Reflect.get(this, 'running').clear();
        return real.call(this);
      });
    },
  },
  {
    name: 'the window gives each delivery of an aggregate its own slot',
    violates: /is published although/,
    inDispatcher: () => {
      const real = PublishWindow.prototype.add;
      return replace(PublishWindow.prototype, 'add', function (this: PublishWindow, claim, chains) {
        real.call(
          this,
          claim,
          chains.flat().map((delivery) => [delivery]),
        );
      });
    },
  },
  {
    name: 'two finalizes of one claim run at once',
    knownSeed: 61,
    violates: /was finalized before/,
    inDispatcher: () => {
      const real = OutcomeWriter.prototype.collect;
      return replace(OutcomeWriter.prototype, 'collect', function (this: OutcomeWriter) {
        const groups = real.call(this);
        for (const { held } of groups) held.state = 'open';
        return groups;
      });
    },
  },
  {
    name: 'a release forgets the refund',
    violates: /has spent \d+ attempts/,
    inStore: (queue, store) => ({
      ...store,
      async finalize(claim, outcomes) {
        const held = rowsOf(queue, outcomes.released).filter((row) => row.leaseUntil !== undefined);
        const spentBefore = held.map((row) => row.attempts);
        const answer = store.finalize(claim, outcomes);
        for (const [index, row] of held.entries()) row.attempts = spentBefore[index] ?? row.attempts;
        return answer;
      },
    }),
  },
  {
    name: 'a finalize that is repeated refunds once more',
    violates: /which it does not hold/,
    inStore: (queue, store) => ({
      ...store,
      async finalize(claim, outcomes) {
        const again = rowsOf(queue, idsOf(outcomes)).filter((row) => row.token === Number(claim.token));
        for (const row of again) if (row.status === 'pending') row.leaseUntil ??= queue.clock();
        return store.finalize(claim, outcomes);
      },
    }),
  },
  {
    name: 'a renewal runs beside the finalize, comes after it, and leases the deliveries again',
    violates: /renewed delivery \d+, which it does not hold/,
    inDispatcher: () => replace(LeaseKeeper.prototype, 'suspend', () => true),
    inStore: (queue, store) => ({
      ...store,
      async renewHeld(claim, ids, leaseMs) {
        for (const row of rowsOf(queue, ids)) if (row.token === Number(claim.token)) row.leaseUntil ??= queue.clock();
        return store.renewHeld(claim, ids, leaseMs);
      },
    }),
  },
  {
    name: 'every claim after the pause is a probe',
    violates: /while the pause lasts/,
    inStore: (queue, store) => ({
      ...store,
      async claim(request) {
        const destination = queue.destinations.get(request.destination);
        const resumeAt = destination?.resumeAt ?? 0;
        const answer = store.claim(request);
        if (destination !== undefined) destination.resumeAt = resumeAt;
        return answer;
      },
    }),
  },
  {
    name: 'a batch that was under way waits for the lease of the probe instead of the pause',
    knownSeed: 154,
    violates: /the pause is/,
    inStore: (queue, store) => ({
      ...store,
      async trip(request) {
        const answer = store.trip(request);
        const resumeAt = queue.destinations.get(request.destination)?.resumeAt;
        return resumeAt === undefined ? answer : Math.max(0, resumeAt - queue.clock());
      },
    }),
  },
  {
    name: 'a dispatcher that cannot connect opens the shared circuit breaker',
    knownSeed: 218,
    violates: /still pending although nothing goes wrong/,
    inDispatcher: () =>
      replace(Breakers.prototype, 'reportUnconnected', function (this: Breakers) {
        const visit = { receiver: destinationReceiver(''), endpoint: undefined, isProbe: true, isFailing: true };
        void this.open(visit, { didNothing: true, isOutage: 'yes', scope: 'host', error: 'connection refused' }, '0');
      }),
  },
  {
    name: 'every outage has lasted for maxOutageMs',
    violates: /spent an attempt in an outage/,
    inStore: (_, store) => ({
      ...store,
      async noteFailure(note) {
        const streak = await store.noteFailure(note);
        return streak && { ...streak, failingMs: Number.POSITIVE_INFINITY };
      },
    }),
  },
  {
    name: 'no failure spends an attempt',
    violates: /may have arrived, and spent no attempt/,
    inDispatcher: () => {
      const real = ReceiverMonitor.prototype.observe;
      return replace(ReceiverMonitor.prototype, 'observe', async function (this: ReceiverMonitor, call) {
        const { results, next } = await real.call(this, call);
        for (const { retry } of results) Object.assign(retry ?? {}, { spendsAttempt: false, delayMs: 10 });
        return { results, next };
      });
    },
  },
  {
    name: 'an outage never lasts for maxOutageMs',
    violates: /still pending although nothing goes wrong/,
    inStore: (queue, store) => ({
      ...store,
      async noteFailure(note) {
        for (const row of queue.deliveries.values()) row.failedAt = undefined;
        const streak = await store.noteFailure(note);
        return streak && { ...streak, failingMs: 0 };
      },
    }),
  },
  {
    name: 'the dispatcher does not check its lease before it publishes',
    violates: /whose lease ended before the call/,
    inDispatcher: () => replace(LeaseKeeper.prototype, 'isHeld', () => true),
  },
  {
    name: 'claims never scan below the low-water mark',
    violates: /still pending although nothing goes wrong/,
    inDispatcher: () => {
      const real = LowWater.prototype.next;
      const marks = new WeakMap<LowWater, number>();
      const putNextBack = replace(LowWater.prototype, 'next', function (this: LowWater) {
        return { ...real.call(this), fromUs: marks.get(this) };
      });
      const putNoteBack = replace(LowWater.prototype, 'note', function (this: LowWater, _reach, lastUs) {
        if (lastUs !== undefined) marks.set(this, Math.max(lastUs, marks.get(this) ?? 0));
      });
      return () => {
        putNextBack();
        putNoteBack();
      };
    },
  },
];

/** @returns puts the real method back. */
function replace<Owner extends object, Name extends keyof Owner>(
  owner: Owner,
  name: Name,
  bug: Owner[Name],
): () => void {
  const real = owner[name];
  owner[name] = bug;
  return () => {
    owner[name] = real;
  };
}

function idsOf({ delivered, rescheduled, dead, released }: Finalization): string[] {
  return [...delivered, ...released, ...[...rescheduled, ...dead].map(({ id }) => id)];
}

function rowsOf(queue: InMemoryQueue, ids: readonly string[]): InMemoryDelivery[] {
  return ids.flatMap((id) => queue.deliveries.get(id) ?? []);
}

function isSpent(row: InMemoryDelivery, maxAttempts: number): boolean {
  return row.status === 'pending' && row.leaseUntil !== undefined && row.attempts >= maxAttempts;
}

function isEarly(queue: InMemoryQueue, row: InMemoryDelivery): boolean {
  return row.status === 'pending' && !row.holdsKey && row.availableAt > queue.clock();
}

/** It is not taken itself, but holds its key. */
function waits(queue: InMemoryQueue): (row: InMemoryDelivery) => boolean {
  return (row) => row.holdsKey && (row.status === 'dead' || row.availableAt > queue.clock());
}

/** For the time of one operation these deliveries are not there. */
function whileHidden<T>(rows: readonly InMemoryDelivery[], operation: () => T): T {
  const shown = rows.map((row) => ({ row, status: row.status, holdsKey: row.holdsKey }));
  for (const row of rows) Object.assign(row, { status: 'done', holdsKey: false });
  const answer = operation();
  for (const { row, status, holdsKey } of shown) Object.assign(row, { status, holdsKey });
  return answer;
}

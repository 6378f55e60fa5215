import type { WindowRequest } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { InMemoryDelivery, InMemoryQueue } from './in-memory-queue.js';

/** Stored as the error of a delivery whose last attempt ended without an outcome. */
const REAPED_ERROR = 'the lease of the last attempt ended without an outcome (process died or hung)';

export interface DueDeliveries {
  /** Oldest first. */
  readonly taken: readonly InMemoryDelivery[];
  /** When the last head became available, in µs since 1970; undefined unless some had to be left. */
  readonly lastUs: number | undefined;
  /** Whether a due head was left because a later delivery of its aggregate is leased. */
  readonly isContended: boolean;
}

/** What a claim takes now: the oldest due heads with their followers. Changes no delivery. */
export function selectDue(queue: InMemoryQueue, request: WindowRequest, allowance: number): DueDeliveries {
  const { batchSize, batchBytes, maxChains, maxFollowers = batchSize, fromUs = 0 } = request;
  const now = queue.clock();
  const isFree = (one: InMemoryDelivery): boolean =>
    one.status === 'pending' && hasEnded(one.leaseUntil, now) && (one.availableAt <= now || !one.holdsKey);
  const isPlain = (one: InMemoryDelivery): boolean => isFree(one) && !isSuspect(one, request) && !isSpent(one, request);
  const chains = chainsByHead(queue, request.destination);
  const candidates = [...chains]
    .filter(([head, chain]) => isFree(head) && chain.some((one) => one.availableAt <= now))
    .map(([head]) => head)
    .filter((head) => head.availableAt * 1000 >= fromUs)
    .filter((head) => request.mayIsolate || !isSuspect(head, request))
    .sort((one, other) => one.availableAt - other.availableAt || byId(one, other));
  const due = candidates.filter((head) => mayLead(queue, chains.get(head) ?? []));
  const limit = Math.min(batchSize, maxChains ?? batchSize);
  const seen = perKind(due, (kind) => kind.slice(0, limit));
  const [isolated] = seen.filter((one) => isSuspect(one, request)).sort(byId);
  const heads = seen.filter((one) => one === isolated || !isSuspect(one, request)).slice(0, maxChains);
  const followers = heads
    .flatMap(
      (head) =>
        chains.get(head)?.filter((_, place, chain) => place > 0 && chain.slice(0, place + 1).every(isPlain)) ?? [],
    )
    .sort(byId)
    .slice(0, Math.min(maxFollowers, batchSize - heads.filter(isOrdered).length));
  const taken = perKind([...heads, ...followers], (kind) => withinBytes(kind, batchBytes)).slice(0, allowance);
  const [reached] = perKind(seen, (kind) => {
    const ofKind = kind.filter((one) => taken.includes(one));
    if (kind.length < limit && ofKind.length === kind.length) return [];
    return ofKind.length === 0 ? kind.slice(0, 1) : ofKind.slice(-1);
  });
  const isContended = due.length < candidates.length;
  return { taken: taken.sort(byId), lastUs: reached && reached.availableAt * 1000, isContended };
}

/** No delivery of the aggregate is leased. As in PostgreSQL, the search ends at a checked one that was never claimed. */
function mayLead(queue: InMemoryQueue, chain: readonly InMemoryDelivery[]): boolean {
  const isLeased = ({ leaseUntil }: InMemoryDelivery): boolean => !hasEnded(leaseUntil, queue.clock());
  const found = chain.find((one) => isLeased(one) || (queue.checked.has(one.id) && one.token === 0));
  return found === undefined || !isLeased(found);
}

/** Marks the delivery behind each chain that a claim takes. */
export function checkNext(queue: InMemoryQueue, destination: string, taken: readonly InMemoryDelivery[]): void {
  if (!taken.some(isOrdered)) return;
  for (const [head, chain] of chainsByHead(queue, destination)) {
    const next = taken.includes(head) ? chain.find((one) => !taken.includes(one)) : undefined;
    if (next?.token === 0) queue.checked.add(next.id);
  }
}

/** Time until something that waits is due. */
export function nextDueMs(queue: InMemoryQueue, destination: string): number | undefined {
  const now = queue.clock();
  const times = queue
    .deliveriesOf(destination)
    .filter((one) => one.status === 'pending' && one.availableAt > now)
    .map((one) => one.availableAt - now);
  return times.length === 0 ? undefined : Math.min(...times);
}

/** Its last attempt ended without an outcome, and no other suspect can have caused that. */
export function isSpent(delivery: InMemoryDelivery, { maxAttempts, mayIsolate }: WindowRequest): boolean {
  const isBlamed = delivery.isIsolated || mayIsolate === undefined;
  return delivery.leaseUntil !== undefined && delivery.attempts >= maxAttempts && isBlamed;
}

/** Its lease expired twice in a row, or its next attempt is the last. */
export function isSuspect(delivery: InMemoryDelivery, request: WindowRequest): boolean {
  if (request.mayIsolate === undefined || delivery.leaseUntil === undefined || isSpent(delivery, request)) return false;
  return delivery.expiries > 0 || delivery.attempts + 1 >= request.maxAttempts;
}

/** The deliveries that hold each aggregate, by the first of them. An unordered delivery is a chain of its own. */
export function chainsByHead(queue: InMemoryQueue, destination: string): Map<InMemoryDelivery, InMemoryDelivery[]> {
  const chains = new Map<InMemoryDelivery, InMemoryDelivery[]>();
  const byKey = new Map<string | undefined, InMemoryDelivery[]>();
  for (const one of queue.deliveriesOf(destination)) {
    if (one.status !== 'pending' && !one.holdsKey) continue;
    const known = byKey.get(one.orderingKey);
    if (known !== undefined) {
      known.push(one);
      continue;
    }
    const chain = [one];
    chains.set(one, chain);
    if (isOrdered(one)) byKey.set(one.orderingKey, chain);
  }
  return chains;
}

/** Makes a dead letter of a spent delivery. The token stays: a success that comes late still counts. */
export function reap(delivery: InMemoryDelivery): void {
  delivery.status = 'dead';
  delivery.holdsKey = delivery.orderingKey !== undefined;
  delivery.leaseUntil = undefined;
  delivery.lastError = REAPED_ERROR;
}

export function hasEnded(leaseUntil: number | undefined, now: number): boolean {
  return leaseUntil === undefined || leaseUntil < now;
}

function byId(one: InMemoryDelivery, other: InMemoryDelivery): number {
  return Number(one.id) - Number(other.id);
}

function isOrdered({ orderingKey }: InMemoryDelivery): boolean {
  return orderingKey !== undefined;
}

/** Selects from the ordered and the unordered deliveries separately, and keeps the order of the list. */
function perKind(
  all: readonly InMemoryDelivery[],
  select: (kind: InMemoryDelivery[]) => InMemoryDelivery[],
): InMemoryDelivery[] {
  const selected = [all.filter(isOrdered), all.filter((one) => !isOrdered(one))].flatMap(select);
  return all.filter((one) => selected.includes(one));
}

/** The first is taken whatever its size. */
function withinBytes(deliveries: readonly InMemoryDelivery[], batchBytes: number): InMemoryDelivery[] {
  let bytesBefore = 0;
  return deliveries.filter((one) => {
    const fits = bytesBefore < batchBytes;
    bytesBefore += one.payloadBytes;
    return fits;
  });
}

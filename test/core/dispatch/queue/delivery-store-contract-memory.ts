import { randomUUID } from 'node:crypto';
import type { Completion } from '../../../../libs/outbox/src/core/config/module-options.js';
import { InMemoryDeadLetterStore } from '../../../support/in-memory/in-memory-dead-letter-store.js';
import { InMemoryDeliveryStore } from '../../../support/in-memory/in-memory-delivery-store.js';
import { type InMemoryDelivery, InMemoryQueue, type NewDelivery } from '../../../support/in-memory/in-memory-queue.js';
import { InMemoryReceiverStore } from '../../../support/in-memory/in-memory-receiver-store.js';
import {
  DESTINATION,
  type DeliveryState,
  type Emitted,
  type QueueState,
  START_MS,
  type StoreUnderTest,
} from '../../../support/store-under-test.js';

/** The in-memory stores under the hands of the contract suite. */
export function openInMemoryStore(completion: Completion = 'delete'): StoreUnderTest {
  let now = START_MS;
  let queue = new InMemoryQueue(() => now);
  const counters = new Map<string, bigint>();
  const nextSequence = (aggregate: string): bigint | undefined =>
    counters.set(aggregate, (counters.get(aggregate) ?? 0n) + 1n).get(aggregate);
  const toDelivery = ({
    destination = DESTINATION,
    aggregate,
    isNumbered = true,
    bytes = 10,
  }: Emitted): NewDelivery => {
    return {
      destination,
      payloadBytes: bytes,
      envelope: {
        id: randomUUID(),
        type: 'tested',
        aggregateType: 'test',
        aggregateId: aggregate ?? randomUUID(),
        payload: {},
        headers: {},
        version: 1,
        sequence: aggregate !== undefined && isNumbered ? nextSequence(aggregate) : undefined,
        isOrdered: aggregate !== undefined,
        createdAt: new Date(now),
      },
    };
  };
  return {
    get deliveries() {
      return new InMemoryDeliveryStore(queue, completion);
    },
    get breakers() {
      return new InMemoryReceiverStore(queue);
    },
    get deadLetters() {
      return new InMemoryDeadLetterStore(queue);
    },
    emit: async (...events) => events.map((event) => queue.put(toDelivery(event))),
    async beginCommit(...events) {
      const placed = events.map((event) => queue.place(toDelivery({ ...event, isNumbered: false })));
      return {
        ids: placed.map(({ id }) => id),
        async commit() {
          for (const delivery of placed) queue.reveal(delivery);
        },
      };
    },
    now: () => now,
    async passTime(ms) {
      now += ms;
    },
    state: async () => stateOf(queue),
    async reset() {
      now = START_MS;
      counters.clear();
      queue = new InMemoryQueue(() => now);
    },
    close: async () => undefined,
  };
}

function stateOf(queue: InMemoryQueue): QueueState {
  return {
    deliveries: [...queue.deliveries.values()].map(toState),
    breakers: [...queue.destinations]
      .map(([destination, { failures, resumeAt }]) => ({ destination, failures, resumeAt }))
      .sort((one, other) => one.destination.localeCompare(other.destination)),
    archive: queue.archive.map(({ id }) => id).toSorted((one, other) => Number(one) - Number(other)),
  };
}

function toState({ id, status, holdsKey, attempts, availableAt, ...row }: InMemoryDelivery): DeliveryState {
  const { leaseUntil, token, lastError: error } = row;
  return { id, status, holdsKey, attempts, availableAt, leaseUntil, token: String(token), error };
}

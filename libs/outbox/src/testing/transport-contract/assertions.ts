import assert from 'node:assert/strict';
import { newEventId } from '../../core/event/envelope.js';
import type { OutgoingEvent, Transport } from '../../core/transport/transport.js';
import type { HeldEvent, Outcomes, TransportUnderTest } from './transport-under-test.js';

/** Returns a test that opens a transport, runs `work`, and closes it. */
export type WithTransport = (
  work: (transport: Transport) => Promise<void>,
  open?: () => Transport,
) => () => Promise<void>;

/** Publishes a marker event, to prove that the destination has received nothing but `before` until then. */
export async function expectNext(
  transport: Transport,
  under: TransportUnderTest,
  before: readonly OutgoingEvent[] = [],
): Promise<void> {
  const marker = sampleEvent();
  assert.deepEqual(kindsOf(await publish(transport, [marker])), ['delivered']);
  const expected = [...before, marker];
  assert.deepEqual(byId(await under.take(expected.length)), byId(expected.map(asHeld)));
}

export async function publish(
  transport: Transport,
  batch: readonly OutgoingEvent[],
  timeoutMs = 10_000,
): Promise<Outcomes> {
  const outcomes = await transport.publish(batch, AbortSignal.timeout(timeoutMs));
  assert.equal(outcomes.length, batch.length, 'expected one outcome for each event');
  return outcomes;
}

export function kindsOf(outcomes: Outcomes): string[] {
  return outcomes.map((outcome) => outcome.kind);
}

export function asHeld({ envelope }: OutgoingEvent): HeldEvent {
  return envelope;
}

/** Keeps only the compared fields, because a destination may report more. */
export function byId(events: readonly HeldEvent[]): HeldEvent[] {
  return events
    .map(({ id, type, payload, headers, aggregateId, sequence }) => ({
      id,
      type,
      payload,
      headers,
      aggregateId,
      sequence,
    }))
    .sort((one, other) => (one.id < other.id ? -1 : 1));
}

/** An event like those that the dispatcher hands over; unordered unless `isOrdered` or a `sequence` is given. */
export function sampleEvent(
  envelope: Partial<OutgoingEvent['envelope']> = {},
  more: Partial<Omit<OutgoingEvent, 'envelope'>> = {},
): OutgoingEvent {
  return {
    destination: 'contract',
    attempt: 1,
    redrives: 0,
    ...more,
    envelope: {
      id: newEventId(),
      type: 'order.placed',
      aggregateType: 'order',
      aggregateId: newEventId(),
      payload: { amountCents: 4200 },
      headers: {},
      version: 1,
      sequence: undefined,
      createdAt: new Date(1_741_064_767_089),
      ...envelope,
    },
  };
}

/** Ordered events of one aggregate, as from a class with `ordered: true` or, unless `isNumbered`, without that option. */
export function sampleSteps(count: number, { isNumbered = true } = {}): OutgoingEvent[] {
  const aggregateId = newEventId();
  return Array.from({ length: count }, (_, index) =>
    sampleEvent({ aggregateId, isOrdered: true, sequence: isNumbered ? BigInt(index + 1) : undefined }),
  );
}

import assert from 'node:assert/strict';
import type { OutgoingEvent, Transport } from '../../core/transport/transport.js';
import { asHeld, byId, expectNext, kindsOf, publish, sampleEvent, type WithTransport } from './assertions.js';
import type { ContractCase, TransportUnderTest } from './transport-under-test.js';

type Hooks = { readonly [K in keyof TransportUnderTest]-?: NonNullable<TransportUnderTest[K]> };

const SILENCE_TIMEOUT_MS = 300;

const FAULTY_ROUTES: readonly (() => unknown)[] = [
  () => assert.fail('the routing function failed'),
  () => undefined,
  () => null,
  () => ({}),
];

export function faultCases(under: TransportUnderTest, withTransport: WithTransport): ContractCase[] {
  const { openRouted, duringOutage, withSilenceable } = under;
  return [
    ...(openRouted === undefined ? [] : [faultyRoutes(under, withTransport, openRouted)]),
    ...(duringOutage === undefined ? [] : [outage(under, withTransport, duringOutage)]),
    ...(withSilenceable === undefined ? [] : [silence(under, withSilenceable)]),
  ];
}

function faultyRoutes(
  under: TransportUnderTest,
  withTransport: WithTransport,
  open: Hooks['openRouted'],
): ContractCase {
  const faults = new Map(FAULTY_ROUTES.map((fault) => [sampleEvent().envelope.id, fault]));
  const route = ({ envelope }: OutgoingEvent, usual: string): string =>
    (faults.get(envelope.id) ?? (() => usual))() as string; // violates the type on purpose
  return {
    title: 'a routing function that throws or returns no string fails only its own event',
    run: withTransport(
      async (transport) => {
        for (const id of faults.keys()) {
          const [first, last] = [sampleEvent(), sampleEvent()];
          const kinds = await publishAsDispatcher(transport, [first, sampleEvent({ id }), last]);
          assert.match(kinds.join(), /^delivered,(dead|retry),delivered$/);
          assert.deepEqual(byId(await under.take(2)), byId([first, last].map(asHeld)));
        }
      },
      () => open(route),
    ),
  };
}

function outage(under: TransportUnderTest, withTransport: WithTransport, during: Hooks['duringOutage']): ContractCase {
  return {
    title: 'a destination that rejects all writes spends no attempt, and stores the event afterwards',
    run: withTransport(async (transport) => {
      const event = sampleEvent();
      await during(async () => {
        // Twice, because a destination could take the second try for a duplicate of the rejected one.
        for (const _ of [1, 2]) assert.deepEqual(kindsOf(await publish(transport, [event])), ['unreachable']);
      });
      assert.deepEqual(kindsOf(await publish(transport, [event])), ['delivered']);
      await expectNext(transport, under, [event]);
    }),
  };
}

function silence(under: TransportUnderTest, withSilenceable: Hooks['withSilenceable']): ContractCase {
  return {
    title: 'on a silent connection nothing is delivered, and both publish and close return',
    run: () =>
      withSilenceable(async (transport, silenceConnections) => {
        try {
          await transport.connect?.();
          await expectNext(transport, under);
          silenceConnections();
          const kinds = kindsOf(await publish(transport, [sampleEvent()], SILENCE_TIMEOUT_MS));
          assert.match(kinds.join(), /^(retry|unreachable)$/);
        } finally {
          await transport.close?.();
        }
      }),
  };
}

/** Without `batch`, each event has its own call. A rejection counts as `retry` for the events of its call. */
async function publishAsDispatcher(transport: Transport, events: readonly OutgoingEvent[]): Promise<string[]> {
  const calls = transport.capabilities.batch ? [events] : events.map((event) => [event]);
  const kinds = calls.map((batch) => publish(transport, batch).then(kindsOf, () => batch.map(() => 'retry')));
  return (await Promise.all(kinds)).flat();
}

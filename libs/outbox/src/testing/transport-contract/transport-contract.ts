import assert from 'node:assert/strict';
import { DeliveryError } from '../../core/support/errors.js';
import type { OutgoingEvent, Transport } from '../../core/transport/transport.js';
import {
  asHeld,
  byId,
  expectNext,
  kindsOf,
  publish,
  sampleEvent,
  sampleSteps,
  type WithTransport,
} from './assertions.js';
import type { ContractCase, TransportUnderTest } from './transport-under-test.js';

/** The time that a transport has to return after an abort, including a margin for a busy machine. */
const PROMPT_MS = 1000;
/** The time that a transport has to detect an unreachable destination. */
const REFUSAL_MS = 20_000;

/**
 * Returns the contract tests for a transport and its declared capabilities.
 *
 * `for (const { title, run } of transportContract(myTransport)) it(title, run);`
 *
 * They need the real destination. Each case opens and closes its transports. The cases must not run concurrently.
 */
export function transportContract(under: TransportUnderTest): readonly ContractCase[] {
  const declared = under.open();
  const { capabilities } = declared;
  const close = declared.close?.();
  const withTransport =
    (work: (transport: Transport) => Promise<void>, open: () => Transport = () => under.open()) =>
    async (): Promise<void> => {
      await close;
      const transport = open();
      try {
        await transport.connect?.();
        await work(transport);
      } finally {
        await transport.close?.();
      }
    };
  const cases: ContractCase[] = [
    {
      title: 'a delivered event reaches the destination with its id, type, payload, headers, aggregate and position',
      run: withTransport(async (transport) => {
        const events = [
          sampleEvent({ payload: { text: 'Grüße, 世界 "€" %20 \\', nested: { list: [1, null, true] } } }),
          sampleEvent({ payload: null }),
          sampleEvent({ payload: 'a text' }),
          sampleEvent({ payload: { filler: 'x'.repeat(50_000) } }),
          sampleEvent({ headers: { traceparent: TRACE_PARENT, tenant: 'Müller & Söhne', 'x-flag': '%41 "quoted"' } }),
          ...sampleSteps(1),
          ...sampleSteps(1, { isNumbered: false }),
        ];
        const outcomes = await publish(transport, events);
        assert.deepEqual(
          kindsOf(outcomes),
          events.map(() => 'delivered'),
        );
        assert.deepEqual(byId(await under.take(events.length)), byId(events.map(asHeld)));
      }),
    },
    {
      title: 'publish() returns an outcome for each event, in order, also when calls overlap',
      run: withTransport(async (transport) => {
        const batches = [3, 1, 2].map((size) =>
          Array.from({ length: capabilities.batch ? size : 1 }, () => sampleEvent()),
        );
        const outcomes = await Promise.all(batches.map((batch) => publish(transport, batch)));
        assert.deepEqual(
          outcomes.map(kindsOf),
          batches.map((batch) => batch.map(() => 'delivered')),
        );
        const sent = batches.flat();
        assert.deepEqual(byId(await under.take(sent.length)), byId(sent.map(asHeld)));
      }),
    },
    {
      title: 'publish() reports an unreachable destination, and spends no attempt',
      run: async () => {
        await close;
        const transport = under.openUnreachable();
        try {
          const startedAt = performance.now();
          await Promise.resolve(transport.connect?.()).catch(() => undefined); // the dispatcher would try again later
          const outcomes = await publish(transport, [sampleEvent()], REFUSAL_MS);
          assert.ok(
            performance.now() - startedAt < 2 * REFUSAL_MS,
            'the transport took too long to report an unreachable destination',
          );
          assert.deepEqual(kindsOf(outcomes), ['unreachable']);
        } finally {
          await transport.close?.();
        }
      },
    },
    {
      title: 'publish() with an aborted signal sends nothing and returns at once',
      run: withTransport(async (transport) => {
        const startedAt = performance.now();
        const outcomes = await transport.publish([sampleEvent()], AbortSignal.abort(new DeliveryError('aborted')));
        assert.ok(performance.now() - startedAt < PROMPT_MS, 'publish() did not return promptly');
        assert.ok(['held', 'retry'].includes(outcomes[0]?.kind ?? ''), `publish() returned ${outcomes[0]?.kind}`);
        await expectNext(transport, under);
      }),
    },
    {
      title: 'close() can be called at any time, and twice',
      run: async () => {
        await close;
        const transport = under.open();
        await transport.close?.();
        await transport.close?.();
      },
    },
  ];
  if (capabilities.keepsOrderPerKey) cases.push(keepsOrder(under, withTransport));
  cases.push(capabilities.deduplicates ? deduplicates(under, withTransport) : repeats(under, withTransport));
  cases.push(redrives(under, withTransport));
  cases.push(otherDestinations(under, withTransport));
  const { spoil, misroute } = under;
  if (spoil !== undefined) cases.push(refuses(under, withTransport, spoil));
  if (spoil !== undefined && capabilities.keepsOrderPerKey) cases.push(holds(under, withTransport, spoil));
  if (misroute !== undefined) cases.push(noticesMisrouted(under, withTransport, misroute));
  return [...cases, ...faultCases(under, withTransport)];
}

const TRACE_PARENT = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';

function keepsOrder(under: TransportUnderTest, withTransport: WithTransport): ContractCase {
  return {
    title: 'declared: within a call the events of an aggregate are taken in the order given',
    run: withTransport(async (transport) => {
      const [one, other] = [sampleSteps(20), sampleSteps(20, { isNumbered: false })];
      const mixed = one.flatMap((event, index) => [event, other[index] as OutgoingEvent]);
      assert.deepEqual(
        kindsOf(await publish(transport, mixed)),
        mixed.map(() => 'delivered'),
      );
      const taken = await under.take(mixed.length);
      for (const steps of [one, other]) {
        const ids = steps.map(({ envelope }) => envelope.id);
        assert.deepEqual(
          taken.filter(({ id }) => ids.includes(id)).map(({ id }) => id),
          ids,
        );
      }
    }),
  };
}

function deduplicates(under: TransportUnderTest, withTransport: WithTransport): ContractCase {
  return {
    title: 'declared: a second copy of an event counts as delivered, and is not stored again',
    run: withTransport(async (transport) => {
      const event = sampleEvent();
      assert.deepEqual(kindsOf(await publish(transport, [event])), ['delivered']);
      assert.deepEqual(kindsOf(await publish(transport, [{ ...event, attempt: 2 }])), ['delivered']);
      await expectNext(transport, under, [event]);
    }),
  };
}

function repeats(under: TransportUnderTest, withTransport: WithTransport): ContractCase {
  return {
    title: 'declared: a second copy of an event is stored again, under the same id',
    run: withTransport(async (transport) => {
      const event = sampleEvent();
      for (const attempt of [1, 2])
        assert.deepEqual(kindsOf(await publish(transport, [{ ...event, attempt }])), ['delivered']);
      assert.deepEqual(
        (await under.take(2)).map(({ id }) => id),
        [event.envelope.id, event.envelope.id],
      );
    }),
  };
}

function otherDestinations(under: TransportUnderTest, withTransport: WithTransport): ContractCase {
  return {
    title: 'an event for two destinations with one address arrives once for each',
    run: withTransport(async (transport) => {
      const event = sampleEvent();
      const copies = [event, { ...event, destination: `${event.destination}-2` }];
      for (const copy of copies) assert.deepEqual(await publish(transport, [copy]), [{ kind: 'delivered' }]);
      assert.deepEqual(
        (await under.take(copies.length)).map(({ id }) => id),
        copies.map(({ envelope }) => envelope.id),
      );
    }),
  };
}

function redrives(under: TransportUnderTest, withTransport: WithTransport): ContractCase {
  return {
    title: 'each redrive sends the event again, under the same id',
    run: withTransport(async (transport) => {
      const event = sampleEvent();
      const copies = [0, 1, 2].map((times) => ({ ...event, redrives: times }));
      for (const copy of copies) assert.deepEqual(kindsOf(await publish(transport, [copy])), ['delivered']);
      assert.deepEqual(
        (await under.take(copies.length)).map(({ id }) => id),
        copies.map(({ envelope }) => envelope.id),
      );
    }),
  };
}

function refuses(
  under: TransportUnderTest,
  withTransport: WithTransport,
  spoil: (event: OutgoingEvent) => OutgoingEvent,
): ContractCase {
  return {
    title: 'a rejected event is a dead letter, and the others of its call are delivered',
    run: withTransport(async (transport) => {
      const [first, last] = [sampleEvent(), sampleEvent()];
      const bad = spoil(sampleEvent());
      const outcomes = transport.capabilities.batch
        ? await publish(transport, [first, bad, last])
        : (await Promise.all([first, bad, last].map((event) => publish(transport, [event])))).flat();
      assert.deepEqual(kindsOf(outcomes), ['delivered', 'dead', 'delivered']);
      assert.deepEqual(byId(await under.take(2)), byId([first, last].map(asHeld)));
    }),
  };
}

function holds(
  under: TransportUnderTest,
  withTransport: WithTransport,
  spoil: (event: OutgoingEvent) => OutgoingEvent,
): ContractCase {
  return {
    title: 'declared: a rejected event holds only the later events of its aggregate',
    run: withTransport(async (transport) => {
      for (const isNumbered of [true, false]) {
        const [first, second, third] = sampleSteps(3, { isNumbered }) as [OutgoingEvent, OutgoingEvent, OutgoingEvent];
        const other = sampleEvent();
        const kinds = kindsOf(await publish(transport, [first, spoil(second), other, third]));
        assert.deepEqual({ isNumbered, kinds }, { isNumbered, kinds: ['delivered', 'dead', 'delivered', 'held'] });
        assert.deepEqual(byId(await under.take(2)), byId([first, other].map(asHeld)));
      }
    }),
  };
}

function noticesMisrouted(
  under: TransportUnderTest,
  withTransport: WithTransport,
  misroute: (event: OutgoingEvent) => OutgoingEvent,
): ContractCase {
  return {
    title: 'an unroutable event is not delivered, and ten others of its call are',
    run: withTransport(async (transport) => {
      const good = Array.from({ length: 10 }, () => sampleEvent());
      const batch = [...good.slice(0, 5), misroute(sampleEvent()), ...good.slice(5)];
      const outcomes = await publish(transport, batch);
      assert.deepEqual(
        kindsOf(outcomes),
        batch.map((_, index) => (index === 5 ? 'retry' : 'delivered')),
      );
      assert.deepEqual(byId(await under.take(good.length)), byId(good.map(asHeld)));
    }),
  };
}

type Hooks = { readonly [K in keyof TransportUnderTest]-?: NonNullable<TransportUnderTest[K]> };

const SILENCE_TIMEOUT_MS = 300;

const FAULTY_ROUTES: readonly (() => unknown)[] = [
  () => assert.fail('the routing function failed'),
  () => undefined,
  () => null,
  () => ({}),
];

function faultCases(under: TransportUnderTest, withTransport: WithTransport): ContractCase[] {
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
        // Publish twice, because a destination could mistake the second attempt for a duplicate of the rejected first.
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

import { CloudEvent, ValidationError } from 'cloudevents';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { envelopeToCloudEvent, requireCloudEvent } from '../../libs/outbox/src/core/event/cloud-event.js';
import type { EventEnvelope } from '../../libs/outbox/src/core/event/envelope.js';
import { requireSource } from '../../libs/outbox/src/core/transport/transport.js';

const RUNS = { numRuns: 5000 };
const VALID = { id: '1', source: '/orders', type: 'order.placed', specversion: '1.0' };

const uri = fc.oneof(fc.webUrl(), fc.webPath(), fc.string(), fc.stringMatching(/^[a-z:/?#@[\]%"0-9. é]{0,12}$/));
const time = fc.stringMatching(
  /^202[34]-(02|12|13)-(00|28|29|31)[Tt _](00|23|24):(59|60):(59|60|61)(\.\d{0,4})?(Z|z|\+01|-0130|\+25:00)?$/,
);
const anything = fc.oneof(fc.constantFrom('', 0, 1.5, true, false, [], {}), fc.jsonValue({ maxDepth: 1 }));
/** The inbox removes null members, and checks `id`, `specversion` and `data_base64`, before it applies the rules. */
const value = anything.filter((one) => one !== null);
const change = fc.oneof(
  fc.tuple(fc.constantFrom('source', 'dataschema'), fc.oneof(uri, value)),
  fc.tuple(fc.constant('time'), fc.oneof(time, value)),
  fc.tuple(fc.constant('data'), fc.oneof(anything, fc.constant(Number.POSITIVE_INFINITY))),
  fc.tuple(fc.constantFrom('source', 'type'), fc.constant(undefined)),
  fc.tuple(fc.constantFrom('type', 'subject', 'datacontenttype', 'datacontentencoding', 'schemaurl'), value),
  fc.tuple(fc.constantFrom('sequence', 'x1', 'constructor', '__proto__', 'Upper', 'a_b', 'a-b', 'é', '', '7'), value),
);

describe('compared with the CloudEvents SDK', () => {
  it('the same events are accepted', () => {
    const verdicts = new Set<boolean>();
    const agrees = fc.property(fc.array(change, { maxLength: 3 }), (changes) => {
      const attributes = { ...VALID, ...Object.fromEntries(changes) };
      const isAccepted = accepts(() => new CloudEvent(attributes));
      verdicts.add(isAccepted);
      expect(accepts(() => requireCloudEvent(attributes))).toBe(isAccepted);
    });
    fc.assert(agrees, RUNS);
    expect(verdicts.size).toBe(2);
  });

  it.each([{ source: 'a b' }, { source: undefined }, { type: '' }, { type: 1 }, { time: 'now' }, { dataschema: 'x' }])(
    'the error message for %o is the same',
    (wrong) => {
      const attributes: Record<string, unknown> = { ...VALID, ...wrong };
      expect(() => requireCloudEvent(attributes)).toThrow(complaintAbout(attributes));
    },
  );

  it('the same sources are accepted', () => {
    const agrees = fc.property(uri, (source) => {
      expect(accepts(() => requireSource('Transport', source))).toBe(
        accepts(() => new CloudEvent({ ...VALID, source })),
      );
    });
    fc.assert(agrees, RUNS);
  });

  it('an event is written as the same text', () => {
    const envelopes = fc.record<EventEnvelope>({
      id: fc.uuid(),
      type: fc.string({ minLength: 1 }),
      version: fc.integer({ min: 1 }),
      aggregateType: fc.string(),
      aggregateId: fc.string({ minLength: 1 }),
      sequence: fc.option(fc.bigInt({ min: 0n, max: 2n ** 63n }), { nil: undefined }),
      isOrdered: fc.option(fc.boolean(), { nil: undefined }),
      createdAt: fc.date({ min: new Date(0), max: new Date('9999-01-01'), noInvalidDate: true }),
      headers: fc.dictionary(fc.constantFrom('traceparent', 'tracestate', 'tenant'), fc.string()),
      payload: fc.dictionary(fc.string(), fc.jsonValue({ maxDepth: 1 })),
    });
    const agrees = fc.property(envelopes, (envelope) => {
      const event = envelopeToCloudEvent(envelope, '/orders');
      expect(JSON.stringify(event)).toBe(new CloudEvent({ ...event }).toString());
    });
    fc.assert(agrees, { numRuns: 500 });
  });
});

function accepts(create: () => unknown): boolean {
  try {
    create();
    return true;
  } catch {
    return false;
  }
}

function complaintAbout(attributes: Record<string, unknown>): string {
  try {
    new CloudEvent(attributes);
  } catch (error) {
    const [complaint] = error instanceof ValidationError ? (error.errors ?? []) : [];
    if (typeof complaint === 'object') return `${complaint.instancePath.slice(1)} ${complaint.message}`.trim();
  }
  throw new Error('The SDK has no complaint.');
}

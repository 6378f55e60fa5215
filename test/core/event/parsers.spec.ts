import { deepStrictEqual } from 'node:assert';
import { Exclude, Expose, Transform, Type } from 'class-transformer';
import { IsDateString } from 'class-validator';
import fc from 'fast-check';
import { InboxRefusedError } from 'nestjs-transactional-outbox';
import { describe, expect, it, vi } from 'vitest';
import { contentOf } from '../../../libs/outbox/src/brokers/kafka/consumer/kafka-server.js';
import { datePathsOf } from '../../../libs/outbox/src/core/event/date-marks.js';
import { parseExactJson, parseStoredJson } from '../../../libs/outbox/src/core/event/json.js';
import { originAfter, UNTRACED } from '../../../libs/outbox/src/core/event/origin.js';
import { withMarks } from '../../../libs/outbox/src/core/event/sensitive.js';
import { instantiate } from '../../../libs/outbox/src/core/event/validation/instantiate.js';
import { findViolations } from '../../../libs/outbox/src/core/event/validation/violations.js';
import { toProcessedEntry } from '../../../libs/outbox/src/core/inbox/inbox-message.js';
import {
  isDead,
  toCloudEventMessage,
  toStructuredCloudEvent,
} from '../../../libs/outbox/src/formats/cloud-event-message.js';
import { declaredType } from '../../../libs/outbox/src/formats/declared-type.js';
import { percentEncode } from '../../../libs/outbox/src/formats/message.js';
import { readMessage } from '../../../libs/outbox/src/formats/read-message.js';
import { outgoingEvent } from '../transport/transport-events.js';
import { headers, json, Line, SEED, Specimen, specimen, text } from './specimen.js';

const forAll = <T>(values: fc.Arbitrary<T>, check: (value: T) => void): void =>
  fc.assert(
    fc.property(values, (value) => void check(value)),
    { seed: SEED, numRuns: 200 },
  );
const read = (body: string | Buffer, headers: Record<string, string> = {}) =>
  readMessage({ source: 'a queue', contentType: '', headers, body: Buffer.from(body) });

describe('the JSON parser of the inbox', () => {
  it('reads the same value from any formatting', () =>
    forAll(fc.tuple(json, fc.constantFrom('', '\t', '\r\n '), fc.constantFrom('', '\uFEFF')), ([value, space, mark]) =>
      deepStrictEqual(parseExactJson(mark + JSON.stringify(value, null, space)), value),
    ));

  it('keeps every digit of an integer, or rejects it', () =>
    forAll(fc.bigInt({ min: -(2n ** 55n), max: 2n ** 55n }), (integer) => {
      for (const parse of [parseExactJson, parseStoredJson]) {
        if (`${Number(integer)}` === `${integer}`) expect(`${parse(`[${integer}]`)}`).toBe(`${integer}`);
        else expect(() => parse(`[${integer}]`)).toThrow('would be rounded');
      }
    }));

  it.each(['0.10000000000000001', '19.990000000000000000', '1E+21', '0e-999', '{"a":1, "a": 1}'])(
    'accepts %s',
    (body) => {
      expect(parseExactJson(body)).toEqual(JSON.parse(body));
    },
  );

  it.each(['1e999', '1e-999', '1.000000000000000001', '{"id":"a","\\u0069d":"b"}'])('rejects %s', (body) => {
    expect(() => parseExactJson(body)).toThrow(/rounded|ambiguous/);
  });
});

describe('a received event instance', () => {
  it('equals the emitted event', () =>
    forAll(specimen, (event) =>
      deepStrictEqual(instantiate(Specimen, JSON.parse(JSON.stringify(event))).complete(), event),
    ));

  it('keeps keys that are named like members of Object, and is still validated', async () => {
    const body = '{"count":0,"constructor":null,"valueOf":1,"__proto__":{"a":1}}';
    const { instance, complete } = instantiate(Line, JSON.parse(body));
    expect(await findViolations(instance)).toHaveLength(1);
    expect(JSON.stringify(complete())).toBe(body);
    expect(instance).toBeInstanceOf(Line);
  });

  it('is built without searching the list of all keys for each key', () => {
    const wide = Object.fromEntries(Array.from({ length: 2000 }, (_, index) => [`k${index}`, index]));
    const search = vi.spyOn(Array.prototype, 'indexOf');
    const { instance } = instantiate(Line, { ...wide, wide });
    const searched = search.mock.contexts.map((list) => Object(list).length);
    search.mockRestore();
    expect(instance).toEqual({ ...wide, wide });
    expect(Math.max(...searched)).toBeLessThan(200);
  });

  it('is built according to @Expose, @Exclude, @Transform, @Type and @IsDateString on its class', () => {
    class Decorated {
      @Expose({ name: 'created_at' }) createdAt: Date;
      @IsDateString() asText: Date;
      @Exclude() hidden?: string;
      @Transform(({ value }) => value.a) picked: number;
      @Type(() => Line) lines: Map<string, Line>;
    }
    const at = '2026-01-01T10:00:00+02:00';
    const payload = { created_at: at, asText: at, hidden: 'x', picked: { a: 1 }, lines: { size: { due: at } } };
    expect(instantiate(Decorated, payload).complete()).toEqual({
      createdAt: new Date(at),
      asText: at,
      picked: 1,
      lines: new Map([['size', { due: new Date(at) }]]),
    });
  });

  it.each(['2026-02-30T00:00:00Z', '2026-01-01T10:00:00', '01/02/2026', 1_767_225_600])(
    'does not guess a Date from %s',
    async (due) => {
      expect(await findViolations(instantiate(Line, { count: 1, due }).instance)).toMatchObject([{ path: 'due.' }]);
    },
  );
});

describe('an envelope', () => {
  const name = text.filter((one) => one.trim() !== '');
  const envelopes = fc
    .record({
      type: name,
      aggregateType: name,
      aggregateId: name,
      payload: json,
      headers,
      version: fc.integer({ min: 1 }),
      sequence: fc.option(fc.bigInt({ min: 1n, max: 2n ** 63n - 1n }), { nil: undefined }),
    })
    .map((fields) => outgoingEvent(fields));
  const sns = (Message: string): string => JSON.stringify({ Type: 'Notification', TopicArn: 'arn', Message });
  const bridge = (detail: string): string => `{"id":"other","detail-type":"other","detail":${detail}}`;

  it('is read back unchanged from a structured CloudEvent, even inside a Nest, SNS or EventBridge wrapper', () =>
    forAll(envelopes, (event) => {
      const body = String(toStructuredCloudEvent(event, '/a'));
      for (const wrapped of [body, `{"pattern":"p","data":${body}}`, sns(body), bridge(body), sns(bridge(body))]) {
        deepStrictEqual(read(wrapped), { ...event.envelope, source: '/a' });
        expect(declaredType({}, JSON.parse(wrapped))).toBe(event.envelope.type);
      }
    }));

  it('is read back unchanged from binary-mode headers with the prefix ce-, ce_ or cloudEvents_', () =>
    forAll(fc.tuple(envelopes, fc.constantFrom('ce-', 'ce_', 'cloudEvents_')), ([event, prefix]) => {
      const message = toCloudEventMessage(event, '/a');
      if (isDead(message)) throw new Error(message.error);
      const encode = prefix === 'ce-' ? percentEncode : String;
      const entries = Object.entries(message.attributes).map(([key, value]) => [prefix + key, encode(value)]);
      deepStrictEqual(read(message.body, Object.fromEntries(entries)), { ...event.envelope, source: '/a' });
    }));

  it('is read back from a Debezium record as an ordered event', () =>
    forAll(envelopes, ({ envelope }) => {
      const record = contentOf({
        key: Buffer.from(envelope.aggregateId),
        value: Buffer.from(JSON.stringify(envelope.payload)),
        headers: {
          id: envelope.id,
          eventType: envelope.type,
          aggregateType: envelope.aggregateType,
          eventVersion: envelope.version,
          aggregateSequence: envelope.sequence ?? null,
          eventTime: envelope.createdAt.toISOString().replace('Z', '512Z'),
          eventHeaders: JSON.stringify(envelope.headers),
        },
      });
      deepStrictEqual(read(record.body, record.headers), { ...envelope, source: 'a queue', isOrdered: true });
    }));

  it("is read from a Debezium record without the marks of the sender's event log", () => {
    const stored = withMarks('{"tenant":"a"}', [['email']], ['digest'], { className: 'Invoiced', paths: [['dueAt']] });
    const event = read('{}', { id: '1', aggregateType: 'invoice', aggregateId: '7', eventHeaders: stored });
    expect(event.headers).toEqual({ tenant: 'a' });
    expect([datePathsOf(event.headers), originAfter(event)]).toEqual([[], [UNTRACED]]);
  });

  it('with an arbitrary attribute is either read or rejected as malformed', () =>
    forAll(
      fc.tuple(fc.constantFrom('id', 'type', 'time', 'sequence', 'dataversion', 'outboxheaders', 'data_base64'), json),
      ([attribute, value]) => {
        const event = {
          specversion: '1.0',
          id: 'a',
          source: '/a',
          type: 'a',
          datacontenttype: 'text/json',
          [attribute]: value,
        };
        try {
          expect(read(JSON.stringify(event))).toMatchObject({ id: event.id, type: event.type });
        } catch (error) {
          expect(error).toBeInstanceOf(InboxRefusedError);
        }
      },
    ));

  it('is rejected if its ids disagree or its body is not JSON in UTF-8', () => {
    expect(() => read('{"id":"a",}')).toThrow('not valid JSON');
    expect(() => read('{}', { ce_id: 'a', 'ce-id': 'b' })).toThrow('ambiguous');
    expect(() => read('{}', contentOf({ value: '', headers: { id: ['a', 'b'] } }).headers)).toThrow('ambiguous');
    expect(() => read(Buffer.from('"é"', 'latin1'), { id: 'a' })).toThrow('UTF-8');
  });

  it.each([' ', '\u200B', 'undefined', ' null', '[object Object]'])('is rejected with the id %j', (id) => {
    expect(() => toProcessedEntry({ consumer: 'a', event: { id, type: 'a', payload: 1 } })).toThrow(
      'blank or a placeholder',
    );
  });
});

import { Type } from 'class-transformer';
import { IsDate, IsOptional, Min, ValidateNested } from 'class-validator';
import fc from 'fast-check';
import { AggregateId, OutboxEvent, type ReceivedEvent } from 'nestjs-transactional-outbox';
import { OrderPlaced } from '../inbox/inbox-app.js';

export const SEED = 20;

export class Line {
  @Min(1)
  count: number;

  @IsOptional()
  @IsDate()
  due?: Date | null;
}

/** An event with every kind of value that emit accepts. */
@OutboxEvent('order.placed', { aggregate: 'order', version: 2, upcast: {}, ordered: true })
export class Specimen extends OrderPlaced {
  @AggregateId()
  key: string;

  @IsDate()
  at: Date;

  @IsDate({ each: true })
  reminders: Date[];

  @ValidateNested()
  @Type(() => Line)
  lines: Line[];

  data: unknown;
}

export const text = fc.oneof(
  fc.string({ unit: 'binary' }).map((one) => one.replaceAll('\0', '')),
  fc.string(),
  fc.constantFrom(
    '{ "a": 1.0 }',
    ' %41 ',
    '"a\\"',
    '\r\n',
    '\uFEFF\uFFFF',
    '2026-01-01T00:00:00.000Z',
    ' 9007199254740993',
  ),
);
const name = fc.oneof(text, fc.constantFrom('constructor', '__proto__', 'valueOf', 'toJSON', 'then', 'specversion'));
const date = fc.date({ noInvalidDate: true });
// JSON writes -0 as 0.
const number = fc.double({ noNaN: true, noDefaultInfinity: true }).map((one) => one + 0);
const dictionary = <T>(value: fc.Arbitrary<T>) =>
  fc.array(fc.tuple(name, value), { maxLength: 4 }).map((entries) => Object.fromEntries(entries));

export const headers = dictionary(text);
export const { json } = fc.letrec<{ json: unknown }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 3 },
    number,
    fc.maxSafeInteger(),
    text,
    fc.constantFrom(null, true, false),
    fc.array(tie('json'), { maxLength: 4 }),
    dictionary(tie('json')),
  ),
}));

const line = fc
  .record({ count: fc.integer({ min: 1 }), due: fc.option(date) })
  .map((one) => Object.assign(new Line(), one));

export const specimen = fc
  .record({
    orderId: fc.uuid({ version: 4 }),
    amountCents: fc.integer({ min: 1 }),
    key: text.filter((one) => one !== ''),
    at: date,
    reminders: fc.array(date, { maxLength: 2 }),
    lines: fc.array(line, { maxLength: 2 }),
    data: dictionary(json),
  })
  .map((fields) => Object.assign(new Specimen(), fields));

/** A fixed sample, for paths that are too slow to shrink on. */
export const SAMPLES = fc.sample(fc.record({ event: specimen, headers }), { seed: SEED, numRuns: 25 });

export interface Arrival {
  readonly event: object;
  readonly headers: ReceivedEvent['headers'];
  readonly aggregateId: string | undefined;
}

export const EXPECTED: readonly Arrival[] = SAMPLES.map((sample) => ({ ...sample, aggregateId: sample.event.key }));

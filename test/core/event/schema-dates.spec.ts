import { OutboxEvent } from 'nestjs-transactional-outbox';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { TYPE, useSchemaListener } from './schema-listener.js';

const listen = useSchemaListener();
const AT = new Date('2026-03-01T10:00:00.123Z');
const TEXT = AT.toISOString();

const zod = (value: z.ZodType) => z.object({ id: z.string(), value });
const zod3 = (value: z3.ZodType) => z3.object({ id: z3.string(), value });
const valibot = (value: v.GenericSchema) => v.object({ id: v.string(), value });

function eventWith(schema: object, parsed?: boolean) {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', parsed })
  class UserCreated {
    static readonly schema = schema;
    id = '7';
  }
  return UserCreated;
}

const trial = z.object({ kind: z.literal('trial'), from: z.date() });
const paid = z.object({ kind: z.literal('paid'), from: z.string(), until: z.date() });

describe('a schema that expects a Date', () => {
  it.each([
    ['z.date()', zod(z.date()), AT],
    ['z.instanceof(Date)', zod(z.instanceof(Date)), AT],
    ['a list of records', zod(z.array(z.record(z.string(), z.date().nullable()))), [{ a: AT }, { a: null, b: AT }]],
    ['a date beside a timestamp string', zod(z.tuple([z.date(), z.iso.datetime()])), [AT, TEXT]],
    ['a union', zod(z.union([z.null(), z.date()])), AT],
    ['a union of objects', zod(z.union([trial, paid])), { kind: 'paid', from: TEXT, until: AT }],
    ['a discriminated union', zod(z.discriminatedUnion('kind', [paid, trial])), { kind: 'trial', from: AT }],
    ['a union with a string format', zod(z.union([z.date(), z.iso.date()])), AT],
    ['a custom rule', zod(z.custom((value) => value instanceof Date)), AT],
    ['a fallback to null', zod(z.date().nullable().catch(null)), AT],
    ['a fallback to another date', valibot(v.fallback(v.date(), new Date(0))), AT],
    ['a fallback for an object', zod(z.object({ at: z.date() }).nullable().catch(null)), { at: AT }],
    ['zod 3', zod3(z3.tuple([z3.date(), z3.instanceof(Date)])), [AT, AT]],
    ['a union of zod 3', zod3(z3.union([z3.null(), z3.object({ at: z3.date() })])), { at: AT }],
    ['valibot', valibot(v.array(v.date())), [AT]],
    ['a union of valibot', valibot(v.union([v.null(), v.object({ at: v.date() })])), { at: AT }],
  ])('gives the listener the emitted or queued date: %s', async (_, schema, value) => {
    const { emit, queue, warnings } = await listen(eventWith(schema));
    expect(await emit({ value })).toEqual({ id: '7', value });
    expect(warnings()).toEqual([]);
    expect(await queue({ id: '7', value })).toEqual({ id: '7', value });
  });

  it('applies its rules to the date, and refuses text that is not a timestamp with a UTC offset', async () => {
    const { emit, queue, deadLetters } = await listen(eventWith(zod(z.date().min(AT, 'too early'))));
    await expect(emit({ value: new Date(0) })).rejects.toThrow('value: too early');
    for (const value of ['2027-02-30T10:00:00Z', '2027-03-01T10:00:00', '01/02/2027']) {
      await expect(emit({ value })).rejects.toThrow('expected date');
      await queue({ id: '7', value });
    }
    expect(await deadLetters()).toHaveLength(3);
  });

  it('does not make a timestamp valid where the schema expects something else', async () => {
    const { emit } = await listen(eventWith(zod(z.coerce.number())));
    await expect(emit({ value: TEXT })).rejects.toThrow('expected number');
  });

  it('gives a preprocessor the stored text, and keeps its result', async () => {
    const unset = z.preprocess((text) => (text === TEXT ? null : text), z.coerce.date().nullable());
    expect(await (await listen(eventWith(zod(unset)))).emit({ value: TEXT })).toMatchObject({ value: null });
  });

  it('passes on the error of a rule that calls a service, so that the event is not taken for invalid', async () => {
    const schema = valibot(v.union([v.date(), v.null()]));
    const checked = v.pipeAsync(
      schema,
      v.checkAsync(() => Promise.reject(new TypeError('fetch failed'))),
    );
    await expect((await listen(eventWith(checked))).emit({ value: AT })).rejects.toThrow('fetch failed');
  });

  it('transforms once, even if it changes its input in place', async () => {
    const toCents = (price: { amount: number }) => Object.assign(price, { amount: price.amount * 100 });
    const { emit } = await listen(
      eventWith(zod(z.preprocess(toCents, z.object({ amount: z.number(), at: z.date() }))), false),
    );
    expect(await emit({ value: { amount: 1, at: AT } })).toMatchObject({ value: { amount: 100, at: AT } });
  });
});

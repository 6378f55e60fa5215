import { IsDate, IsInt } from 'class-validator';
import { eventSchema, OutboxEvent } from 'nestjs-transactional-outbox';
import { createZodDto } from 'nestjs-zod';
import * as v from 'valibot';
import { describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { TYPE, useSchemaListener } from './schema-listener.js';

const listen = useSchemaListener();
const toCents = (euros: number) => euros * 100;
const price = z.object({ id: z.string(), amount: z.number().transform(toCents) });
const tagged = price.extend({ tags: z.string().transform((text) => text.split(',')) });

type BaseOf = (schema: z.ZodType<object>) => new () => object;

function eventWith(Base: new () => object, parsed?: boolean) {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', parsed })
  class Priced extends Base {}
  return Priced;
}

describe.each<[string, BaseOf]>([
  ['createZodDto()', createZodDto],
  ['eventSchema()', eventSchema],
])('the output of a schema, emitted through %s', (_, baseOf) => {
  it.each([
    ['changes a number', price],
    ['changes a type', tagged],
    ['renames a key', price.transform(({ id, amount }) => ({ id, cents: amount }))],
    ['adds a key', price.transform((fields) => ({ ...fields, tax: fields.amount / 5 }))],
    ['throws on its output', price.extend({ tags: z.preprocess((text: string) => text.split(','), z.any()) })],
  ])('arrives unchanged with "parsed: true" if the schema %s', async (_, schema) => {
    const { emit, queue } = await listen(eventWith(baseOf(schema), true));
    const body = schema.parse({ id: '7', amount: 12.5, tags: 'a,b' });
    expect(await emit(body)).toEqual(body);
    expect(await queue(body)).toEqual(body);
  });

  it('is transformed again without the option, and one warning names the field and the option', async () => {
    const { emit, warnings } = await listen(eventWith(baseOf(price)));
    await emit({ id: '7', amount: 0 });
    expect(await emit({ id: '7', amount: 1250 })).toMatchObject({ amount: 125_000 });
    await emit({ id: '7', amount: 1 });
    expect(warnings()).toEqual([expect.stringMatching(/parsed: true.*property="amount"/)]);
  });

  it('is refused without the option if its type has changed, and the error names the option', async () => {
    const { emit } = await listen(eventWith(baseOf(tagged)));
    await expect(emit({ id: '7', amount: 1250, tags: ['a'] })).rejects.toThrow(/tags: .*parsed: true/);
  });
});

describe('the warning about a repeated transform', () => {
  it('is also logged if the schema rejects its own output', async () => {
    const lines = z.array(z.object({ amount: z.number().max(5000).transform(toCents) }));
    const { emit, warnings } = await listen(eventWith(createZodDto(z.object({ id: z.string(), lines }))));
    await emit({ id: '7', lines: [{ amount: 1250 }] });
    expect(warnings()).toEqual([expect.stringContaining('property="lines.*.amount"')]);
  });

  it('does not give a transform its own output', async () => {
    const findId = vi.fn((_name: string) => 'c-1');
    const schema = z.object({ id: z.string().transform((name) => findId(name)) });
    const { emit, warnings } = await listen(eventWith(createZodDto(schema)));
    expect(await emit({ id: 'Ann' })).toEqual({ id: 'c-1' });
    expect(findId).not.toHaveBeenCalledWith('c-1');
    expect(warnings()).toEqual([expect.stringContaining('property="id"')]);
  });

  it('is not logged with "parsed: false"', async () => {
    const { emit, warnings } = await listen(eventWith(createZodDto(price), false));
    expect(await emit({ id: '7', amount: 12.5 })).toMatchObject({ amount: 1250 });
    expect(warnings()).toEqual([]);
  });

  it.each([
    ['a boolean', z.preprocess((text) => text === 'true', z.boolean()), false, true],
    ['a list', z.any().transform((text) => text.split?.(',') ?? []), [], ['a']],
    ['an escaped text', z.string().transform((text) => text.trim().replaceAll('&', '&amp;')), 'a ', '&amp;'],
  ])('is logged when %s is first damaged, also after a harmless value', async (_, value, harmless, damaged) => {
    const { emit, warnings } = await listen(eventWith(eventSchema(z.object({ id: z.string(), value }))));
    await emit({ id: '7', value: harmless });
    expect(warnings()).toEqual([]);
    await emit({ id: '7', value: damaged });
    expect(warnings()).toContainEqual(expect.stringMatching(/parsed: true.*property="value"/));
  });

  it('is not logged for transforms that do no harm twice', async () => {
    const schema = z.object({
      id: z.string().toLowerCase(),
      at: z.coerce.date(),
      count: z.number().transform(Math.round),
      size: z.string().transform(BigInt),
      token: z.number().default(Math.random),
    });
    const { emit, warnings } = await listen(eventWith(eventSchema(schema)));
    await emit({ id: 'A', at: '2026-03-01', count: 1.5, size: '1' });
    expect(warnings()).toEqual([]);
  });
});

describe('an event with "parsed: true"', () => {
  it('is refused for a key that the output of its schema does not have', async () => {
    const { emit } = await listen(eventWith(eventSchema(price), true));
    await expect(emit({ id: '7', amount: 1250, passwordHash: 'x' })).rejects.toThrow('does not declare passwordHash');
  });

  it.each([
    ['zod', z.object({ id: z.string(), tags: tagged.shape.tags, users: z.array(z.object({ at: z.coerce.date() })) })],
    [
      'zod 3',
      z3
        .object({ users: z3.array(z3.object({ at: z3.date() })).optional() })
        .passthrough()
        .refine(Boolean)
        .brand(),
    ],
    ['valibot', v.looseObject({ users: v.optional(v.array(v.pipe(v.object({ at: v.date() }), v.readonly()))) })],
  ])('keeps a nested date, and is refused for a nested stray key: %s', async (_, schema) => {
    const { emit } = await listen(eventWith(eventSchema(schema), true));
    const body = { id: '7', tags: ['a'], users: [{ at: new Date(0) }] };
    expect(await emit(body)).toEqual(body);
    await expect(emit({ ...body, users: [{ passwordHash: 'x' }] })).rejects.toThrow('users.0.passwordHash');
  });

  it('never runs a transform, and gets a warning for a Date that only a transform declares', async () => {
    const toDate = vi.fn((text: string) => new Date(text));
    const { emit, warnings } = await listen(
      eventWith(eventSchema(price.extend({ at: z.string().transform(toDate) })), true),
    );
    await emit({ id: '7', amount: 1250, at: new Date(0) });
    expect(toDate).not.toHaveBeenCalled();
    expect(warnings()).toEqual([expect.stringMatching(/@IsDate.*property="at"/)]);
  });

  it('arrives with a Date wherever the output of its schema has one', async () => {
    const schema = tagged.extend({
      at: z.date(),
      text: z.iso.datetime(),
      lines: z.array(tagged.extend({ at: z.coerce.date() })).optional(),
      due: z.iso.datetime().pipe(z.coerce.date()),
    });
    const { emit, warnings } = await listen(eventWith(eventSchema(schema), true));
    const text = new Date(0).toISOString();
    const line = { id: '7', amount: 12.5, tags: 'a,b', at: new Date(0) };
    const body = schema.parse({ ...line, lines: [line], text, due: text });
    expect(await emit(body)).toEqual(body);
    expect(warnings()).toEqual([]);
  });

  it('is checked and converted by the decorators of its class', async () => {
    const Base: new () => object = eventSchema(price.extend({ at: z.coerce.date() }));
    @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', parsed: true })
    class Priced extends Base {
      @IsInt() amount: number;
      @IsDate() at: Date;
    }
    const { emit } = await listen(Priced);
    const body = { id: '7', amount: 1250, at: new Date(0) };
    expect(await emit(body)).toEqual(body);
    await expect(emit({ ...body, amount: 12.5 })).rejects.toThrow('must be an integer');
  });

  it('cannot be declared with a value that is not a boolean', () => {
    expect(() => eventWith(eventSchema(price), 'false' as never)).toThrow('"parsed" must be true or false');
  });
});

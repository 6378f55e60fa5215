import { randomUUID } from 'node:crypto';
import { IsDate, IsInt } from 'class-validator';
import { eventSchema, OutboxEvent, type StandardSchema } from 'nestjs-transactional-outbox';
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

  it('is refused without the option if a transform would change it, and the error names the field and the option', async () => {
    const { emit, stored } = await listen(eventWith(baseOf(price)));
    await expect(emit({ id: '7', amount: 1250 })).rejects.toThrow(
      /would change amount .*"parsed: true".*"parsed: false"/,
    );
    expect(await stored()).toEqual([]);
  });

  it('is refused without the option if its type has changed, and the error names the option', async () => {
    const { emit } = await listen(eventWith(baseOf(tagged)));
    await expect(emit({ id: '7', amount: 1250, tags: ['a'] })).rejects.toThrow(/tags: .*parsed: true/);
  });
});

describe('an emit whose value a transform would change', () => {
  it('is also refused if the schema rejects its own output', async () => {
    const lines = z.array(z.object({ amount: z.number().max(5000).transform(toCents) }));
    const { emit } = await listen(eventWith(createZodDto(z.object({ id: z.string(), lines }))));
    await expect(emit({ id: '7', lines: [{ amount: 1250 }] })).rejects.toThrow('would change lines.*.amount');
  });

  it('does not give a transform its own output', async () => {
    const findId = vi.fn((_name: string) => 'c-1');
    const schema = z.object({ id: z.string().transform((name) => findId(name)) });
    const { emit } = await listen(eventWith(createZodDto(schema)));
    await expect(emit({ id: 'Ann' })).rejects.toThrow('would change id');
    expect(findId.mock.calls).toEqual([['Ann']]);
  });

  it('is accepted with "parsed: false"', async () => {
    const { emit } = await listen(eventWith(createZodDto(price), false));
    expect(await emit({ id: '7', amount: 12.5 })).toMatchObject({ amount: 1250 });
  });

  it('is still delivered if it is already stored', async () => {
    const { queue } = await listen(eventWith(createZodDto(price)));
    expect(await queue({ id: '7', amount: 12.5 })).toMatchObject({ amount: 1250 });
  });

  it.each([
    ['a boolean', z.preprocess((text) => text === 'true', z.boolean()), false, true],
    ['a list', z.any().transform((text) => text.split?.(',') ?? []), [], ['a']],
    ['an escaped text', z.string().transform((text) => text.trim().replaceAll('&', '&amp;')), 'a ', '&amp;'],
  ])('is refused when %s would be damaged, also after a harmless value', async (_, value, harmless, damaged) => {
    const { emit } = await listen(eventWith(eventSchema(z.object({ id: z.string(), value }))));
    await emit({ id: '7', value: harmless });
    await expect(emit({ id: '7', value: damaged })).rejects.toThrow('would change value');
  });

  it('is accepted if the transform does no harm twice', async () => {
    const schema = z.object({
      id: z.string().toLowerCase(),
      at: z.coerce.date(),
      count: z.number().transform(Math.round),
      euros: z.number().transform((euros) => Math.round(euros * 100) / 100),
      size: z.string().transform(BigInt),
      token: z.number().default(Math.random),
    });
    const { emit } = await listen(eventWith(eventSchema(schema)));
    expect(await emit({ id: 'A', at: '2026-03-01', count: 1.5, euros: 0.1 + 0.2, size: '1' })).toMatchObject({
      euros: 0.3,
      id: 'a',
      count: 2,
      size: 1n,
    });
  });

  it.each<[string, (text: string) => string]>([
    ['toLowerCase()', (text) => text.toLowerCase()],
    ['toUpperCase()', (text) => text.toUpperCase()],
    ...['tr', 'lt', 'el'].flatMap((locale): [string, (text: string) => string][] => [
      [`toLocaleLowerCase('${locale}')`, (text) => text.toLocaleLowerCase(locale)],
      [`toLocaleUpperCase('${locale}')`, (text) => text.toLocaleUpperCase(locale)],
    ]),
  ])('is accepted if the transform is %s, for any letter in a value or a key', async (_, convert) => {
    const all = Array.from({ length: 0x20000 }, (_, code) => String.fromCodePoint(code));
    const letters = all.filter((letter) => convert(letter) !== letter).join(' ');
    const text = z.string().transform(convert);
    const schema = z.object({ id: z.string(), name: text, counts: z.record(text, z.number()) });
    const { emit } = await listen(eventWith(eventSchema(schema)));
    const name = `İstanbul ΟΔΌΣ Αθήνα ${letters}`;
    const counts = { İzmir: 1, STRAẞE: 2, Pâte: 3, Pate: 4 };
    expect(await emit({ id: '7', name, counts })).toMatchObject({ name: convert(name) });
  });
});

describe('a value that the schema generates', () => {
  const id = z.string();
  const token = z.uuid().default(() => randomUUID());
  const jsonOf = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

  it.each<[string, StandardSchema<unknown, object>, object]>([
    ['an id', z.object({ id, token }), {}],
    ['a date', z.object({ id, token: z.date().default(() => new Date()) }), {}],
    ['a time in seconds', z.object({ id, token: z.int().default(() => Math.floor(Date.now() / 1000)) }), {}],
    ['a nested id', z.object({ id, lines: z.array(z.object({ token })) }), { lines: [{}, { token: randomUUID() }] }],
    [
      'an id in a union',
      z.discriminatedUnion('kind', [
        z.object({ id, kind: z.literal('a'), size: z.int().default(1) }),
        z.object({ id, kind: z.literal('b'), token }),
      ]),
      { kind: 'b' },
    ],
    ['an id of zod 3', z3.object({ id: z3.string(), token: z3.string().default(() => randomUUID()) }), {}],
    ['an id of valibot', v.object({ id: v.string(), token: v.optional(v.string(), () => randomUUID()) }), {}],
  ])('is stored by the emit, so that every handler gets it: %s', async (_, schema, fields) => {
    const { emit, stored } = await listen(eventWith(eventSchema(schema)));
    const received = await emit({ id: '7', ...fields });
    expect(JSON.stringify(received)).toContain('"token"');
    expect((await stored())[0].payload).toEqual(jsonOf(received));
  });

  it('is stored as the input of a transform, without the keys that the transform adds', async () => {
    const schema = price.extend({ token }).transform(({ token, ...rest }) => ({ ...rest, reference: token, tax: 1 }));
    const { emit, stored } = await listen(eventWith(eventSchema(schema), false));
    const received = await emit({ id: '7', amount: 2 });
    const [{ payload }] = await stored();
    expect(payload).toEqual({ id: '7', amount: 2, token: expect.any(String) });
    expect(received).toEqual({ id: '7', amount: 200, reference: payload.token, tax: 1 });
  });

  it.each([
    ['would be transformed', z.number().transform(toCents).default(500), 500],
    ['would be transformed twice', z.number().default(5).transform(toCents), 500],
    ['would be invalid', z.string().min(1).default(''), ''],
  ])('is left to the handler if it is constant, and %s if it were stored', async (_, value, expected) => {
    const { emit, stored } = await listen(eventWith(eventSchema(z.object({ id, value }))));
    expect(await emit({ id: '7' })).toEqual({ id: '7', value: expected });
    expect((await stored())[0].payload).toEqual({ id: '7' });
  });

  const voucher = z.object({ voucher: id, currency: id.default('EUR') });
  const cash = z.object({ currency: id });

  it.each([
    ['an earlier option', z.union([cash, voucher])],
    ['an earlier option that drops a key', z.union([z.object({ voucher: id, pin: id }), cash, voucher])],
    ['a second option, where only one may match', z.xor([voucher, cash])],
  ])('is left to the handler if it would make a union match %s', async (_, pay) => {
    const { emit, stored } = await listen(eventWith(eventSchema(z.object({ id, pay }))));
    expect(await emit({ id: '7', pay: { voucher: 'V1' } })).toEqual({
      id: '7',
      pay: { voucher: 'V1', currency: 'EUR' },
    });
    expect((await stored())[0].payload).toEqual({ id: '7', pay: { voucher: 'V1' } });
  });

  it.each([
    ['in place of null', id.nullish().transform((text) => text ?? randomUUID()), null, 'value'],
    ['in place of an invalid null', z.uuid().catch(() => randomUUID()), null, 'value'],
    ['in an intersection', z.object({}).and(z.object({ token })), {}, 'value.token'],
    ['behind a preprocessor', z.preprocess((input) => input, z.object({ token })), {}, 'value.token'],
  ])('fails every emit if it cannot be stored: %s', async (_, value, emitted, path) => {
    const { emit, queue } = await listen(eventWith(eventSchema(z.object({ id, value })), false));
    const body = { id: '7', value: emitted };
    for (const _attempt of [1, 2, 3]) await expect(emit(body)).rejects.toThrow(`another value for ${path}.`);
    expect(await queue(body)).toHaveProperty(path);
  });

  it('is stored if it is a default in a record', async () => {
    const { emit, stored } = await listen(
      eventWith(eventSchema(z.object({ id, value: z.record(id, z.object({ token })) }))),
    );
    const received = await emit({ id: '7', value: { a: {} } });
    expect(received).toHaveProperty('value.a.token', (await stored())[0].payload.value.a.token);
  });

  it('is left to each handler if it is a time that a transform adds', async () => {
    const value = z.object({}).transform(() => ({ at: new Date() }));
    const { emit } = await listen(eventWith(eventSchema(z.object({ id, value })), false));
    expect(await emit({ id: '7', value: {} })).toHaveProperty('value.at', expect.any(Date));
  });

  it('may replace null if it is constant', async () => {
    const value = id.nullish().transform((text) => text ?? 'none');
    const { emit } = await listen(eventWith(eventSchema(z.object({ id, value }))));
    expect(await emit({ id: '7', value: null })).toEqual({ id: '7', value: 'none' });
  });

  it('is stored after an emit for which the default was undefined', async () => {
    let user: string | undefined;
    const by = id.optional().default(() => user as string);
    const { emit, stored } = await listen(eventWith(eventSchema(z.object({ id, by, token }))));
    for (user of ['ann', undefined, 'bob']) await emit({ id: '7' });
    const rows: { payload: { by?: string } }[] = await stored();
    expect(rows.map(({ payload }) => payload.by)).toEqual(['ann', undefined, 'bob']);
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

  it('never runs a transform, and delivers a Date that only a transform declares', async () => {
    const toDate = vi.fn((text: string) => new Date(text));
    const { emit } = await listen(eventWith(eventSchema(price.extend({ at: z.string().transform(toDate) })), true));
    const body = { id: '7', amount: 1250, at: new Date(0) };
    expect(await emit(body)).toEqual(body);
    expect(toDate).not.toHaveBeenCalled();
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

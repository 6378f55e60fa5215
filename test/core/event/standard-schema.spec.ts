import { Injectable } from '@nestjs/common';
import { APP_PIPE } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { IsString } from 'class-validator';
import {
  createEvent,
  DeadLetterService,
  EmitsEvent,
  EventLogService,
  eventSchema,
  InvalidEventError,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
  type StandardSchema,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import {
  drain,
  expectEmitted,
  OutboxTestingModule,
  RecordingOutbox,
  TestListeners,
} from 'nestjs-transactional-outbox/testing';
import { createZodDto, ZodValidationPipe } from 'nestjs-zod';
import { DataSource } from 'typeorm';
import * as v from 'valibot';
import { describe, expect, expectTypeOf, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { useApplications } from '../listeners/listener-app.js';

const withZod = z.object({
  id: z.string(),
  email: z.email(),
  cents: z.number().transform((euros) => euros * 100),
  at: z.coerce.date(),
});
const withValibot = v.objectAsync({
  id: v.string(),
  email: v.pipe(v.string(), v.toLowerCase(), v.email()),
  cents: v.pipe(
    v.number(),
    v.transform((euros) => euros * 100),
  ),
  at: v.pipe(
    v.string(),
    v.transform((text) => new Date(text)),
  ),
});
const BASES: Record<string, new () => z.output<typeof withZod>> = {
  zod: eventSchema(withZod),
  valibot: eventSchema(withValibot),
  createZodDto: createZodDto(withZod),
};
const INPUT = { id: '7', email: 'ann@example.com', cents: 1, at: new Date(0) };
const OUTPUT = { ...INPUT, cents: 100 };
const AGGREGATE = { aggregate: 'order', aggregateId: 'id' };

describe.each(Object.entries(BASES))('an event class from %s', (_, Base) => {
  const applications = useApplications();

  @OutboxEvent('order.paid', {
    ...AGGREGATE,
    sensitive: ['email'],
    parsed: false,
    version: 2,
    upcast: { 1: (old) => ({ ...old, cents: 5 }) },
  })
  class Paid extends Base {
    readonly #currency = 'EUR';

    price() {
      return `${this.cents / 100} ${this.#currency}`;
    }
  }

  @Injectable()
  class Orders {
    readonly seen: Paid[] = [];

    @EmitsEvent(Paid)
    async pay(fields: object = {}) {
      return { ...INPUT, ...fields };
    }

    @OnOutboxEvent('single', Paid)
    async onPaid(event: Paid) {
      this.seen.push(event);
    }

    @OnOutboxEvent('batch', Paid, { batch: {} })
    async onAll(events: Paid[]) {
      this.seen.push(...events);
    }
  }

  async function start() {
    const providers = [Orders, { provide: APP_PIPE, useClass: ZodValidationPipe }];
    const app = await applications.start({ providers, outbox: { listeners: { transport: new InProcessTransport() } } });
    return { app, orders: app.get(Orders), query: (sql: string) => app.get(DataSource).query(sql) };
  }

  it('stores the input, masks it for operators, and gives listeners the output, transformed once', async () => {
    const { app, orders, query } = await start();
    await orders.pay();
    await drain(app);
    expect(orders.seen).toStrictEqual([createEvent(Paid, OUTPUT), createEvent(Paid, OUTPUT)]);
    expect(orders.seen[0]?.price()).toBe('1 EUR');
    const [{ id }] = await query("select id from outbox_event where aggregateid = '7'");
    const shown = await app.get(EventLogService).payload(id);
    expect(JSON.parse(String(shown?.payload))).toMatchObject({ cents: 1, email: '[sensitive]' });
  });

  it('rejects an invalid value or an undeclared key before the commit, without quoting a sensitive value', async () => {
    const { app, orders, query } = await start();
    for (const fields of [{ email: 42 }, { email: 'SECRET' }, { password: 'secret' }, { id: undefined }]) {
      const error = await app
        .get(OutboxService)
        .transaction(() => query('create table written ()').then(() => orders.pay(fields)))
        .catch((thrown) => thrown);
      expect(error).toBeInstanceOf(InvalidEventError);
      expect(error.message).toContain(Object.keys(fields)[0]);
      expect(error.message).not.toMatch(/secret/i);
    }
    expect(await query("select to_regclass('written') as written, count(*)::int from outbox_event")).toEqual([
      { written: null, count: 0 },
    ]);
  });

  it('upcasts before it validates, and makes a stored event that is invalid a dead letter at once', async () => {
    const { app, orders, query } = await start();
    await orders.pay({ id: '1' });
    await orders.pay({ id: '2' });
    await query("update outbox_event set version = aggregateid::int, payload = payload - 'cents'");
    await drain(app);
    expect(orders.seen.map(({ cents }) => cents)).toEqual([500, 500]);
    const dead = { aggregateId: '2', attempts: 1, error: expect.stringContaining('not valid') };
    expect(await app.get(DeadLetterService).list()).toMatchObject([dead, dead]);
  });

  it('works with the test kit', async () => {
    const app = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Orders] }).compile();
    await app.init();
    onTestFinished(() => app.close());
    await expect(app.get(Orders).pay({ cents: '1' })).rejects.toThrow(InvalidEventError);
    await app.get(Orders).pay();
    await app.get(TestListeners).deliverAll(await expectEmitted(app.get(RecordingOutbox), Paid, { cents: 1 }));
    expect(app.get(Orders).seen).toEqual([OUTPUT, OUTPUT]);
  });
});

describe('a schema at the emit', () => {
  /** Resolves with the value as it is stored. */
  async function emit(schema: z.ZodType, value: unknown, options: { parsed?: false } = {}) {
    @OutboxEvent('order.noted', { ...AGGREGATE, ...options })
    class Noted extends eventSchema(z.object({ id: z.string(), value: schema })) {}
    const outbox = new RecordingOutbox();
    await outbox.emit(createEvent(Noted, { id: '7', value }));
    return Object(outbox.events[0]?.payload).value;
  }
  const AS_INPUT = { parsed: false } as const;
  const named = z.object({ name: z.string() });
  const renamed = named.transform(({ name }) => ({ title: name }));
  const user = { name: 'Ann', password: 'secret' };

  it.each([
    ['in an array', z.array(named), [user], 'value.0.password'],
    ['before a transform', renamed, user, 'value.password'],
  ])('rejects an undeclared key %s', async (_, schema, value, path) => {
    await expect(emit(schema, value)).rejects.toThrow(`does not declare ${path}.`);
  });

  it.each([
    ['passes on unchecked', z.unknown(), { user }],
    ['allows in a loose object', named.loose(), { ...user, more: user }],
    ['allows in a record', z.record(z.string(), z.string()), user],
  ])('accepts keys that it %s', async (_, schema, value) => {
    expect(await emit(schema, value)).toEqual(value);
  });

  const either = z.union([z.object({ login: z.string(), password: z.string() }), named]);
  const copied = z.preprocess((value) => ({ ...Object(value) }), named);
  const optional = named.extend({ password: z.string().optional() });
  const ann = { name: 'Ann' };
  const login = { login: 'ann', password: 'kept' };
  const FUTURE = '2999-01-01T00:00:00Z';
  const hasCome = (time = ''): boolean => Date.parse(time) < Date.now();

  it.each<[string, z.ZodType, unknown, unknown]>([
    ['a copy', copied, user, ann],
    ['a copy, with times', copied, { ...user, born: '1990-01-01', end: FUTURE }, ann],
    [
      'a union, beside a renamed key',
      z.object({ renamed, either }),
      { renamed: ann, either: user },
      { renamed: ann, either: ann },
    ],
    ['a union, in some items of a list', z.array(either), [user, login, user], [ann, login, ann]],
    ['a union in a record', z.record(z.string(), either), { a: user, b: login }, { a: ann, b: login }],
    ['a union in a tuple', z.tuple([z.number(), either]), [1, user], [1, ann]],
    ['a lazy union', z.lazy(() => either), user, ann],
    ['a union, beside a computed value', either.transform((who) => ({ who, isNew: true })), user, ann],
    [
      'a union below a renamed key',
      z.object({ either }).transform(({ either }) => ({ who: either })),
      { either: user },
      { either: ann },
    ],
  ])(
    'refuses a key that is dropped by %s, and does not store it with "parsed: false"',
    async (_, schema, value, stored) => {
      await expect(emit(schema, value)).rejects.toThrow(/the output of its schema lacks value\..*"parsed: false"/);
      expect(await emit(schema, value, AS_INPUT)).toEqual(stored);
    },
  );

  it.each(['2020-01-01', '2099-01-01'])('refuses a key that a transform drops, beside the date %s', async (at) => {
    const schema = optional
      .extend({ at: z.string() })
      .transform(({ password: _, ...rest }) => ({ ...rest, isNew: true }));
    await expect(emit(schema, { ...user, at })).rejects.toThrow('the output of its schema lacks value.password.');
    expect(await emit(schema, { ...ann, at })).toEqual({ ...ann, at });
  });

  it.each<[string, z.ZodType, unknown]>([
    ['a text', optional.transform(({ name }) => name), user],
    ['a count', z.array(optional).transform(({ length }) => length), [user]],
  ])('refuses the keys of an object that a transform turns into %s', async (_, schema, value) => {
    await expect(emit(schema, value)).rejects.toThrow(/lacks .*password/);
  });

  it('accepts the keys of a record that it trims or changes in case, unless two become one', async () => {
    const headers = z.record(z.string().trim().toLowerCase(), either);
    expect(await emit(headers, { Constructor: ann, 'host ': ann })).toEqual({ Constructor: ann, 'host ': ann });
    await expect(emit(headers, { Accept: user })).rejects.toThrow('lacks value.Accept.');
    await expect(emit(headers, { Accept: ann, accept: ann })).rejects.toThrow('lacks value.Accept.');
    await expect(emit(headers, { Accept: ann, ACCEPT: ann })).rejects.toThrow('lacks value.ACCEPT.');
  });

  it('refuses a dropped key beside a default with a similar name', async () => {
    const schema = z.preprocess((value) => ({ ...Object(value) }), z.object({ userId: z.string().default('guest') }));
    await expect(emit(schema, { userID: 'u7' })).rejects.toThrow('lacks value.userID.');
  });

  it('does not parse each node of a recursive value again to store a default beside it', async () => {
    let runs = 0;
    const leaf = z.number().refine(() => ++runs);
    const tree: z.ZodType = z.lazy(() => z.union([leaf, z.array(tree)]));
    const nested = Array.from({ length: 30 }).reduce((inner) => [inner], 1);
    const schema = z.object({ unit: z.string().default('m'), nested: tree });
    expect(await emit(schema, { nested })).toEqual({ unit: 'm', nested });
    expect(runs).toBe(3);
  });

  it('stores a default inside a recursive value', async () => {
    const node: z.ZodType = z.lazy(() => z.object({ unit: z.string().default('m'), next: node.optional() }));
    expect(await emit(node, { unit: 'kg', next: {} })).toEqual({ unit: 'kg', next: { unit: 'm' } });
  });

  it('accepts the keys that a Map or the items of a Set still have', async () => {
    expect(
      await emit(
        optional.transform((all) => new Map(Object.entries(all))),
        user,
      ),
    ).toEqual(user);
    expect(
      await emit(
        z.array(named).transform((all) => new Set(all)),
        [ann],
      ),
    ).toEqual([ann]);
  });

  class Secret {
    readonly #text: string | undefined;
    constructor(text?: string) {
      this.#text = text;
    }
    get text() {
      return this.#text;
    }
  }
  const spare = z.object({ a: z.number().optional(), b: z.number().optional() });

  it.each<[string, z.ZodType, unknown]>([
    ['a key that it drops', optional.transform(({ name }) => ({ name })), user],
    [
      'a key that a preprocessor renames',
      z.preprocess(({ login }: { login: string }) => ({ name: login }), named),
      { login: 'ann' },
    ],
    ['an optional key that it renames', optional.transform(({ name, password }) => ({ name, key: password })), user],
    [
      'a key without which it throws',
      optional.transform(({ name, password }) => [name, (password as string).length]),
      user,
    ],
    [
      'a key that goes into a private field',
      optional.transform(({ name, password }) => ({ name, key: new Secret(password) })),
      user,
    ],
    ['a number below its threshold', spare.transform(({ a = 0 }) => ({ isUrgent: a > 5 })), { a: 3 }],
    [
      'a time that has not come yet',
      z
        .object({ end: z.iso.datetime().optional() })
        .transform(({ end }) => ({ isOver: Date.parse(end ?? '') < Date.now() })),
      { end: '2999-01-01T00:00:00Z' },
    ],
    [
      'a price that applies later',
      z
        .object({ price: z.number(), sale: z.number().optional(), from: z.string() })
        .transform(({ price, sale, from }) => ({ from, price: hasCome(from) ? sale : price })),
      { price: 100, sale: 80, from: FUTURE },
    ],
    [
      'a time whose result equals another key',
      z
        .object({ isRevoked: z.boolean(), end: z.string().optional() })
        .transform(({ isRevoked, end }) => ({ isOver: isRevoked || hasCome(end) })),
      { isRevoked: false, end: FUTURE },
    ],
    [
      'a code that applies a day after a past time',
      z
        .object({ since: z.string(), code: z.string().optional() })
        .transform(({ since, code }) => (Date.now() - Date.parse(since) > 86_400_000 ? { code } : {})),
      { since: new Date().toISOString(), code: 'X1' },
    ],
    [
      'a time with a fallback for invalid values',
      z.object({ end: z.string().optional().catch(undefined) }).transform(({ end }) => ({ isOver: hasCome(end) })),
      { end: FUTURE },
    ],
    ['one of two keys that replace each other', spare.transform(({ a, b }) => ({ n: a ?? b })), { a: 1, b: 1 }],
    ['a default', z.object({ unit: z.string().default('m') }).transform(({ unit }) => ({ in: unit })), { unit: 'm' }],
  ])('stores the input of a transform only with "parsed: false": %s', async (_, schema, value) => {
    await expect(emit(schema, value)).rejects.toThrow('the output of its schema lacks');
    expect(await emit(schema, value, AS_INPUT)).toEqual(value);
  });

  it('runs once if its output has every key', async () => {
    let runs = 0;
    await emit(
      named.refine(() => ++runs),
      ann,
    );
    expect(runs).toBe(1);
  });

  it.each<[string, (stock: Record<string, number>) => unknown, number]>([
    ['moves', (stock) => new Map(Object.entries(stock)), 1],
    ['adds up', (stock) => Object.values(stock).reduce((sum, count) => sum + count), 1],
  ])('does not run for each key of a large dictionary that it %s', async (_, transform, most) => {
    const stock = Object.fromEntries(Array.from({ length: 200 }, (_, index) => [`sku${index}`, index + 1]));
    let runs = 0;
    const schema = z.record(z.string(), z.number()).refine(() => ++runs);
    expect(await emit(schema.transform(transform), stock, AS_INPUT)).toEqual(stock);
    expect(runs).toBeLessThanOrEqual(most);
  });

  it('does not reveal the keys of a sensitive record', async () => {
    const roles = z.record(z.string(), named).transform((byEmail) => Object.values(byEmail));
    @OutboxEvent('team.changed', { ...AGGREGATE, ...AS_INPUT, sensitive: ['roles'] })
    class Changed extends eventSchema(z.object({ id: z.string(), roles })) {}
    const change = (role: { name: string }) =>
      new RecordingOutbox().emit(createEvent(Changed, { id: '7', roles: { 'ann@example.com': role } }));
    await change({ name: 'owner' });
    await expect(change(user)).rejects.toThrow('does not declare roles.*.');
  });

  it('rejects a key that no option of a union has in parsed values', async () => {
    @OutboxEvent('order.noted', { ...AGGREGATE, parsed: true })
    class Noted extends eventSchema(z.object({ id: z.string(), value: either })) {}
    const note = (value: z.output<typeof either>) => new RecordingOutbox().emit(createEvent(Noted, { id: '7', value }));
    await note(login);
    await expect(note(user)).rejects.toThrow('does not declare value.');
  });

  it('types the emit with its input, and the handler with its output', () => {
    class Sized extends eventSchema(z.object({ size: z.string().transform(Number), unit: z.string().default('m') })) {}
    expectTypeOf<Sized>().toEqualTypeOf<{ size: number; unit: string }>();
    expect(createEvent(Sized, { size: '1' })).toEqual({ size: '1' });
    EmitsEvent(Sized, () => ({ size: '1' }));
    // @ts-expect-error The field is misspelled.
    createEvent(Sized, { sise: '1' });
  });

  it('cannot be combined with class-validator rules', () => {
    const declare = (Base: new () => object) => {
      @OutboxEvent('order.noted', AGGREGATE)
      class Both extends Base {
        @IsString() id!: string;
      }
      return Both;
    };
    expect(() => declare(eventSchema(named))).toThrow('both a schema and class-validator rules');
    expect(() => declare(createZodDto(named))).toThrow('both a schema and class-validator rules');
    expect(() => eventSchema({} as StandardSchema<unknown, object>)).toThrow('needs a Standard Schema');
  });
});

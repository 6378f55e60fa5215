import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Exclude, Expose, Transform, Type } from 'class-transformer';
import { IsInt, IsOptional, IsString, ValidateNested } from 'class-validator';
import {
  AggregateId,
  createEvent,
  type EventClass,
  InboxEnvelope,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { RelationLoader } from 'typeorm/query-builder/RelationLoader.js';
import ts from 'typescript';
import { describe, expect, it, vi } from 'vitest';
import { importExample } from '../../docs/load-example.js';
import { useApplications } from '../listeners/listener-app.js';
import { deliver, listenerOf } from './unit-listener.js';

const AT = new Date(0);

class Money {
  @IsInt() cents = 1250;

  get euros() {
    return this.cents / 100;
  }
}

class Price extends Money {}

class Hidden {
  readonly #cents: number;

  constructor(cents = 0) {
    this.#cents = cents;
  }

  get cents() {
    return this.#cents;
  }
}

class Changes {
  declare name?: string;

  isEmpty() {
    return this.name === undefined;
  }

  toJSON() {
    return { ...this };
  }
}

class Account {
  @Exclude({ toClassOnly: true }) isDeleted = false;
}

class Serializable extends Hidden {
  constructor(cents: number) {
    if (!Number.isInteger(cents)) throw new RangeError('not an amount');
    super(cents);
  }

  toJSON() {
    return { cents: this.cents };
  }
}

function eventWith<Value>(value: Value, decorators: PropertyDecorator[] = [], toJson?: (value: Value) => object) {
  @OutboxEvent('paid', { aggregate: 'order' })
  class Paid {
    @AggregateId() id = '1';
    value!: Value;
  }
  for (const decorate of decorators) decorate(Paid.prototype, 'value');
  function toJSON(this: Paid) {
    return { id: this.id, ...toJson?.(this.value) };
  }
  if (toJson) Object.assign(Paid.prototype, { toJSON });
  return Object.assign(new Paid(), { value });
}

@OutboxEvent('refunded', { aggregate: 'order' })
class Refunded extends Hidden {
  @AggregateId() id = '1';
}

class Line {
  sku = 'a';
  due?: Date;
}

class Priced {
  base = 1;

  add(): number {
    return this.base;
  }
}

class Express extends Priced {
  kind = 'express';

  override add(): number {
    return this.base + 9;
  }
}

class Labeled extends Priced {
  label = 'a';
}

class Opaque {
  readonly #cents: number;

  constructor(cents = 0) {
    this.#cents = cents;
  }

  toCents(): number {
    return this.#cents;
  }
}

class Formatted {
  currency = 'EUR';
  readonly #cents: number;

  constructor(cents = 0) {
    this.#cents = cents;
  }

  get text() {
    return `${this.currency} ${this.#cents}`;
  }
}

class Filter {
  @IsOptional() declare text?: string;

  isEmpty(): boolean {
    return this.text === undefined;
  }
}

class Tagged {
  tag = randomUUID();
}

const byKind = Type(() => Priced, {
  discriminator: { property: 'kind', subTypes: [{ name: 'express', value: Express }] },
  keepDiscriminatorProperty: true,
});
const toNothing = Transform(({ obj }) => obj.user?.id);
const toTwoPlaces = Transform(({ value }) => Math.round(value * 100) / 100);

const lineAt = (due: Date): Line => Object.assign(new Line(), { due });
const toCents = Transform(({ value }) => value * 100);

class Amount {
  constructor(readonly cents: number) {}
}

class Period {
  constructor(readonly from: Date) {
    Object.freeze(this);
  }
}

class Euros {
  amount = 1250;

  toJSON() {
    return { amount: this.amount / 100 };
  }
}

class Stamped {
  meta = { at: AT };
  readonly #cents: number;

  constructor(cents = 0) {
    this.#cents = cents;
  }

  get cents(): number {
    return this.#cents;
  }
}

class Basket {
  owner = 'Ann';
  readonly #lines: string[];

  constructor(lines: string[]) {
    this.#lines = lines;
  }

  get count(): number {
    return this.#lines.length;
  }
}

class Player {
  nick?: string;
  team = { name: 'Reds', secret: 'x' };

  toJSON() {
    return { nick: this.nick ?? null, team: { name: this.team.name } };
  }
}

class Named {
  name = 'Ann';

  toString(): string {
    return this.name;
  }
}

class Member {
  email = 'ann@example.com';
  password = 'secret';

  toJSON() {
    return { email: this.email };
  }
}

/** Like the values of a date library: a transform does not restore every field, and can change the time zone. */
class Instant {
  constructor(
    readonly ms: number,
    readonly zone = 'Z',
  ) {}

  toJSON() {
    return new Date(this.ms).toISOString().replace('Z', this.zone);
  }
}

/** Like a Decimal, whose JSON is its digits. */
class Digits {
  constructor(readonly text: string) {}

  toJSON() {
    return this.text;
  }
}

const toTwoDigits = Transform(({ value }) => new Digits(Number(value).toFixed(2)));
const asCents = Transform(({ value }) => value.cents, { toPlainOnly: true });
const fromCents = Transform(({ value }) => new Amount(value), { toClassOnly: true });

it.each([
  ['a value that expects its "toPlainOnly" form', eventWith(new Amount(5), [asCents, fromCents]), 'value.cents would'],
  [
    'a list of such values',
    eventWith([new Amount(5)], [Transform(({ value }) => value.map((one: number) => new Amount(one)))]),
    'value[0].cents would',
  ],
  [
    'a value that is restored from a wrong key',
    eventWith(new Amount(5), [Transform(({ value }) => new Amount(value.amount))]),
    'another type',
  ],
  [
    'a value with toJSON() that comes back changed',
    eventWith(new Instant(5), [Transform(() => new Instant(0))]),
    '"parsed: false"',
  ],
  [
    'a Date in a frozen value',
    eventWith(new Period(AT), [Transform(({ value }) => new Period(value.from))]),
    'value.from would',
  ],
  ['a random fallback', eventWith(null, [Transform(({ value }) => value ?? randomUUID())]), 'another value for value.'],
  ['a random default of a nested class', eventWith([{}], [Type(() => Tagged)]), 'another value for value.*.tag.'],
  ['an undeclared object whose toJSON() converts a field', eventWith(new Euros()), 'Declare it with @Transform()'],
  ['a plain object for a "toPlainOnly" form', eventWith({ cents: 5 }, [asCents, fromCents]), 'another type'],
  [
    'a list for a transform of one item',
    eventWith([new Amount(5)], [Transform(({ value }) => new Amount(value.cents))]),
    'another type',
  ],
  [
    'a private field beside a field that arrives changed',
    eventWith(new Stamped(5), [Type(() => Stamped)]),
    'value.cents would',
  ],
  [
    'a private list that only the constructor sets',
    eventWith(new Basket(['a']), [Type(() => Basket)]),
    'value.count would',
  ],
  ['an object with toString()', eventWith(new Named()), '@Type(() => Named)'],
  ['an object with a getter', eventWith(new Money()), 'as a plain object. Declare it with @Type(() => Money)'],
  ['an inherited getter in a list', eventWith([new Price()]), 'value[0] would'],
  ['an undeclared object with toJSON()', eventWith(new Serializable(5)), 'Declare it with @Transform()'],
  ['a declared object with a private field', eventWith(new Hidden(5), [Type(() => Hidden)]), 'value would'],
  [
    'an undeclared object with only private fields',
    eventWith(new Opaque(5)),
    'toJSON() and restore it with @Transform()',
  ],
  ['a list of objects with only private fields', eventWith([new Opaque(5)], [Type(() => Opaque)]), '"private"'],
  [
    'a transform without toJSON() for a private field',
    eventWith(new Opaque(5), [Transform(({ value }) => new Opaque(value.cents))]),
    'toJSON()',
  ],
  [
    'a getter that reads a public field first',
    eventWith(new Formatted(5), [Type(() => Formatted)]),
    'value.text would',
  ],
  ['a subclass that overrides a method', eventWith(new Express(), [Type(() => Priced)]), '"discriminator"'],
  ['a transform that removes a value', eventWith('u-7', [toNothing]), '"parsed: false"'],
  ['a transform that removes a Date', eventWith(AT, [toNothing]), '"parsed: false"'],
  ['a transform that returns null', eventWith(5, [Transform(() => null)]), '"parsed: false"'],
  ['a transform that doubles a fraction', eventWith(0.1, [Transform(({ value }) => value * 2)]), '"parsed: false"'],
  [
    'a transform that multiplies digits',
    eventWith(new Digits('12.5'), [Transform(({ value }) => new Digits(String(value * 100)))]),
    '"parsed: false"',
  ],
  [
    'digits that come back as NaN',
    eventWith(new Digits('12.50'), [Transform(() => new Digits('NaN'))]),
    'another value',
  ],
  [
    'digits that lose a leading zero',
    eventWith(new Digits('01067'), [Transform(() => new Digits('1067'))]),
    'another value',
  ],
  ['a text that gains a fee', eventWith('9.70', [Transform(() => '10.00')]), '"parsed: false"'],
  ['a transform that adds a tenth', eventWith(0.2, [Transform(() => 0.3)]), '"parsed: false"'],
  [
    'a private field that toJSON() reads',
    eventWith(new Serializable(5), [Type(() => Serializable)]),
    'could not convert the JSON',
  ],
  ["the event's own private field", new Refunded(5), 'Refunded.cents would'],
  ['a Date that toJSON() converts to a number', eventWith(AT, [], (at) => ({ value: at.getTime() })), 'value would'],
  ['a transform that throws', eventWith(5, [Transform(({ value }) => value.trim())]), 'could not convert the JSON'],
  ['a transform that a pipe may have applied', eventWith(1250, [toCents]), '"parsed: false"'],
  ['a field that is exposed to a group', eventWith(5, [Expose({ groups: ['admin'] })]), 'limits it to groups'],
  ['a required field that toJSON() omits', eventWith('a', [IsString()], () => ({})), 'string. Nothing was stored'],
])('%s is refused only if a listener takes the class', async (_, event, message) => {
  await expect(deliver(event)).rejects.toThrow(message);
  expect(await new RecordingOutbox().emit(event)).toHaveLength(1);
});

it.each<[string, object, unknown]>([
  ['a declared object with a getter', eventWith(new Money(), [Type(() => Money)]), new Money()],
  ['an undeclared Date', eventWith(AT), AT],
  ['a list of dates', eventWith([AT]), [AT]],
  ['an undeclared object with a Date', eventWith(lineAt(AT)), { sku: 'a', due: AT }],
  ['an undeclared Date of a declared object', eventWith(lineAt(AT), [Type(() => Line)]), lineAt(AT)],
  ['a Date that toJSON() converts', eventWith(AT, [], (at) => ({ value: at.toISOString() })), AT],
  ['an object with a method', eventWith(new Priced()), { base: 1 }],
  ['an object whose toJSON() omits a field', eventWith(new Member()), { email: 'ann@example.com' }],
  [
    'a value that a transform restores',
    eventWith(new Amount(5), [Transform(({ value }) => new Amount(value.cents))]),
    new Amount(5),
  ],
  [
    'an instant in another time zone',
    eventWith(new Instant(0, '-01:00'), [Transform(({ value }) => new Instant(Date.parse(value)))]),
    new Instant(3_600_000),
  ],
  ['an object whose toJSON() omits a nested field', eventWith(new Player()), { nick: null, team: { name: 'Reds' } }],
  [
    'a duration in place of null',
    eventWith(null, [Transform(({ value }) => value ?? performance.now())]),
    expect.any(Number),
  ],
  ['the time in place of null', eventWith(null, [Transform(({ value }) => value ?? new Date())]), expect.any(Date)],
  ['a declared Date', eventWith(AT, [Type(() => Date)]), AT],
  ['a timestamp for a declared Date', eventWith(AT.toISOString(), [Type(() => Date)]), AT],
  ['a declared Buffer', eventWith(Buffer.from('a'), [Type(() => Buffer)]), Buffer.from('a')],
  ['a Date inside a plain object', eventWith([{ at: AT }]), [{ at: AT.toISOString() }]],
  ['an undeclared object that has only fields', eventWith(new Line()), { sku: 'a' }],
  ['an extra Date of a nested plain object', eventWith({ seenAt: AT }, [Type(() => Line)]), expect.any(Line)],
  ['a private field with its default', eventWith(new Formatted(), [Type(() => Formatted)]), expect.any(Formatted)],
  [
    'an object whose optional fields are all missing',
    eventWith(new Filter(), [Type(() => Filter)]),
    expect.any(Filter),
  ],
  ['a subclass that a discriminator names', eventWith(new Express(), [byKind]), expect.any(Express)],
  ['a subclass that adds only fields', eventWith(new Labeled(), [Type(() => Priced)]), { base: 1, label: 'a' }],
  ['a constant fallback', eventWith(null, [Transform(({ value }) => value ?? 'none')]), 'none'],
  ['a number that is rounded to two places', eventWith(0.1 + 0.2, [toTwoPlaces]), 0.3],
  ['digits that are rounded', eventWith(new Digits('23.7881'), [toTwoDigits]), new Digits('23.79')],
  ['more digits than a number has', eventWith(new Digits('0.99999999999999999999'), [toTwoDigits]), new Digits('1.00')],
  ['digits with an exponent', eventWith(new Digits('4e-17'), [toTwoDigits]), new Digits('0.00')],
  ['whole digits', eventWith(new Digits('12'), [toTwoDigits]), new Digits('12.00')],
  [
    'digits that are rounded to 18 places',
    eventWith(new Digits('0.00033333333333333333333'), [Transform(({ value }) => new Digits(value.slice(0, 20)))]),
    new Digits('0.000333333333333333'),
  ],
  ['a blank that a transform removes', eventWith('', [Transform(({ value }) => value || undefined)]), undefined],
  ['an excluded field with a transform', eventWith('u-7', [toNothing, Exclude({ toClassOnly: true })]), undefined],
  ['an empty object with toJSON()', eventWith(new Changes(), [Type(() => Changes)]), expect.any(Changes)],
  [
    'a Set that toJSON() writes and a transform restores',
    eventWith(new Set([1]), [Transform(({ value }) => new Set(value))], (value) => ({ value: [...value] })),
    new Set([1]),
  ],
  [
    'an excluded field that differs from its default',
    eventWith(Object.assign(new Account(), { isDeleted: true }), [Type(() => Account)]),
    new Account(),
  ],
  [
    'an excluded object with only private fields',
    eventWith(new Opaque(5), [Exclude({ toClassOnly: true })]),
    undefined,
  ],
  [
    'a private field that is restored',
    eventWith(new Serializable(5), [Transform(({ value }) => new Serializable(value.cents))]),
    expect.objectContaining({ cents: 5 }),
  ],
  ['a change of case', eventWith('İẞ', [Transform(({ value }) => value.toLowerCase())]), 'i\u0307ß'],
  ['a transform that does no harm twice', eventWith(' A ', [Transform(({ value }) => value.trim())]), 'A'],
  ['an excluded field', eventWith(AT, [Exclude({ toClassOnly: true })]), undefined],
  ['a toJSON() that omits a field', eventWith(AT, [], () => ({})), undefined],
  ['a toJSON() that masks a field', eventWith('secret', [], () => ({ value: '***' })), '***'],
])('%s is delivered', async (_, event, value) => {
  expect(Reflect.get(Object(await deliver(event)), 'value')).toEqual(value);
});

it('a transform applies once with "parsed: false"', async () => {
  @OutboxEvent('paid', { aggregate: 'order', parsed: false })
  class Paid {
    @AggregateId() id = '1';
    @toCents amount = 12.5;
    @toNothing user = 'u-7';
  }
  expect(await deliver(new Paid())).toEqual({ id: '1', amount: 1250 });
});

it('a value of another type is refused with "parsed: false" too', async () => {
  @OutboxEvent('paid', { aggregate: 'order', parsed: false })
  class Paid {
    @AggregateId() id = '1';
    @asCents @fromCents total = new Amount(1250);
  }
  await expect(deliver(new Paid())).rejects.toThrow(
    'Paid.total.cents would reach a listener as a value of another type',
  );
});

it('an event whose toJSON() hides its aggregate id is refused only if a listener takes the class', async () => {
  @OutboxEvent('paid', { aggregate: 'order' })
  class Paid {
    @AggregateId() id: string;

    toJSON() {
      return { name: 'paid', data: { id: this.id } };
    }
  }
  const event = Object.assign(new Paid(), { id: '7' });
  await expect(deliver(event)).rejects.toThrow('Paid.id would reach a listener as another value, because toJSON()');
  expect(await new RecordingOutbox().emit(event)).toHaveLength(1);
});

it('an emit does not run a getter of public fields on the emitted object', async () => {
  class Cart {
    prices = [3, 1, 2];

    get cheapest() {
      return this.prices.sort()[0];
    }

    toJSON() {
      return { prices: this.prices };
    }
  }
  const cart = new Cart();
  expect(await deliver(eventWith(cart, [Type(() => Cart)]))).toMatchObject({ value: { prices: [3, 1, 2] } });
  expect(cart.prices).toEqual([3, 1, 2]);
});

it('a circular value that toJSON() omits does not fail the emit of a class with a getter', async () => {
  class Page {
    title = 'Home';
    menu: { parent?: object } = {};

    get slug() {
      return this.title.toLowerCase();
    }

    toJSON() {
      return { title: this.title };
    }
  }
  const page = new Page();
  page.menu.parent = page.menu;
  expect(await deliver(eventWith(page, [Type(() => Page)]))).toMatchObject({ value: { title: 'Home' } });
});

it('a back reference that toJSON() omits and a transform rebuilds does not fail an emit', async () => {
  class Item {
    constructor(
      readonly sku: string,
      readonly cart: Cart,
    ) {}

    toJSON() {
      return { sku: this.sku };
    }
  }
  class Cart {
    readonly items: Item[];

    constructor(items: { sku: string }[]) {
      this.items = items.map(({ sku }) => new Item(sku, this));
    }
  }
  const cart = new Cart([{ sku: 'a' }]);
  const event = eventWith(cart, [Transform(({ value }) => new Cart(value.items))]);
  expect(await deliver(event)).toMatchObject({ value: cart });
});

it('the id of an envelope does not count as the aggregate id, but a converted one does', async () => {
  const eventOf = (toJSON: (id: string) => object) => {
    @OutboxEvent('paid', { aggregate: 'order' })
    class Paid {
      @AggregateId() id = '7';

      toJSON() {
        return toJSON(this.id);
      }
    }
    return new Paid();
  };
  await expect(deliver(eventOf((id) => ({ id: 'event-1', data: { id } })))).rejects.toThrow('because toJSON()');
  expect(await deliver(eventOf((id) => ({ id: `order-${id}`, source: 'web' })))).toMatchObject({ id: 'order-7' });
});

it('an undeclared Date arrives if toJSON() renames its field', async () => {
  const event = eventWith(AT, [Expose({ name: 'placed_at' })], (at) => ({ placed_at: at }));
  expect(await deliver(event)).toMatchObject({ value: AT });
});

it('a getter that depends on the time, throws, or reads a trimmed field does not fail an emit', async () => {
  class Person {
    @Transform(({ value }) => value.trim()) name = ' Ann ';

    get title() {
      return `Dr ${this.name}`;
    }
  }
  class Clock {
    start = 0;

    get now() {
      return process.hrtime.bigint();
    }

    get broken(): never {
      throw new Error('not loaded');
    }
  }
  expect(await deliver(eventWith(new Person(), [Type(() => Person)]))).toMatchObject({ value: { name: 'Ann' } });
  expect(await deliver(eventWith(new Clock(), [Type(() => Clock)]))).toMatchObject({ value: expect.any(Clock) });
});

it('an emit reads no getter of an entity with a lazy relation', async () => {
  const [load, compute] = [vi.fn(async () => []), vi.fn()];
  class Order {
    cents = 5;
    declare lines: Promise<unknown[]>;

    get count() {
      return this.lines.then(({ length }) => length);
    }

    get euros() {
      return compute(this.cents);
    }
  }
  const relation = { propertyName: 'lines' };
  RelationLoader.prototype.enableLazyLoad.call({ load }, relation as never, Order.prototype);
  for (const _attempt of [1, 2]) await deliver(eventWith(new Order(), [Type(() => Order)]));
  expect(load).not.toHaveBeenCalled();
  expect(compute).not.toHaveBeenCalled();
});

it('a Date of a copied entity arrives although the class has no such field', async () => {
  const event = Object.assign(eventWith(1), { createdAt: AT });
  expect(await deliver(event)).toMatchObject({ createdAt: AT });
});

it('a class whose compiler has removed its fields is checked, except for the keys of a copied entity', async () => {
  class Paid {
    declare id: string;
    declare due: Money;
  }
  OutboxEvent('paid', { aggregate: 'order', aggregateId: 'id' })(Paid);
  await expect(deliver(createEvent(Paid, { id: '1', due: new Money() }))).rejects.toThrow('Paid.due would');
  const entity = Object.assign(new Tagged(), { id: '1', due: new Money() });
  expect(await deliver(createEvent(Paid, entity as Paid))).toMatchObject({ due: { cents: 1250 } });
});

it('an emit does not construct an event that has only primitive fields', async () => {
  let constructed = 0;
  @OutboxEvent('counted', { aggregate: 'order' })
  class Counted {
    @AggregateId() id = '1';
    number = ++constructed;
  }
  await deliver(new Counted());
  constructed = 0;
  await deliver(new Counted());
  expect(constructed).toBe(2); // by the test, and for the listener
});

it.each(['ES2021', 'ES2022'] as const)('a private field is compared if the target is %s', async (target) => {
  const source = 'export class Amount { #n; unit = "m"; constructor(n) { this.#n = n; } get n() { return this.#n; } }';
  const { Amount } = await importExample<{ Amount: new (n: number) => object }>(
    ts.transpile(source, { target: ts.ScriptTarget[target] }),
  );
  await expect(deliver(eventWith(new Amount(5), [Type(() => Amount)]))).rejects.toThrow('value.n would');
});

describe('a field with @Expose({ name })', () => {
  const renamed = Expose({ name: 'order_id' });

  it.each([
    ['optional', [renamed, IsOptional()]],
    ['required', [renamed, IsString()]],
  ])('arrives if it is %s', async (_, decorators) => {
    expect(await deliver(eventWith('7', decorators))).toEqual({ id: '1', value: '7' });
  });

  it('arrives in a nested class that exposes only some fields, with its type', async () => {
    @Exclude()
    class Shipment {
      @Expose({ name: 'shipped_at' }) @Type(() => Date) at = new Date();
    }
    const event = eventWith({ at: AT }, [Type(() => Shipment), ValidateNested()]);
    expect(await deliver(event)).toEqual({ id: '1', value: { at: AT } });
  });

  it('is read under that name from the payload of another sender', async () => {
    const received = await deliver(eventWith('7', [renamed]), { id: '1', order_id: '8' });
    expect(received).toEqual({ id: '1', value: '8' });
  });

  it('is refused if another field has that name', async () => {
    const event = Object.assign(eventWith('7', [Expose({ name: 'id' })]), { id: '2' });
    await expect(deliver(event)).rejects.toThrow('Paid.id would reach a listener');
  });
});

describe('an undeclared object with a getter in an application', () => {
  const { start } = useApplications();
  const event = eventWith(new Money());
  const Paid = event.constructor as EventClass;

  async function emit(options: Parameters<typeof start>[0]): Promise<string[]> {
    const outbox = (await start(options)).get(OutboxService);
    return outbox.transaction(() => outbox.emit(event));
  }

  it('is refused if the listener runs in another process', async () => {
    await expect(emit({ outbox: { listeners: { classes: [listenerOf(Paid)] } } })).rejects.toThrow('Paid.value would');
  });

  it('is accepted if the listener takes only the envelope', async () => {
    @Injectable()
    class Audit {
      @OnOutboxEvent('audit', Paid)
      on(@InboxEnvelope() { id }: ReceivedEvent): string {
        return id;
      }
    }
    expect(await emit({ outbox: { listeners: true }, providers: [Audit] })).toHaveLength(1);
  });
});

it('createEvent() keeps the default of a field that is given as undefined, so that it is stored', () => {
  @OutboxEvent('stamped', { aggregate: 'order' })
  class Stamped {
    @AggregateId() id = '1';
    token?: string = 'generated';
  }
  expect(createEvent(Stamped, { id: '2', token: undefined })).toEqual({ id: '2', token: 'generated' });
});

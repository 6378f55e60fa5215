import { Test } from '@nestjs/testing';
import { Transform, Type } from 'class-transformer';
import { IsInt, IsString, ValidateNested } from 'class-validator';
import { AggregateId, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import ts from 'typescript';
import { expect, it, vi } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { importExample } from '../../docs/load-example.js';
import { captureLog } from '../../support/capture-log.js';

const compute = vi.fn();

class Money {
  @IsInt() cents = 1250;

  get euros() {
    return compute(this.cents);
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

class Computed {
  readonly #cents = 5;

  get euros() {
    return compute(this.#cents);
  }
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

/** Each event has a new class, because a class gets one warning. */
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

async function warningsOf(event: object) {
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule] }).compile();
  const outbox = closedAfterTest(module).get(OutboxService);
  const warnings = captureLog('warn');
  expect(await outbox.transaction(() => outbox.emit([event, event]))).toHaveLength(2);
  expect(compute).not.toHaveBeenCalled();
  return warnings;
}

it.each([
  ['an undeclared object with a getter', eventWith(new Money()), 'value.euros'],
  ['an inherited getter in a list', eventWith([new Price()]), 'value.0.euros'],
  ['an undeclared object with a private field', eventWith(new Hidden(5)), 'value.cents'],
  ['a declared object with a private field', eventWith(new Hidden(5), [Type(() => Hidden)]), 'value.cents'],
  ['an object with only private fields', eventWith(new Computed(), [Type(() => Computed)]), 'value.euros'],
  ['a private field that toJSON() reads', eventWith(new Serializable(5), [Type(() => Serializable)]), 'value'],
  ["the event's own private field", new Refunded(5), 'cents'],
  ['a toJSON() that needs a Date', eventWith(new Date(0), [], (at) => ({ value: at.toISOString() })), 'value'],
  ['a toJSON() that keeps an undeclared Date', eventWith(new Date(0), [], (value) => ({ value })), 'value'],
  ['a toJSON() that renames a field', eventWith(5, [], (cents) => ({ cents })), 'toJSON()'],
])('%s is stored, with one warning', async (_, event, property) => {
  expect(await warningsOf(event)).toEqual([expect.stringContaining(`property="${property}"`)]);
});

it.each([
  ['a declared object with a getter', eventWith(new Money(), [Type(() => Money)])],
  [
    'a private field that is restored',
    eventWith(new Serializable(5), [Transform(({ value }) => new Serializable(value.cents))]),
  ],
  ['a toJSON() that omits a field', eventWith('secret', [], () => ({}))],
  [
    'a toJSON() that omits a nested field',
    eventWith([{ id: 1, secret: 2 }], [], (list) => ({ value: list.map(({ id }) => ({ id })) })),
  ],
  [
    'an object in toJSON() that only a handler validates',
    eventWith({ cents: 0.5 }, [Type(() => Money), ValidateNested()], (value) => ({ value })),
  ],
])('%s is stored without a warning', async (_, event) => {
  expect(await warningsOf(event)).toEqual([]);
});

it("a getter that throws on the handler's instance causes a warning, and no error", async () => {
  class Account {
    get balance() {
      throw new TypeError('not loaded');
    }
  }
  class AccountView {
    balance = '1.00';

    toJSON() {
      return { ...this };
    }
  }
  expect(await warningsOf(eventWith(new AccountView(), [Type(() => Account)]))).toHaveLength(1);
});

it("a field that toJSON() omits is not validated if the handler's instance has its keys in another order", async () => {
  class Card {
    brand = 'visa';
    @IsString() token?: string;

    toJSON() {
      return { ...this, token: undefined };
    }
  }
  class Payment {
    @ValidateNested() @Type(() => Card) card!: Card;
    @ValidateNested() @Type(() => Money) amount!: Money;
  }
  const card = Object.assign(Object.create(Card.prototype), { last4: '4242', brand: 'visa', token: 'secret' });
  const payment = Object.assign(new Payment(), { card, amount: { cents: 1 } });
  expect(await warningsOf(eventWith(payment, [ValidateNested(), Type(() => Payment)]))).toHaveLength(1);
});

it('an emit does not construct an event that has toJSON() and only primitive fields', async () => {
  let constructed = 0;
  @OutboxEvent('counted', { aggregate: 'order' })
  class Counted {
    @AggregateId() id = '1';
    number = ++constructed;

    toJSON() {
      return { ...this };
    }
  }
  expect(await warningsOf(new Counted())).toEqual([]);
  const before = constructed;
  await warningsOf(new Counted());
  expect(constructed).toBe(before + 1);
});

it.each(['ES2021', 'ES2022'] as const)('a private field is compared if the target is %s', async (target) => {
  const source = 'export class Amount { #n; unit = "m"; constructor(n) { this.#n = n; } get n() { return this.#n; } }';
  const { Amount } = await importExample<{ Amount: new (n: number) => object }>(
    ts.transpile(source, { target: ts.ScriptTarget[target] }),
  );
  expect(await warningsOf(eventWith(new Amount(5), [Type(() => Amount)]))).toEqual([
    expect.stringContaining('value.n'),
  ]);
});

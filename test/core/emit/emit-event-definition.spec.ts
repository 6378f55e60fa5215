import { AggregateId, ConfigurationError, OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';

const define = (type: string, options: Parameters<typeof OutboxEvent>[1]) => () => {
  @OutboxEvent(type, options)
  class Defined {
    @AggregateId()
    id = 'x';
  }
  return Defined;
};

describe('@OutboxEvent, when the class is defined,', () => {
  it('accepts a type and an aggregate', () => {
    expect(define('order.placed', { aggregate: 'order' })().name).toBe('Defined');
  });

  it.each([
    ['an empty type', define(' ', { aggregate: 'a' }), /@OutboxEvent of Defined: the type is empty/],
    ['an empty aggregate', define('a.b', { aggregate: ' ' }), /@OutboxEvent of Defined: "aggregate" is empty/],
    ['version 0', define('a.b', { aggregate: 'a', version: 0 }), /"version" is 0/],
    ['a version that is not an integer', define('a.b', { aggregate: 'a', version: 1.5 }), /"version" is 1\.5/],
    [
      'a version that is too large for its column',
      define('a.b', { aggregate: 'a', version: 2 ** 31 }),
      /"version" is 2147483648/,
    ],
    [
      'onDead without order',
      define('a.b', { aggregate: 'a', ordered: false, onDead: 'skip' }),
      /"onDead".*"ordered: false"/,
    ],
  ])('throws for %s, and names the class and the option', (_what, definition, message) => {
    expect(definition).toThrow(ConfigurationError);
    expect(definition).toThrow(message);
  });

  it('throws if two properties have @AggregateId()', () => {
    const twice = () => {
      class Defined {
        @AggregateId()
        one = 1;

        @AggregateId()
        two = 2;
      }
      return Defined;
    };
    expect(twice).toThrow(/Defined has two @AggregateId\(\) properties, "one" and "two"/);
  });
});

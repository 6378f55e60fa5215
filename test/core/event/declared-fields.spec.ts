import { runInNewContext } from 'node:vm';
import { PickType } from '@nestjs/swagger';
import { Expose, Type } from 'class-transformer';
import { IsDate, IsInt, IsOptional, IsString, ValidateNested } from 'class-validator';
import {
  AggregateId,
  createEvent,
  EmitsEvent,
  type EventClass,
  eventSchema,
  OutboxEvent,
  Sensitive,
} from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { BaseEntity, BeforeInsert, Entity, PrimaryColumn } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { useApplications } from '../listeners/listener-app.js';
import { automatic } from '../listeners/recording-listener.js';
import { deliver, listenerOf } from './unit-listener.js';

const AT = new Date(0);

describe('an event that extends a mapped type', () => {
  class Article {
    id: string;
    @IsString() title: string;
    @Type(() => Number) views: number;
    at: Date;
    @Sensitive() author: string;
    draft: string;
  }
  // As with a compiler that emits no type metadata.
  for (const key of ['title', 'views']) Reflect.deleteMetadata('design:type', Article.prototype, key);

  @OutboxEvent('published', { aggregate: 'article' })
  class WithOwnField extends PickType(Article, ['title', 'views', 'at', 'author']) {
    @AggregateId() id: string;
  }

  @OutboxEvent('published', { aggregate: 'article', aggregateId: 'title' })
  class WithoutOwnField extends PickType(Article, ['title', 'views', 'at', 'author']) {}

  async function returning(eventClass: EventClass, result: object): Promise<unknown> {
    class Articles {
      @EmitsEvent(eventClass)
      async publish() {
        return result;
      }
    }
    const outbox = new RecordingOutbox();
    await outbox.attach(new Articles()).publish();
    return outbox.events[0]?.payload;
  }

  it('delivers a Date without a decorator', async () => {
    const event = createEvent(WithOwnField, { id: '1', title: 'a', views: 1, at: AT, author: 'Ann' });
    expect(await deliver(event)).toEqual(event);
  });

  it('needs no mapping for fields with an inherited decorator', async () => {
    const fields = { id: '1', title: 'a', views: 1 };
    expect(await returning(WithOwnField, fields)).toEqual(fields);
  });

  it('is not assumed from the name of an ordinary base class', async () => {
    class PartialRefundEvent {
      declare amount: number;
    }
    @OutboxEvent('refunded', { aggregate: 'order' })
    class Refunded extends PartialRefundEvent {
      @AggregateId() declare id: string;
    }
    expect(await returning(Refunded, { id: '1', amount: 4 })).toEqual({ id: '1', amount: 4 });
  });

  it.each([WithOwnField, WithoutOwnField])('needs a mapping for any other field: %o', async (eventClass) => {
    await expect(returning(eventClass, { title: 'a', at: AT, author: 'Ann', draft: 'secret' })).rejects.toThrow(
      /does not declare: at, author, draft\..*A mapped type .* with a mapping/,
    );
  });
});

describe('an entity in an event', () => {
  class Profile {
    constructor(readonly seenAt: Date) {}
  }

  class User extends BaseEntity {
    email = 'ann@example.com';
    profile = new Profile(AT);

    @BeforeInsert()
    normalize(): void {
      this.email = this.email.toLowerCase();
    }
  }

  @OutboxEvent('user.created', { aggregate: 'user' })
  class UserCreated {
    @AggregateId() id = '1';

    constructor(readonly user: User) {}
  }

  it('arrives with its fields and dates, and a call of its method fails', async () => {
    const { user }: UserCreated = Object(await deliver(new UserCreated(new User())));
    expect(user).toEqual({ email: 'ann@example.com', profile: { seenAt: AT } });
    expect(() => user.normalize()).toThrow(TypeError);
  });
});

describe('an entity that is copied whole', () => {
  @Entity()
  class Member {
    @PrimaryColumn('text') id = '1';
    email = 'ann@example.com';
    passwordHash: string | undefined = 'the-hash';
  }

  @OutboxEvent('member.registered', { aggregate: 'member' })
  class Registered {
    @AggregateId() id: string;
    email: string;
  }

  async function mapping(eventClass: EventClass, mapped: object): Promise<unknown> {
    class Members {
      @EmitsEvent(eventClass, () => mapped)
      async register() {
        return true;
      }
    }
    const outbox = new RecordingOutbox();
    await outbox.attach(new Members()).register();
    return outbox.events[0]?.payload;
  }
  const creating = (eventClass: EventClass, fields: object) => mapping(eventClass, createEvent(eventClass, fields));

  describe.each([
    ['createEvent()', creating],
    ['a mapping', mapping],
  ])('by %s', (_, emit) => {
    it('is refused for a field that the event does not declare', async () => {
      await expect(emit(Registered, new Member())).rejects.toThrow(
        'the entity Member has fields that Registered does not declare: passwordHash. Nothing was stored.',
      );
    });

    it('is stored if it has no other field, or if a schema or toJSON() chooses the fields', async () => {
      const fields = { id: '1', email: 'ann@example.com' };
      @OutboxEvent('member.registered', { aggregate: 'member' })
      class Converted extends Registered {
        toJSON() {
          return { id: this.id, email: this.email };
        }
      }
      @OutboxEvent('member.registered', { aggregate: 'member', aggregateId: 'id' })
      class Loose extends eventSchema(z.looseObject({ id: z.string() })) {}
      expect(await emit(Registered, Object.assign(new Member(), { passwordHash: undefined }))).toEqual(fields);
      expect(await emit(Converted, new Member())).toEqual(fields);
      expect(await emit(Loose, new Member())).toEqual({ ...new Member() });
    });

    it("is the only source that is refused: a listener's event may have a sender's new field", async () => {
      class Received {
        id = '1';
        addedLater = true;
      }
      expect(await emit(Registered, new Received())).toEqual({ id: '1', addedLater: true });
      expect(await emit(Registered, { ...new Received() })).toEqual({ id: '1', addedLater: true });
    });
  });

  it('is stored if the other field is removed before the emit', async () => {
    const event = Object.assign(createEvent(Registered, Object(new Member())), { passwordHash: undefined });
    expect(await mapping(Registered, event)).toEqual({ id: '1', email: 'ann@example.com' });
  });
});

describe('an optional field that no listener could get', () => {
  const { start } = useApplications();

  class Money {
    cents = 0;

    get euros(): number {
      return this.cents / 100;
    }
  }

  @OutboxEvent('paid', { aggregate: 'order' })
  class Paid {
    @AggregateId() id = '1';
    @IsOptional() tip?: Money;
  }

  @OutboxEvent('noted', { aggregate: 'order' })
  class Noted {
    @AggregateId() id = '1';
    @Expose({ groups: ['admin'] }) note?: string;
  }

  it.each([
    [Paid, 'Paid.tip would reach a listener without the getter euros of Money. Declare it with @Type(() => Money)'],
    [Noted, 'Noted.note would reach a listener as another value'],
  ])('fails the start, and every emit of a unit test: %o', async (eventClass, message) => {
    await expect(start({ outbox: automatic(), providers: [listenerOf(eventClass)] })).rejects.toThrow(message);
    await expect(deliver(new eventClass())).rejects.toThrow(message);
    expect(await new RecordingOutbox().emit(new eventClass())).toHaveLength(1);
  });

  it('is not assumed for a type without getters, which may hold a plain object', async () => {
    class Address {
      street = '';

      toString(): string {
        return this.street;
      }
    }
    @OutboxEvent('moved', { aggregate: 'user' })
    class Moved {
      @AggregateId() id = '1';
      @IsOptional() address?: Address;
    }
    const event = Object.assign(new Moved(), { address: { street: 'High Street' } });
    expect(await deliver(event)).toEqual(event);
  });

  it('is not assumed for the type of an entity, which may hold the plain object that was saved', async () => {
    @Entity()
    class Wallet extends Money {
      @PrimaryColumn('text') id: string;
    }
    @OutboxEvent('opened', { aggregate: 'wallet' })
    class Opened {
      @AggregateId() id = '1';
      @IsOptional() wallet?: Wallet;
    }
    const event = Object.assign(new Opened(), { wallet: { cents: 5 } });
    expect(await deliver(event)).toEqual(event);
  });
});

describe('nested objects of another realm, as from structuredClone() under Jest', () => {
  class Line {
    @IsInt() count: number;
  }

  @OutboxEvent('ordered', { aggregate: 'order' })
  class Ordered {
    @AggregateId() id = '1';
    @ValidateNested() @Type(() => Line) lines: Line[];
  }
  const ordered = (lines: string) => Object.assign(new Ordered(), { lines: runInNewContext(lines) });

  it('include dates', async () => {
    @OutboxEvent('dated', { aggregate: 'order' })
    class Dated {
      @AggregateId() id = '1';
      @IsDate() at: Date = runInNewContext('new Date(0)');
    }
    expect(await deliver(new Dated())).toEqual({ id: '1', at: AT });
  });

  it('are validated like those of this realm', async () => {
    expect(await deliver(ordered('[{ count: 1 }]'))).toEqual({ id: '1', lines: [{ count: 1 }] });
    await expect(deliver(ordered('[{ count: 0.5 }]'))).rejects.toThrow('lines.0.count must be an integer');
  });
});

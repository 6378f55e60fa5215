import type { Type as Class } from '@nestjs/common';
import { IntersectionType, OmitType, PartialType, PickType } from '@nestjs/swagger';
import { Expose, instanceToPlain, plainToInstance, Transform, Type } from 'class-transformer';
import { IsEmail, IsString, validateSync } from 'class-validator';
import { EventLogService, OutboxEvent, OutboxService, Sensitive } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { maskFields } from '../../../libs/outbox/src/core/event/sensitive.js';
import { receivedPaths } from '../../../libs/outbox/src/core/inbox/failure.js';
import { useApplications } from '../listeners/listener-app.js';
import { automatic, recordingListener } from '../listeners/recording-listener.js';

const { start, logs } = useApplications();
const EMAIL = 'ann@example.com';
const MASK = '[sensitive]';

class User {
  @IsString() id!: string;
  @Sensitive() @IsEmail() email!: string;
  @Sensitive('street') address?: { street: string; city: string };
}

class Admin extends User {}

class Audit {
  by?: string;
}

function eventOf(base: Class, fields: object) {
  @OutboxEvent('user.created', { aggregate: 'user', aggregateId: 'id' })
  class UserCreated extends base {}
  return Object.assign(new UserCreated(), { id: 'u1' }, fields);
}

/** Emits the event to a listener whose error quotes the address, and returns what operators see. */
async function shownOf(event: object) {
  const listener = recordingListener('mail', { maxAttempts: 1 }, Object(event.constructor));
  listener.work = () => Promise.reject(new Error(`${EMAIL} is unknown`));
  const app = await start({ outbox: automatic(), providers: [listener.provider] });
  const outbox = app.get(OutboxService);
  const [id = ''] = await outbox.transaction(() => outbox.emit(event));
  await drain(app);
  const [{ last_error }] = await app.get(DataSource).query('select last_error from outbox_delivery');
  const payload = JSON.parse(String((await app.get(EventLogService).payload(id))?.payload));
  return { payload, errors: `${last_error} ${logs}`, received: listener.calls[0]?.event };
}

describe("@Sensitive() in Nest's mapped types", () => {
  it.each<[string, Class]>([
    ['PickType', PickType(User, ['id', 'email'])],
    ['OmitType', OmitType(User, ['address'])],
    ['PartialType', PartialType(User)],
    ['IntersectionType', IntersectionType(User, Audit)],
    ['a mapped subclass', PickType(Admin, ['id', 'email'])],
    ['a mapped type of a mapped type', PartialType(IntersectionType(Audit, PickType(User, ['id', 'email'])))],
  ])('survives %s', async (_, base) => {
    const { payload, errors, received } = await shownOf(eventOf(base, { email: EMAIL }));
    expect(payload).toEqual({ id: 'u1', email: MASK });
    expect(errors).toContain(`${MASK} is unknown`);
    expect(errors).not.toContain(EMAIL);
    expect(received).toMatchObject({ email: EMAIL });
  });

  it('can be repeated on an IntersectionType() whose other class transforms the same field', async () => {
    class Trimmed {
      @Transform(({ value }) => value.trim()) email!: string;
    }
    class Both extends IntersectionType(User, Trimmed) {
      @Sensitive() declare email: string;
    }
    expect(plainToInstance(Both, { email: ` ${EMAIL}` }).email).toBe(EMAIL);
    expect((await shownOf(eventOf(Both, { email: EMAIL }))).payload).toEqual({ id: 'u1', email: MASK });
  });

  it('survives a mixin that copies the members of a prototype', async () => {
    class Mixed {}
    const { constructor: _, ...members } = Object.getOwnPropertyDescriptors(User.prototype);
    Object.defineProperties(Mixed.prototype, members);
    expect((await shownOf(eventOf(Mixed, { email: EMAIL }))).payload).toEqual({ id: 'u1', email: MASK });
  });

  it('keeps its members, and masks no field that the type has left out', async () => {
    const fields = { email: 'none', address: { street: 'Baker Street', city: 'London' } };
    const { payload } = await shownOf(eventOf(OmitType(User, ['email']), fields));
    expect(payload).toEqual({ id: 'u1', email: 'none', address: { street: MASK, city: 'London' } });
  });

  it('survives in a nested class', async () => {
    class Owner extends PickType(User, ['email']) {}
    class Shop {
      @Type(() => Owner) owner!: Owner;
    }
    expect((await shownOf(eventOf(Shop, { owner: { email: EMAIL } }))).payload.owner).toEqual({ email: MASK });
  });

  it('does not have to be a key of the schema', async () => {
    class WithSchema extends PickType(User, ['address']) {
      static readonly schema = z.object({ id: z.string() });
    }
    expect((await shownOf(eventOf(WithSchema, {}))).payload).toEqual({ id: 'u1' });
  });

  it('changes neither validation nor conversion', () => {
    class Account {
      @IsString() id!: string;
      @Sensitive() password?: string;
      @Sensitive() @Transform(({ value }) => value.trim()) name?: string;
      @Sensitive() @Type(() => Date) born?: Date;
    }
    const born = new Date('1990-01-01');
    const plain = { id: 'u1', password: 'hush', name: ' Ann ', born: born.toISOString() };
    for (const type of [Account, PartialType(Account)]) {
      const account = plainToInstance<object, object>(type, plain);
      expect(instanceToPlain(account)).toEqual({ id: 'u1', password: 'hush', name: 'Ann', born });
      expect(validateSync(account, { whitelist: true })).toEqual([]);
      expect({ ...account }).toEqual({ id: 'u1' });
    }
  });
});

describe('@Sensitive() on a field that @Expose() renames', () => {
  class Address {
    @Sensitive() @Expose({ name: 'house_number' }) number?: string;
    @Expose({ name: 'zip_code' }) zip?: string;
  }

  class Customer {
    @Sensitive() @Expose({ name: 'mail_to' }) email?: string;
    @Sensitive('zip') @Expose({ name: 'homes' }) @Type(() => Address) addresses?: Address[];
  }

  const addresses = [{ house_number: '7', zip_code: 'N1', city: 'London' }];
  const masked = [{ house_number: MASK, zip_code: MASK, city: 'London' }];

  it.each<[string, Class, object, object]>([
    ['at every level', Customer, { mail_to: EMAIL, homes: addresses }, { mail_to: MASK, homes: masked }],
    ['only in a nested class', Customer, { email: EMAIL, addresses }, { email: MASK, addresses: masked }],
    ['in a mapped type', PickType(Customer, ['email']), { mail_to: EMAIL }, { mail_to: MASK }],
  ])('masks a received payload that has the new names %s', (_, base, payload, shown) => {
    const known = { type: 'user.created', version: 1, eventClass: eventOf(base, {}).constructor };
    const paths = receivedPaths(Object({ knownClasses: [known] }), Object({ ...known, payload }));
    expect(maskFields(payload, paths)).toEqual(shown);
  });

  it('masks a stored payload that toJSON() has renamed, even if the value is short', async () => {
    class Serialized extends Customer {
      toJSON() {
        return instanceToPlain(this);
      }
    }
    const event = eventOf(Serialized, { email: EMAIL, addresses: plainToInstance(Address, addresses) });
    expect((await shownOf(event)).payload).toEqual({ id: 'u1', mail_to: MASK, homes: masked });
  });
});

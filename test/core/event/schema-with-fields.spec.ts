import { Exclude, Expose, Transform, Type } from 'class-transformer';
import { AggregateId, EventLogService, eventSchema, OutboxEvent, Sensitive } from 'nestjs-transactional-outbox';
import { createZodDto } from 'nestjs-zod';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { TYPE, useSchemaListener } from './schema-listener.js';

const listen = useSchemaListener();
const name = z.string().trim();
const user = z.object({ name });

describe.each<[string, new () => object]>([
  ['createZodDto()', createZodDto(user)],
  ['eventSchema()', eventSchema(user)],
  ['a strict zod schema', createZodDto(z.strictObject({ name }))],
  ['a strict zod 3 schema', createZodDto(z3.object({ name: z3.string().trim() }).strict())],
  ['a strict valibot schema', eventSchema(v.strictObject({ name: v.pipe(v.string(), v.trim()) }))],
])('an event class that adds fields to %s', (_, Base) => {
  @OutboxEvent(TYPE, { aggregate: 'user' })
  class UserCreated extends Base {
    @AggregateId() userId: string;
    @Type(() => Date) at: Date;
    @Expose() plan = { seats: 1 };
  }
  const fields = { name: ' Ann ', userId: '7', at: new Date(0), plan: { seats: 5 } };

  it('stores and delivers them beside the output of the schema, also if the event was already queued', async () => {
    const { emit, queue, stored, warnings } = await listen(UserCreated);
    expect(await emit(fields)).toEqual({ ...fields, name: 'Ann' });
    expect(await stored()).toMatchObject([{ payload: { userId: '7', plan: { seats: 5 } } }]);
    expect(warnings()).toEqual([]);
    expect(await queue(fields)).toEqual({ ...fields, name: 'Ann' });
  });

  it('still refuses a stray key and an invalid value', async () => {
    const { emit, stored } = await listen(UserCreated);
    await expect(emit({ ...fields, passwordHash: 'x' })).rejects.toThrow('passwordHash');
    await expect(emit({ ...fields, name: 1 })).rejects.toThrow('name:');
    expect(await stored()).toEqual([]);
  });
});

describe('a field of a class with a schema', () => {
  it('is validated and transformed by the schema if both declare it', async () => {
    @OutboxEvent(TYPE, { aggregate: 'user' })
    class UserCreated extends createZodDto(z.object({ name, team: user })) {
      @AggregateId() override name = '';
      override team = { name: '' };
    }
    const { emit, queue } = await listen(UserCreated);
    const fields = { name: 'Ann', team: { name: 'A' } };
    await expect(emit({ ...fields, team: { name: 'A', token: 'x' } })).rejects.toThrow('team.token');
    expect(await emit({ ...fields, name: ' Ann ' })).toEqual(fields);
    expect(await queue({ ...fields, isAdmin: true })).toEqual(fields);
  });

  it('is converted by its decorators if the schema only passes it on', async () => {
    @OutboxEvent(TYPE, { aggregate: 'user' })
    class UserCreated extends eventSchema(user.loose()) {
      @AggregateId() userId: string;
      @Type(() => Date) at: Date;
    }
    const fields = { name: 'Ann', userId: '7', at: new Date(0) };
    expect(await (await listen(UserCreated)).emit(fields)).toEqual(fields);
  });

  it('keeps the masking of a nested class', async () => {
    class Address {
      @Sensitive() street: string;
    }
    @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'name' })
    class UserCreated extends createZodDto(user) {
      @Type(() => Address) address: Address;
    }
    const { app, emit, stored } = await listen(UserCreated);
    expect(await emit({ name: 'Ann', address: { street: 'Elm' } })).toMatchObject({ address: expect.any(Address) });
    const [{ id }] = await stored();
    expect((await app.get(EventLogService).payload(id))?.payload).toContain('[sensitive]');
  });

  it('arrives with a decorator if the constructor that assigns it needs its arguments', async () => {
    @OutboxEvent(TYPE, { aggregate: 'user' })
    class UserCreated extends createZodDto(user) {
      @AggregateId() declare name: string;
      @Expose() declare team: string;

      constructor(created: { name: string; team: { id: string } }) {
        super();
        this.name = created.name;
        this.team = created.team.id;
      }
    }
    const { queue } = await listen(UserCreated);
    expect(await queue({ name: 'Ann', team: 'a' })).toEqual({ name: 'Ann', team: 'a' });
  });

  it('is not assumed for an unknown key just because the constructor needs its arguments', async () => {
    // As compiled without `useDefineForClassFields`: the class has no field declarations.
    class UserCreated {
      static schema = user;

      constructor(created: { name: string }) {
        Object.assign(this, { name: created.name.trim() });
      }
    }
    AggregateId()(UserCreated.prototype, 'name');
    OutboxEvent(TYPE, { aggregate: 'user' })(UserCreated);
    const { queue } = await listen(UserCreated);
    expect(await queue({ name: 'Ann', isAdmin: true })).toEqual({ name: 'Ann' });
  });

  it.each([
    ['strips', user],
    ['rejects', user.strict()],
  ])('needs a decorator to be emitted, but not to arrive, if the schema %s unknown keys', async (_, schema) => {
    @OutboxEvent(TYPE, { aggregate: 'user' })
    class UserCreated extends createZodDto(schema) {
      @AggregateId() userId = '7';
      plan: string;
    }
    const { emit, queue } = await listen(UserCreated);
    const fields = { name: 'Ann', userId: '7', plan: 'pro' };
    await expect(emit(fields)).rejects.toThrow(/not valid: .*plan/);
    expect(await queue(fields)).toEqual(fields);
  });

  it('arrives beside a getter of an instance that an upcast returns', async () => {
    class Converted {
      readonly userId = '7';

      get name() {
        return 'Ann';
      }
    }
    @OutboxEvent(TYPE, { aggregate: 'user', version: 2, upcast: { 1: () => Object.freeze(new Converted()) } })
    class UserCreated extends eventSchema(user) {
      @AggregateId() userId: string;
    }
    expect(await (await listen(UserCreated)).queue({})).toEqual({ name: 'Ann', userId: '7' });
  });

  it('is not stored if it is excluded, or only assigned by a method', async () => {
    @OutboxEvent(TYPE, { aggregate: 'user' })
    class UserCreated extends createZodDto(user) {
      @AggregateId() userId = '7';
      @Exclude() passwordHash?: string;
      declare token?: string;

      redact() {
        this.token = undefined;
      }
    }
    const { emit } = await listen(UserCreated);
    await expect(emit({ name: 'Ann', passwordHash: 'x' })).rejects.toThrow('UserCreated.passwordHash');
    await expect(emit({ name: 'Ann', token: 'x' })).rejects.toThrow('does not declare token');
  });

  it('is not set from the payload if it has no decorator, in a class from eventSchema()', async () => {
    @OutboxEvent(TYPE, { aggregate: 'user' })
    class UserCreated extends eventSchema(user) {
      @AggregateId() userId: string;
      isApproved = false;
    }
    const fields = { name: 'Ann', userId: '7' };
    const { queue } = await listen(UserCreated);
    expect(await queue({ ...fields, isApproved: true })).toEqual({ ...fields, isApproved: false });
  });

  it('does not undo a transform of the schema, or fail an event that the schema accepts', async () => {
    const schema = user.extend({ card: z.string() }).transform(({ name, card }) => ({ name, last: card.slice(-1) }));
    @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'name' })
    class UserCreated extends eventSchema(schema) {
      @Transform(({ value }) => value.toFixed()) override name = '';
      @Sensitive() card?: string;
    }
    const { emit } = await listen(UserCreated);
    expect(await emit({ name: 'Ann', card: '42' })).toEqual({ name: 'Ann', last: '2' });
  });

  it('is not declared by the option "sensitive"', async () => {
    @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'name', sensitive: ['password'] })
    class UserCreated extends eventSchema(user) {}
    await expect(listen(UserCreated)).rejects.toThrow('marks "password" as sensitive');
  });
});

describe('a class whose compiler has removed the declarations of its fields', () => {
  function compiled(aggregateId: string) {
    class UserCreated extends createZodDto(user) {}
    AggregateId()(UserCreated.prototype, aggregateId);
    OutboxEvent(TYPE, { aggregate: 'user' })(UserCreated);
    return UserCreated;
  }

  it('receives every key of a queued event if it is known to add to its schema', async () => {
    const { emit, queue, warnings } = await listen(compiled('userId'));
    const fields = { name: 'Ann', userId: '7' };
    expect(await emit(fields)).toEqual(fields);
    expect(await queue({ ...fields, plan: 'pro' })).toEqual({ ...fields, plan: 'pro' });
    expect(warnings()).toEqual([expect.stringContaining('property="plan"')]);
    await expect(emit({ ...fields, plan: 'pro' })).rejects.toThrow(/does not declare plan.*@Expose\(\)/);
  });

  it('otherwise receives the output of its schema, with one warning for each stripped key', async () => {
    const { queue, warnings } = await listen(compiled('name'));
    expect(await queue({ name: 'Ann', plan: 'pro' })).toEqual({ name: 'Ann' });
    await queue({ name: 'Bob', plan: 'pro' });
    expect(warnings()).toEqual([expect.stringMatching(/@Expose\(\).*property="plan"/)]);
  });
});

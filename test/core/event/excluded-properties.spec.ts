import { Exclude, Expose, instanceToPlain, Type } from 'class-transformer';
import {
  AggregateId,
  createEvent,
  EmitsEvent,
  eventSchema,
  InboxService,
  OutboxEvent,
  OutboxService,
  type StandardSchema,
} from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { webhook } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { InvoicePaid, useEndpoint } from '../../webhooks/webhook-app.js';
import { ItemSold, useApplications } from '../listeners/listener-app.js';

class User {
  name = 'Ann';
  @Exclude() passwordHash: string | null | undefined = 'the-hash';
  @Exclude({ toClassOnly: true }) role = 'admin';
}

class Admin extends User {}

class Session {
  @Exclude({ toPlainOnly: true }) token = 'the-token';
}

@Exclude()
class Account {
  @Expose() id = 1;
  key = 'the-key';
}

const userWith = (fields: object) => Object.assign(new User(), fields);
const withToJson = (convert: (user: User) => object) =>
  new (class Converted extends User {
    toJSON() {
      return convert(this);
    }
  })();
const withGetter = () => Object.defineProperty({}, 'owner', { get: () => new User(), enumerable: true });
const harmless = () => [
  userWith({ passwordHash: undefined }),
  userWith({ passwordHash: null }),
  instanceToPlain(new User()),
  withToJson((user) => instanceToPlain(user)),
  withToJson((user) => ({ ...user, passwordHash: '***' })),
  Object.create({ constructor: () => undefined }),
];
const refusal = (path: string) => ({ code: 'OUTBOX_UNSERIALIZABLE_PAYLOAD', path });

@OutboxEvent('user.changed', { aggregate: 'user' })
class UserChanged {
  @AggregateId() id = '1';
  value?: unknown;
  @Type(() => Session) session?: Session;
}

const changed = (fields: Partial<UserChanged>) => Object.assign(new UserChanged(), fields);

describe('an emit', () => {
  const { start } = useApplications();

  it.each<[string, Partial<UserChanged>, string]>([
    ['an entity', { value: new User() }, 'User.passwordHash'],
    ['a list of a subclass', { value: { admins: [new Admin(), new Admin()] } }, 'Admin.passwordHash'],
    ['a dictionary', { value: { 'ann@example.com': new User() } }, 'User.passwordHash'],
    ['a class that excludes all but some properties', { value: new Account() }, 'Account.key'],
    ['a class with toPlainOnly', { session: new Session() }, 'Session.token'],
    ['an entity whose toJSON() keeps it', { value: withToJson((user) => ({ ...user })) }, 'Converted.passwordHash'],
    ['an entity that a toJSON() returns', { value: { toJSON: () => ({ owner: new User() }) } }, 'User.passwordHash'],
    ['an entity behind a getter', { value: withGetter() }, 'User.passwordHash'],
  ])('refuses an excluded property of %s, and quotes no data', async (_, fields, path) => {
    const error = await new RecordingOutbox().emit(changed(fields)).catch((thrown) => thrown);
    expect(error).toMatchObject(refusal(path));
    expect(error.message).not.toMatch(/the-(hash|token|key)|ann@/);
  });

  it.each([{}, { delayMs: 1000 }])('with the options %o stores no event of a list that has one', async (options) => {
    const app = await start({ outbox: { routes: [{ events: [UserChanged], to: [] }] } });
    const outbox = app.get(OutboxService);
    const events = [changed({}), changed({ value: new User() })];
    await outbox.transaction(() =>
      expect(outbox.emit(events, options)).rejects.toMatchObject(refusal('User.passwordHash')),
    );
    const stored = 'select id from outbox_event union all select id from outbox_event_scheduled';
    expect(await app.get(DataSource).query(stored)).toEqual([]);
  });

  it("refuses an excluded field of the event's own class", async () => {
    @OutboxEvent('user.invited', { aggregate: 'user' })
    class UserInvited {
      @AggregateId() id = '1';
      @Exclude() token = 'the-token';
    }
    await expect(new RecordingOutbox().emit(new UserInvited())).rejects.toMatchObject(refusal('UserInvited.token'));
  });

  it.each(['created', 'mapped'] as const)('refuses an event that is %s from a whole entity', async (method) => {
    @OutboxEvent('user.created', { aggregate: 'user' })
    class UserCreated {
      @AggregateId() name!: string;
    }
    class Users {
      @EmitsEvent(UserCreated, (user: User) => {
        const event = createEvent(UserCreated, user as UserCreated);
        user.passwordHash = undefined; // too late for the event
        return event;
      })
      async created() {
        return new User();
      }

      @EmitsEvent(UserCreated, (user: User): UserCreated => user)
      async mapped() {
        return new User();
      }
    }
    const app = await start({ outbox: { routes: [{ events: [UserCreated], to: [] }] }, providers: [Users] });
    await expect(app.get(Users)[method]()).rejects.toMatchObject(refusal('User.passwordHash'));
  });

  it.each(['with', 'without'])('accepts an excluded field that the event declares %s type metadata', async (form) => {
    @OutboxEvent('session.opened', { aggregate: 'session' })
    class SessionOpened {
      @AggregateId() id = '1';
      @Expose() token!: string;
    }
    if (form === 'without') Reflect.deleteMetadata('design:type', SessionOpened.prototype, 'token');
    expect(await new RecordingOutbox().emit(createEvent(SessionOpened, new Session() as never))).toHaveLength(1);
  });

  function emitSession(schema: StandardSchema<unknown, object>, parsed = false) {
    @OutboxEvent('session.opened', { aggregate: 'session', aggregateId: 'id', parsed })
    class SessionOpened extends eventSchema(schema) {}
    return new RecordingOutbox().emit(createEvent(SessionOpened, Object.assign(new Session(), { id: '1' })));
  }
  const withId = z.object({ id: z.string() });
  const withToken = withId.extend({ token: z.string() });

  it.each<[string, StandardSchema<unknown, object>, boolean?]>([
    ['zod', withToken],
    ['valibot', v.object({ id: v.string(), token: v.string() })],
    ['the input of a transform', withToken.transform(({ id, token }) => ({ id, key: token }))],
    ['the output of a parsed event', z.unknown().pipe(withToken), true],
    ['an option of a union', z.union([withToken, withId])],
  ])('accepts an excluded field that only its schema declares: %s', async (_, schema, parsed) => {
    expect(await emitSession(schema, parsed)).toHaveLength(1);
  });

  it.each<[string, StandardSchema<unknown, object>]>([
    ['a loose object', withId.loose()],
    ['a record', z.record(z.string(), z.string())],
    ['a union with a loose option', z.union([withToken.extend({ device: z.string() }), withId.loose()])],
  ])('refuses an excluded field that %s merely lets through', async (_, schema) => {
    await expect(emitSession(schema)).rejects.toMatchObject(refusal('Session.token'));
  });

  it('accepts a field that the event has not taken from its entity', async () => {
    const events = [new User(), new Account()].map((entity) =>
      Object.assign(createEvent(ItemSold, entity as never), { sku: 'lamp', passwordHash: '***', key: '***' }),
    );
    expect(await new RecordingOutbox().emit(events)).toHaveLength(2);
  });

  it('accepts entities if the JSON has no excluded value', async () => {
    expect(await new RecordingOutbox().emit(changed({ value: harmless(), session: { token: '***' } }))).toHaveLength(1);
  });

  it('and a result that the inbox keeps follow the same rule', async () => {
    const inbox = (await start({})).get(InboxService);
    const message = { consumer: 'users', event: { id: '1', type: 'user.changed', payload: {} }, keepResult: true };
    await expect(inbox.process(message, async () => new User())).rejects.toMatchObject(refusal('User.passwordHash'));
    expect(await inbox.process(message, async () => instanceToPlain(new User()))).toMatchObject({
      outcome: 'processed',
    });
  });
});

describe.each([false, true])('a webhook with batch: %s', (batch) => {
  const start = useEndpoint();
  const sending = (data: unknown) => ({ batch, events: [webhook('a', InvoicePaid, () => ({ tenant: 'acme', data }))] });

  it.each([
    ['an entity', new User(), 'User'],
    ['an entity behind a getter', [withGetter()], 'User'],
    ['an entity whose toJSON() keeps it', withToJson((user) => ({ ...user })), 'Converted'],
  ])('does not send the excluded property of %s', async (_, data, name) => {
    const { pay, logs, requests } = await start(204, sending(data));
    await pay('1');
    expect(requests).toEqual([]);
    expect(logs.join()).toContain(`${name}.passwordHash: @Exclude()`);
  });

  it('sends entities without an excluded value, and calls no further getter', async () => {
    let reads = 0;
    const get = () => ({ reads: ++reads });
    const user = Object.defineProperties(userWith({ passwordHash: null }), {
      stored: { get, enumerable: true },
      lazy: { get },
    });
    const { pay, requests } = await start(204, sending([user, ...harmless()]));
    await pay('1');
    expect([requests.length, reads]).toEqual([1, 1]);
  });
});

import { Exclude, Expose, instanceToPlain, Type } from 'class-transformer';
import { AggregateId, createEvent, EmitsEvent, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { webhook } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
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
  new (class extends User {
    toJSON() {
      return convert(this);
    }
  })();
const warningsIn = (logs: string[]) => logs.filter((line) => line.includes('@Exclude()'));

describe('an emit', () => {
  const { start, logs } = useApplications();

  async function emitTwice(fields: { value?: unknown; session?: Session }) {
    @OutboxEvent('user.changed', { aggregate: 'user' })
    class UserChanged {
      @AggregateId() id!: string;
      value?: unknown;
      @Type(() => Session) session?: Session;
    }
    const app = await start({ outbox: { routes: [{ events: [UserChanged], to: [] }] } });
    const outbox = app.get(OutboxService);
    for (const id of ['1', '2'])
      await outbox.transaction(() => outbox.emit(createEvent(UserChanged, { id, ...fields })));
    const [{ payload }] = await app.get(DataSource).query('select payload from outbox_event');
    return payload;
  }

  it.each([
    ['an entity', { value: new User() }, 'value.passwordHash'],
    ['a list of a subclass', { value: { admins: [new Admin(), new Admin()] } }, 'value.admins.*.passwordHash'],
    ['a dictionary', { value: { 'ann@example.com': new User() } }, 'value.*.passwordHash'],
    ['a class that excludes all but some properties', { value: new Account() }, 'value.key'],
    ['a class with toPlainOnly', { session: new Session() }, 'session.token'],
    ['an entity whose toJSON() keeps it', { value: withToJson((user) => ({ ...user })) }, 'value.passwordHash'],
  ])('stores an excluded property of %s, and warns once', async (_, fields, path) => {
    expect(await emitTwice(fields)).toMatchObject(JSON.parse(JSON.stringify(fields)));
    expect(warningsIn(logs).map((line) => /property="?([^"\n]+)/.exec(line)?.[1])).toEqual([path]);
    expect(logs.join()).not.toMatch(/the-(hash|token|key)|ann@/);
  });

  it.each(['created', 'mapped'] as const)('warns about an event that is %s from a whole entity', async (method) => {
    @OutboxEvent('user.created', { aggregate: 'user' })
    class UserCreated {
      @AggregateId() name!: string;
    }
    class Users {
      @EmitsEvent(UserCreated, (user: User) => {
        const event = createEvent(UserCreated, user);
        user.passwordHash = undefined; // too late for the event
        return event;
      })
      async created() {
        return new User();
      }

      @EmitsEvent(UserCreated, (user: User) => user)
      async mapped() {
        return new User();
      }
    }
    const app = await start({ outbox: { routes: [{ events: [UserCreated], to: [] }] }, providers: [Users] });
    await app.get(Users)[method]();
    expect(warningsIn(logs)).toEqual([expect.stringContaining('property="passwordHash"')]);
  });

  it.each(['with', 'without'])(
    'does not warn about an excluded field that the event declares %s type metadata',
    async (form) => {
      @OutboxEvent('session.opened', { aggregate: 'session' })
      class SessionOpened {
        @AggregateId() id = '1';
        @Expose() token!: string;
      }
      if (form === 'without') Reflect.deleteMetadata('design:type', SessionOpened.prototype, 'token');
      const outbox = (await start({ outbox: { routes: [{ events: [SessionOpened], to: [] }] } })).get(OutboxService);
      await outbox.transaction(() => outbox.emit(createEvent(SessionOpened, new Session() as never)));
      expect(warningsIn(logs)).toEqual([]);
    },
  );

  it('does not warn about a field that the event has not taken from its entity', async () => {
    const app = await start({ outbox: { routes: [{ events: [ItemSold], to: [] }] } });
    const events = [new User(), new Account()].map((entity) =>
      Object.assign(createEvent(ItemSold, entity as never), { sku: 'lamp', passwordHash: '***', key: '***' }),
    );
    const outbox = app.get(OutboxService);
    expect(await outbox.transaction(() => outbox.emit(events))).toHaveLength(2);
    expect(warningsIn(logs)).toEqual([]);
  });

  it('does not warn if the JSON has no excluded value', async () => {
    const value = [
      userWith({ passwordHash: undefined }),
      userWith({ passwordHash: null }),
      instanceToPlain(new User()),
      withToJson((user) => instanceToPlain(user)),
      withToJson((user) => ({ ...user, passwordHash: '***' })),
      Object.create({ constructor: () => undefined }),
    ];
    expect((await emitTwice({ value, session: { token: '***' } })).value).toHaveLength(6);
    expect(warningsIn(logs)).toEqual([]);
  });
});

describe.each([false, true])('a webhook with batch: %s', (batch) => {
  const start = useEndpoint();

  it('sends an excluded property, warns once for each type, and calls no further getter', async () => {
    let reads = 0;
    const get = () => ({ reads: ++reads });
    const data = Object.defineProperties(new User(), { stored: { get, enumerable: true }, lazy: { get } });
    const events = ['a', 'b'].map((type) => webhook(type, InvoicePaid, () => ({ tenant: 'acme', data })));
    const { pay, logs, requests } = await start(204, { batch, events });
    await pay('1');
    await pay('2');
    expect(requests.map(({ body }) => JSON.parse(String(body)).data.passwordHash)).toEqual(Array(4).fill('the-hash'));
    expect(warningsIn(logs)).toEqual([
      expect.stringMatching(/webhook="?a"? property="?data.passwordHash/),
      expect.stringMatching(/webhook="?b"? property="?data.passwordHash/),
    ]);
    expect(reads).toBe(4);
  });
});

import { EventLogService, OutboxEvent, OutboxService, Sensitive } from 'nestjs-transactional-outbox';
import { expect, it, vi } from 'vitest';
import { useApplications } from '../listeners/listener-app.js';
import { TYPE } from './schema-listener.js';

const applications = useApplications();
const EMAIL = 'Ann@example.com';

class User {
  _userEmail: string | null | undefined = EMAIL;
  get userEmail() {
    return this._userEmail;
  }
}

class Contact {
  _phone = '+1 555 0100';
  @Sensitive()
  get phone() {
    return this._phone;
  }
}

class Card {
  @Sensitive() holder = 'Ann Lee';
}

/** A class whose instances have these fields, and a getter `secret`. */
function withGetter(fields: object, read: () => unknown = () => undefined) {
  return class {
    constructor() {
      Object.assign(this, fields);
    }
    get secret() {
      return read();
    }
  };
}

/** A class whose instances have these fields, and are stored as `json`. */
function withJson(fields: object, json: object) {
  return class extends withGetter(fields) {
    toJSON() {
      return json;
    }
  };
}

async function start(base: new () => object, sensitive: string[]) {
  @OutboxEvent(TYPE, { aggregate: 'user', aggregateId: 'id', sensitive })
  class Joined extends base {
    id = '7';
  }
  const app = await applications.start({ outbox: { destinations: {}, routes: [{ events: [Joined], to: [] }] } });
  const outbox = app.get(OutboxService);
  return {
    app,
    emit: (fields = {}) => outbox.transaction(() => outbox.emit(Object.assign(new Joined(), fields))),
    warnings: () => applications.logs.filter((line) => line.includes('sensitive') && line.includes('event="Joined"')),
  };
}

const cards = Object.fromEntries(Array.from({ length: 70 }, (_, index) => [`ann${index}@x.org`, new Card()]));
const renamed = withJson({ email: EMAIL }, { e_mail: EMAIL });

it.each<[string, new () => object, string[], string, string?]>([
  ['a getter', User, ['userEmail'], '_userEmail'],
  ['a getter of a boolean', withGetter({ _secret: false, isNew: false }, () => false), ['secret'], '_secret'],
  ['a getter of a nested value', withGetter({ props: { secret: EMAIL } }, () => EMAIL), ['secret'], 'props.secret'],
  ['a getter of an object', withGetter({ _secret: { a: 1, b: 2 } }, () => ({ a: 1 })), ['secret.a'], '_secret.a'],
  ['a nested getter', withGetter({ user: new User() }), ['user.userEmail'], 'user._userEmail'],
  ['a getter in an array', withGetter({ all: [{}, [new Contact()], new Contact()] }), [], 'all._phone', '*._phone'],
  [
    'a getter in a dictionary',
    withGetter({ book: { ann: new Contact(), [EMAIL]: new Contact() } }),
    [],
    'book',
    '*.*._phone',
  ],
  ['toJSON()', renamed, ['email'], 'e_mail'],
  ['toJSON() of a private field', withJson({}, { user_email: EMAIL }), ['userEmail'], 'user_email'],
  ['a nested toJSON()', withGetter({ all: [new renamed()] }), ['all.email'], 'all.e_mail'],
  [
    'toJSON() around a marked class',
    withJson({ card: new Card() }, { _card: new Card() }),
    [],
    '_card.holder',
    '_card.*',
  ],
  ['toJSON() around a large dictionary', withJson({ _by: cards }, { by: cards }), [], 'by', 'by.*'],
  ['toJSON() with both keys', withJson({ email: EMAIL }, { email: EMAIL, _email: EMAIL }), ['email'], '_email'],
])(
  'one warning names the stored key of %s, and marking that key ends it',
  async (_title, base, sensitive, key, shown = key) => {
    const { app, emit, warnings } = await start(base, sensitive);
    await emit();
    await emit();
    expect(warnings()).toEqual([expect.stringContaining(`property="${shown}"`)]);
    expect(warnings().join()).not.toMatch(/ann|555/i);
    await app.close();

    const corrected = await start(base, [...sensitive, key]);
    const [id] = await corrected.emit();
    expect(warnings()).toHaveLength(1);
    const stored = await corrected.app.get(EventLogService).payload(String(id));
    expect(stored?.payload).toContain('[sensitive]');
    expect(stored?.payload).not.toMatch(/ann|555/i);
  },
);

it.each<[string, new () => object, string[]]>([
  ['an absent optional field', withGetter({ name: 'Ann', home: {} }), ['email', 'home.street', 'work.street']],
  ['an ordinary field whose value another field has too', withGetter({ email: EMAIL, login: EMAIL }), ['email']],
  ['a getter whose value is not stored', withGetter({ name: 'Ann' }, () => EMAIL), ['secret']],
  ['an absent optional field beside a similar key', withGetter({ _email: true }), ['email']],
  ['a similar key of a dictionary', withJson({ by: cards }, { by: { ...cards, 'ann_1@x.org': {} } }), []],
  ['a marked part of a field', withGetter({ _secret: { a: EMAIL, b: 1 } }, () => EMAIL), ['secret', '_secret.a']],
  ['a key that is itself a secret', withJson({ email: EMAIL, token: 'sk_1' }, { sk_1: EMAIL }), ['email', 'token']],
  ['a field that toJSON() omits', withJson({ email: EMAIL }, { name: 'Ann' }), ['email']],
  ['a field that toJSON() keeps', withJson({ email: EMAIL }, { email: EMAIL, login: EMAIL }), ['email']],
  ['an object that is stored as text', withJson({ to: { email: EMAIL } }, { to: EMAIL }), ['to.email']],
])('there is no warning about %s', async (_title, base, sensitive) => {
  const { emit, warnings } = await start(base, sensitive);
  await emit();
  expect(warnings()).toEqual([]);
});

it('the warning about an optional getter comes with its first value', async () => {
  const { emit, warnings } = await start(User, ['userEmail']);
  for (let count = 0; count < 24; count += 1) await emit({ _userEmail: count % 2 ? null : undefined });
  expect(warnings()).toEqual([]);
  await emit();
  expect(warnings()).toHaveLength(1);
});

it('an emit does not call a marked getter, which may load a lazy relation', async () => {
  const read = vi.fn(() => ({ phone: EMAIL }));
  const { emit, warnings } = await start(withGetter({ _secret: { phone: EMAIL } }, read), ['secret.phone']);
  await emit();
  expect(warnings()).toHaveLength(1);
  expect(read).not.toHaveBeenCalled();
});

it('a warning reads neither the bytes of a buffer nor an enumerable getter', async () => {
  const read = vi.fn();
  const bytes = Object.assign(Buffer.alloc(1), { inside: new Proxy({}, { ownKeys: () => [String(read())] }) });
  const file = {
    bytes,
    toJSON: () => 'report.pdf',
    get size() {
      return read();
    },
  };
  const { emit, warnings } = await start(User, ['userEmail']);
  await emit({ file, _userEmail: null });
  const usual = read.mock.calls.length;
  await emit({ file });
  expect([warnings().length, read.mock.calls.length]).toEqual([1, 2 * usual]);
});

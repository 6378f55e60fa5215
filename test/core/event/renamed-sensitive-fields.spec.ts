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
  /** Resolves with the payload as an operator sees it. */
  return async (): Promise<string | undefined> => {
    const [id] = await outbox.transaction(() => outbox.emit(new Joined()));
    return (await app.get(EventLogService).payload(String(id)))?.payload;
  };
}

const cards = Object.fromEntries(Array.from({ length: 70 }, (_, index) => [`ann${index}@x.org`, new Card()]));
const renamed = withJson({ email: EMAIL }, { e_mail: EMAIL });

it.each<[string, new () => object, string[]]>([
  ['a getter', User, ['userEmail']],
  ['a getter of a boolean', withGetter({ _secret: false }, () => false), ['secret']],
  ['a getter of a nested value', withGetter({ props: { secret: EMAIL } }, () => EMAIL), ['secret']],
  ['a getter of an object', withGetter({ _secret: { a: EMAIL, b: 2 } }, () => ({ a: EMAIL })), ['secret.a']],
  ['a nested getter', withGetter({ user: new User() }), ['user.userEmail']],
  ['a getter in an array', withGetter({ all: [{}, [new Contact()], new Contact()] }), []],
  ['a getter in a dictionary', withGetter({ book: { a: new Contact(), b: new Contact() } }), []],
  ['toJSON()', renamed, ['email']],
  ['toJSON() with an unlike name', withJson({ email: EMAIL }, { contacts: [{ to: EMAIL }] }), ['email']],
  ['toJSON() of a private field', withJson({}, { user_email: EMAIL }), ['userEmail']],
  ['a nested toJSON()', withGetter({ all: [new renamed()] }), ['all.email']],
  ['toJSON() around a marked class', withJson({ card: new Card() }, { _card: new Card() }), []],
  ['toJSON() around a large dictionary', withJson({ _by: cards }, { by: cards }), []],
  ['toJSON() with both keys', withJson({ email: EMAIL }, { email: EMAIL, _email: EMAIL }), ['email']],
])('a sensitive value is masked under the key that it gets from %s', async (_title, base, sensitive) => {
  const shown = await (await start(base, sensitive))();
  expect(shown).toContain('[sensitive]');
  expect(shown).not.toMatch(/ann|555/i);
});

it.each<[string, new () => object, string[]]>([
  ['an absent optional field', withGetter({ name: 'Ann', home: {} }), ['email', 'home.street', 'work.street']],
  ['a getter whose value is not stored', withGetter({ name: 'Ann' }, () => EMAIL), ['secret']],
  ['an absent optional field beside a similar key', withGetter({ _email: true }), ['email']],
  ['a field that toJSON() omits', withJson({ email: EMAIL }, { name: 'Ann' }), ['email']],
  ['a short value that another key has too', withJson({ children: 2 }, { version: 2 }), ['children']],
])('nothing else is masked for %s', async (_title, base, sensitive) => {
  expect(await (await start(base, sensitive))()).not.toContain('[sensitive]');
});

it('an emit does not call a marked getter, which may load a lazy relation', async () => {
  const read = vi.fn(() => ({ phone: EMAIL }));
  expect(await (await start(withGetter({ _secret: { phone: EMAIL } }, read), ['secret.phone']))()).not.toContain(EMAIL);
  expect(read).not.toHaveBeenCalled();
});

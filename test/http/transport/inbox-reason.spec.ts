import { Controller, Post } from '@nestjs/common';
import { Transform } from 'class-transformer';
import { IsEmail, IsInt } from 'class-validator';
import {
  AggregateId,
  DeadLetterService,
  Inbox,
  InboxEvent,
  InboxRefusedError,
  NonRetryableError,
  OutboxEvent,
  type OutgoingEvent,
  RetryLaterError,
  Sensitive,
} from 'nestjs-transactional-outbox';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { STALE_PROBLEM } from '../../../libs/outbox/src/core/event/out-of-order.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { handler, usePrograms } from '../../core/inbox/discovery/handler-app.js';
import { PLATFORMS, SECRET } from '../../core/inbox/inbox-app.js';
import { captureLog } from '../../support/capture-log.js';
import { OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import { type RecordedAnswer, startRecordingServer } from '../../support/recording-server.js';
import { route } from '../routes/scripted-route.js';

const startReceiver = usePrograms();

@OutboxEvent('user.joined', { aggregate: 'user' })
class UserJoined {
  @AggregateId() userId = '1';
  age: unknown = 'ten';
}

@OutboxEvent('user.joined', { aggregate: 'user', sensitive: ['email', 'consents'] })
class MarkedUser extends UserJoined {}

@OutboxEvent('user.joined', { aggregate: 'user' })
class ReceivedUser {
  @AggregateId() userId: string;
  @IsInt() age: number;
  @Transform(({ value }) => value?.toUpperCase())
  @IsEmail({}, { message: '"$value" is no address' })
  email = 'ann@example.com';
}

const validating = () => [
  handler('Users', [Post('events'), Inbox('users')], { parameters: [InboxEvent(ReceivedUser)] }),
];

/**
 * Sends one event, and returns the error of its dead letter from after the receiver's origin.
 *
 * @param fields sensitive fields. Without them, the event's class marks none.
 */
async function send(
  origin: string,
  options: Partial<HttpTransportOptions> = {},
  fields?: object,
  Transport = HttpTransport,
) {
  const transport = new Transport({ url: `${origin}/events`, secret: SECRET, requireInbox: true, ...options });
  const app = await startOutboxApp({
    outbox: {
      destinations: { users: { transport, maxAttempts: 1 } },
      routes: [{ events: ['user.joined', OrderNoted], to: ['users'] }],
    },
  });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() =>
    app.outbox.emit(fields ? Object.assign(new MarkedUser(), fields) : new UserJoined()),
  );
  await app.dispatcher.drain();
  const [dead] = await app.module.get(DeadLetterService).list();
  return { app, error: dead?.error?.split(`${origin} `).at(-1) };
}

describe.each(PLATFORMS)('with requireInbox, the dead letter of an event that an inbox on %s rejects', (platform) => {
  it('names the invalid field', async () => {
    const { url } = await startReceiver({ platform, controllers: validating() });
    expect((await send(url)).error).toBe('responded 422. INBOX_REFUSED: age must be an integer number');
  });

  it('has only the code if the event has a sensitive value', async () => {
    const { url } = await startReceiver({ platform, controllers: validating() });
    expect((await send(url, {}, { email: 'bob at home' })).error).toBe('responded 422. INBOX_REFUSED');
  });

  it('has only the code if the sensitive value is in a key', async () => {
    const { url } = await startReceiver({ platform, controllers: validating() });
    expect((await send(url, {}, { consents: { 'bob@example.com': true } })).error).toBe('responded 422. INBOX_REFUSED');
  });

  it('has only the code if toJSON() has stored the sensitive value under another name', async () => {
    const { url } = await startReceiver({ platform, controllers: validating() });
    const fields = { email: 'bob at home', toJSON: () => ({ userId: '1', age: 'ten', mail: 'bob at home' }) };
    expect((await send(url, {}, fields)).error).toBe('responded 422. INBOX_REFUSED');
  });

  it('has only the code if another transport has copied a payload with a sensitive value', async () => {
    class AddingRegion extends HttpTransport {
      override publish(batch: readonly OutgoingEvent[], signal: AbortSignal) {
        const copies = batch.map(({ envelope, ...event }) => ({
          ...event,
          envelope: { ...envelope, payload: { ...Object(envelope.payload), region: 'eu' } },
        }));
        return super.publish(copies, signal);
      }
    }
    const { url } = await startReceiver({ platform, controllers: validating() });
    expect((await send(url, {}, { email: 'bob at home' }, AddingRegion)).error).toBe('responded 422. INBOX_REFUSED');
  });

  it("has the code, and not the handler's message", async () => {
    const controllers = route(() => Promise.reject(new NonRetryableError('the password is hunter2')));
    const { url } = await startReceiver({ platform, controllers });
    expect((await send(url)).error).toBe('responded 422. NON_RETRYABLE');
  });

  it('has the code after a failure that is retried', async () => {
    const { url } = await startReceiver({ platform, controllers: validating() });
    expect((await send(url, { secret: Buffer.alloc(32, 'other').toString('base64') })).error).toBe(
      'responded 401. INBOX_REFUSED',
    );
  });
});

it("the receiver's log masks a sensitive value in the problems that a handler reports", async () => {
  @OutboxEvent('user.joined', { aggregate: 'user' })
  class Guest {
    @AggregateId() userId: string;
    @Sensitive() email: string;
  }
  @Controller()
  class Guests {
    @Post('events')
    @Inbox('guests')
    async take(@InboxEvent(Guest) { email }: Guest): Promise<void> {
      throw new InboxRefusedError('not invited', 422, { problems: [`unknown ${email}`] });
    }
  }
  const { url, warnings } = await startReceiver({ controllers: [Guests] });
  await send(url, {}, { email: 'bob@example.com' });
  expect(warnings).toContainEqual(expect.stringMatching(/^message refused.*problems="unknown \[sensitive]"/));
});

describe('a value that only the receiver marks as sensitive', () => {
  @OutboxEvent('user.joined', { aggregate: 'user' })
  class Member {
    @AggregateId() userId: string;
    @Sensitive() age: string;
  }
  const refusing = (refuse: (member: Member) => Error) => {
    @Controller()
    class Members {
      @Post('events')
      @Inbox('members')
      async take(@InboxEvent(Member) member: Member): Promise<void> {
        throw refuse(member);
      }
    }
    return startReceiver({ controllers: [Members] });
  };

  it("is masked in the sender's dead letter, which keeps the field and the rule", async () => {
    const { url } = await refusing(({ age }) => new InboxRefusedError('no', 422, { problems: [`age ${age} is low`] }));
    expect((await send(url)).error).toBe('responded 422. INBOX_REFUSED: age [sensitive] is low');
  });

  it.each([
    (text: string) => new NonRetryableError(text),
    (text: string) => new RetryLaterError(text, 1000),
    (text: string) => new InboxRefusedError(text, 400),
  ])("is masked in the message of the handler's error (%#)", async (create) => {
    const { url } = await refusing(({ age }) => create(`${age} is low`));
    let response = '';
    const onAttempt: HttpTransportOptions['onAttempt'] = (_, { responseStart }) => {
      response = new TextDecoder().decode(responseStart);
    };
    await send(url, { onAttempt });
    expect(JSON.parse(response).message).toBe('[sensitive] is low');
  });

  it('leaves the fixed text about a stale event', async () => {
    const { url } = await refusing(() => new InboxRefusedError('no', 422, { problems: [STALE_PROBLEM] }));
    expect((await send(url, {}, { age: 'stale' })).error).toContain(STALE_PROBLEM);
  });
});

const REFUSAL = { statusCode: 422, code: 'INBOX_REFUSED', message: 'a secret', problems: ['age is wrong'] };
const json = (changes: object, status = 422): RecordedAnswer => ({
  status,
  body: JSON.stringify({ ...REFUSAL, ...changes }),
});

async function sendTo(answer: RecordedAnswer, options?: Partial<HttpTransportOptions>) {
  const server = await startRecordingServer(() => answer);
  onTestFinished(() => server.close());
  return send(server.url, options);
}

it.each<[string, RecordedAnswer, Partial<HttpTransportOptions>?]>([
  ['a sender without requireInbox', json({}), { requireInbox: false, onAttempt: () => undefined }],
  ['a code of another service', json({ code: 'SECRET_CODE' })],
  ['a body with another status', json({ statusCode: 400 })],
  ['a server error', json({ statusCode: 500 }, 500)],
  ['a page', { status: 422, body: '<h1>INBOX_REFUSED</h1>' }],
  ['null', { status: 422, body: 'null' }],
  ['bytes that are not text', { status: 422, body: Buffer.from([0xff, 0, 0xfe]) }],
  ['a body that is cut off', json({}), { maxResponseBytes: 50 }],
])('the error quotes nothing of the response for %s', async (...[, answer, options]) => {
  expect((await sendTo(answer, options)).error).toBe(`responded ${answer.status}.`);
});

it('a sender without requireInbox learns that an event is stale', async () => {
  const answer = json({ code: 'NON_RETRYABLE', problems: [STALE_PROBLEM] });
  const { error } = await sendTo(answer, { requireInbox: false });
  expect(error).toBe(`responded 422. NON_RETRYABLE: ${STALE_PROBLEM}`);
});

it('an outcome from "classify" is left as it is', async () => {
  const { error } = await sendTo(json({}), { classify: () => ({ kind: 'dead', error: 'not wanted' }) });
  expect(error).toBe('not wanted');
});

it.each([
  [json({ statusCode: 409, code: 'INBOX_CONFLICT', problems: undefined }, 409), 'responded 409. INBOX_CONFLICT'],
  [json({ problems: [{ secret: 1 }] }), 'responded 422. INBOX_REFUSED'],
  [json({ problems: ['x'.repeat(5000)] }), `responded 422. INBOX_REFUSED: ${'x'.repeat(300)}…`],
])('a reason has its code, and at most 300 characters of text (%#)', async (answer, expected) => {
  expect((await sendTo(answer)).error).toBe(expected);
});

it('the problems stay one line of text in the log and the CLI', async () => {
  const errors = captureLog('error');
  const { app } = await sendTo(json({ problems: ['one\r\nERROR two\u0000', '\u001b[2J three'] }));
  const expected = 'INBOX_REFUSED: one ERROR two ; [2J three';
  expect(errors).toEqual([expect.stringContaining(expected)]);
  expect((await outboxHere(['failures', '--url', app.database.url])).out).toContain(expected);
});

it('with requireInbox, an event that waits for a newer handler names its version at the sender', async () => {
  const { url } = await startReceiver({ controllers: validating() });
  const transport = new HttpTransport({ url: `${url}/events`, secret: SECRET, requireInbox: true });
  const app = await startOutboxApp({
    outbox: {
      destinations: { users: { transport } },
      routes: [{ events: ['user.joined', OrderNoted], to: ['users'] }],
    },
  });
  onTestFinished(() => app.close());
  @OutboxEvent('user.joined', { aggregate: 'user', version: 2 })
  class Newer extends UserJoined {
    override age = 10;
  }
  await app.outbox.transaction(() => app.outbox.emit(new Newer()));
  await app.dispatcher.drain();
  expect(await app.database.query('select last_error from outbox_delivery')).toEqual([
    { last_error: expect.stringContaining('version 2 of "user.joined" is newer') },
  ]);
});

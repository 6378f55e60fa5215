import { randomUUID } from 'node:crypto';
import { BadRequestException } from '@nestjs/common';
import { Transform } from 'class-transformer';
import {
  afterCommit,
  DestinationUnavailableError,
  type EventClass,
  EventLogService,
  eventSchema,
  NonRetryableError,
  type OnOutboxEventOptions,
  OutboxEvent,
  OutboxService,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications();
const logged = (phrase: string): string[] => logs.filter((line) => line.startsWith(phrase));

/** Starts a listener whose error quotes the event that it received. */
function startFailing(
  errorClass: new (message: string) => Error,
  options: OnOutboxEventOptions,
  eventClass?: EventClass,
) {
  const listener = recordingListener('mail', options, eventClass);
  listener.work = ({ event }) => Promise.reject(new errorClass(`cannot send ${JSON.stringify(event)}`));
  return start({ outbox: automatic(), providers: [listener.provider] });
}

describe('the log of a failing listener', () => {
  it.each([{}, { batch: {} }])('has the destination, aggregate and next try, once per attempt (%j)', async (form) => {
    const app = await startFailing(Error, { ...form, maxAttempts: 3, backoff: ({ attempt }) => attempt * 3_600_000 });
    await sell(app, 4);
    await drain(app, { retries: 'now' });
    const subject = 'destination="mail" .*aggregateType="item" aggregateId="lamp"';
    expect(logged('listener failed')).toEqual([expect.stringMatching(`${subject} attempt=1`)]);
    expect(logged('retry scheduled')).toEqual([
      expect.stringMatching(`${subject} attempt=1 retryInSeconds=3600 .*cannot send`),
      expect.stringMatching(`${subject} attempt=2 retryInSeconds=7200 .*cannot send`),
    ]);
    expect(logged('dead letter')[0]).toMatch(new RegExp(subject));
  });

  it('has no HTTP status', async () => {
    const app = await startFailing(NonRetryableError, {});
    await sell(app);
    await drain(app);
    expect(logged('message refused')).toEqual([expect.not.stringContaining('status=')]);
  });
});

describe('the errors of a listener', () => {
  /** Fails one event with each error, one after another. */
  async function failWith(errors: readonly (() => unknown)[], options: OnOutboxEventOptions = {}) {
    const listener = recordingListener('mail', { backoff: () => 3_600_000, ...options });
    const app = await start({ outbox: automatic(), providers: [listener.provider] });
    const fail = async (error: () => unknown) => {
      listener.work = () => Promise.reject(error());
      await sell(app);
      await drain(app);
      listener.work = () => undefined;
      await sell(app);
      await drain(app);
    };
    for (const error of errors) await fail(error);
    return { app, fail };
  }
  const often = (count: number, error: (index: number) => unknown) =>
    Array.from({ length: count }, (_, index) => () => error(index));
  const secondBug = () => new TypeError('zip is undefined');
  const letter = (index: number) => String.fromCharCode(97 + index);

  it('are each logged with their stack, and count as one if only an id differs', async () => {
    await failWith([...often(6, () => new Error(`order ${randomUUID()} is locked`)), ...often(4, secondBug)]);
    expect(logged('listener failed')).toEqual([
      expect.stringMatching(/is locked"\nError: order/),
      expect.stringMatching(/suppressed=5\nTypeError: zip is undefined\n +at secondBug/),
    ]);
  });

  it('are told apart by their text, and by where they were thrown', async () => {
    const elsewhere = () => new TypeError('zip is undefined');
    await failWith([secondBug, elsewhere, ...often(2, (index) => new Error(`${'long '.repeat(50)}${letter(index)}`))]);
    expect(logged('listener failed')).toHaveLength(4);
  });

  it.each<[string, (name: string) => string]>([
    ['an address', (name) => `550 <${name}@example.com> is unknown`],
    ['a name', (name) => `${name} has no mailbox`],
    ['a quoted value', (name) => `invalid input syntax for type uuid: "${name}"`],
  ])('leave a line for another error of the same place if %s keeps changing', async (_, textOf) => {
    await failWith(often(12, (index) => new Error(index < 11 ? textOf(letter(index)) : 'the key has expired')));
    expect(logged('listener failed').slice(3)).toEqual([expect.stringContaining('the key has expired')]);
  });

  it('have at most ten lines a minute', async () => {
    const thrownAt = (index: number) => Object.assign(new Error('failed'), { stack: `Error\n    at place${index}` });
    const { fail } = await failWith(often(12, thrownAt));
    expect(logged('listener failed')).toHaveLength(10);
    const now = performance.now.bind(performance);
    const later = vi.spyOn(performance, 'now').mockImplementation(() => now() + 60_000);
    onTestFinished(() => later.mockRestore());
    await fail(secondBug);
    expect(logged('listener failed').slice(10)).toEqual([expect.stringContaining('suppressed=2')]);
  });

  const credentials = { config: { headers: { authorization: 'secret' } }, data: 'secret', token: 'secret' };
  const revoked = Proxy.revocable({}, {});
  revoked.revoke();

  it.each<[string, unknown, string]>([
    [
      'an HttpException',
      new BadRequestException(['zip must be a string', 'city is missing']),
      'BadRequestException: Bad Request Exception (status 400; zip must be a string; city is missing)',
    ],
    [
      'an error with a response',
      Object.assign(new Error('failed'), credentials, { response: { status: 503, ...credentials } }),
      'Error: failed (status 503)',
    ],
    [
      'an error with a body',
      Object.assign(new Error('failed'), { body: { error: { code: 'quota', reason: 'used up', ...credentials } } }),
      'Error: failed (code quota; used up)',
    ],
    ['an error with a body of text', Object.assign(new Error('failed'), { body: 'secret' }), 'Error: failed'],
    [
      'an object',
      { statusCode: 429, error: 'slow down', ...credentials },
      'Error: (no message) (status 429; slow down)',
    ],
    ['a Response', new Response('secret', { status: 502 }), 'Error: (no message) (status 502)'],
    ['an error with a list as its body', Object.assign(new Error('failed'), { body: ['secret'] }), 'Error: failed'],
    [
      'a response with a body',
      Object.assign(new Error('failed'), { response: { body: { message: 'no such user', ...credentials } } }),
      'Error: failed (no such user)',
    ],
    [
      'a cause behind long details',
      new BadRequestException(['x'.repeat(2000)], { cause: new Error('root') }),
      `BadRequestException: Bad Request Exception: caused by Error: root (status 400; ${'x'.repeat(1000)}`.slice(
        0,
        1000,
      ),
    ],
    ['a list', ['first', 'second'], 'Error: (no message) (first; second)'],
    [
      'a cause',
      new Error('failed', { cause: { name: 'Refusal', message: 'refused', status: 403 } }),
      'Error: failed: caused by Refusal: refused (status 403)',
    ],
    ['an error with an unreadable body', Object.assign(new Error('failed'), { body: revoked.proxy }), 'Error: failed'],
    ['a long text', { error: 'x'.repeat(5000) }, `Error: (no message) (${'x'.repeat(979)}`],
  ])('have what explains %s, and no other member, in the log and in the failures', async (_, error, text) => {
    const { app } = await failWith([() => error]);
    expect(logged('listener failed')[0]).toContain(`error=${JSON.stringify(text)}`);
    expect(await app.get(EventLogService).failures()).toMatchObject([{ example: text }]);
  });

  it('have no sensitive value in those details', async () => {
    @OutboxEvent('user.moved', { aggregate: 'user', aggregateId: 'id', sensitive: ['street'] })
    class UserMoved {
      id = 'ada';
      street = 'Baker Street';
    }
    const listener = recordingListener('mail', {}, UserMoved);
    const refuse = () => Promise.reject(new BadRequestException(['Baker Street is unknown']));
    listener.work = () => outsideTransaction(() => afterCommit(refuse)).then(refuse);
    const app = await start({ outbox: automatic(), providers: [listener.provider] });
    await app.get(OutboxService).transaction(() => app.get(OutboxService).emit(new UserMoved()));
    await drain(app);
    const texts = JSON.stringify([logs, await app.get(DataSource).query('select * from outbox_delivery')]);
    expect(texts).toContain('[sensitive] is unknown');
    expect(texts).not.toContain('Baker');
  });
});

describe('a sensitive value that is changed on its way to the listener', () => {
  const options = { aggregate: 'user', aggregateId: 'email', sensitive: ['email'] };
  const schema = z.object({ email: z.email().toLowerCase(), plan: z.string() });

  @OutboxEvent('user.joined', options)
  class Lowercased extends eventSchema(schema) {}

  @OutboxEvent('user.joined', options)
  class Renamed extends eventSchema(schema.transform(({ email, plan }) => ({ to: email, plan }))) {}

  @OutboxEvent('user.joined', options)
  class Copied extends eventSchema(
    schema.extend({ email: z.email() }).transform((user) => ({ ...user, to: user.email.toLowerCase() })),
  ) {}

  @OutboxEvent('user.joined', options)
  class Decorated {
    @Transform(({ value }) => value.toLowerCase())
    email!: string;
  }

  @OutboxEvent('user.joined', options)
  class Uppercased extends eventSchema(
    schema.extend({ email: z.string() }).transform((user) => ({ ...user, to: user.email.toUpperCase() })),
  ) {}

  it.each<[string, ...Required<Parameters<typeof startFailing>>]>([
    ['a schema', Error, {}, Lowercased],
    ['a schema that renames it', Error, {}, Renamed],
    ['a schema that copies it', Error, {}, Copied],
    ['a schema that copies it in upper case', Error, {}, Uppercased],
    ['@Transform', NonRetryableError, { transaction: false, ordered: true }, Decorated],
    ['the schema of a batch', DestinationUnavailableError, { batch: {} }, Lowercased],
  ])('by %s is masked in the log and the stored error', async (_title, errorClass, form, eventClass) => {
    const app = await startFailing(errorClass, form, eventClass);
    const outbox = app.get(OutboxService);
    const events = ['Ann@Example.com', eventClass === Uppercased ? 'Weiß@Example.com' : 'Bob@Example.com'].map(
      (email) => Object.assign(new eventClass(), { email, plan: 'gold' }),
    );
    await outbox.transaction(() => outbox.emit(events));
    await drain(app);
    const stored = await app.get(DataSource).query('select last_error, history from outbox_delivery');
    for (const text of [JSON.stringify(stored), logs.join('\n')]) {
      expect(text).toContain('gold');
      expect(text).not.toMatch(/example\.com/i);
    }
  });
});

import { Transform } from 'class-transformer';
import {
  DestinationUnavailableError,
  type EventClass,
  eventSchema,
  NonRetryableError,
  type OnOutboxEventOptions,
  OutboxEvent,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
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

  it.each<[string, ...Required<Parameters<typeof startFailing>>]>([
    ['a schema', Error, {}, Lowercased],
    ['a schema that renames it', Error, {}, Renamed],
    ['a schema that copies it', Error, {}, Copied],
    ['@Transform', NonRetryableError, { transaction: false }, Decorated],
    ['the schema of a batch', DestinationUnavailableError, { batch: {} }, Lowercased],
  ])('by %s is masked in the log and the stored error', async (_title, errorClass, form, eventClass) => {
    const app = await startFailing(errorClass, form, eventClass);
    const outbox = app.get(OutboxService);
    const events = ['Ann@Example.com', 'Bob@Example.com'].map((email) =>
      Object.assign(new eventClass(), { email, plan: 'gold' }),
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

import { randomUUID } from 'node:crypto';
import { EventNotStoredError } from 'nestjs-transactional-outbox';
import { type EntityManager, QueryFailedError } from 'typeorm';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { noted, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

let app: OutboxApp;
beforeEach(async () => {
  app = await startOutboxApp();
});
afterEach(() => app.close());

function mayRepeat(error: unknown): boolean {
  if (error instanceof EventNotStoredError) return error.retryable;
  return error instanceof QueryFailedError && ['40001', '40P01'].includes(error.driverError.code);
}

it.each([
  ['reads driverError', (error: unknown) => Object(error).driverError?.code === '40001'],
  ['checks the class, as in the guide', mayRepeat],
])('200 competing transactions succeed in a retry helper that %s', async (_, isConflict) => {
  const repeat = (work: (manager: EntityManager) => Promise<unknown>): Promise<unknown> =>
    app.dataSource
      .transaction('SERIALIZABLE', work)
      .catch((error) => (isConflict(error) ? repeat(work) : Promise.reject(error)));
  const bookings = Array.from({ length: 200 }, (_, seat) =>
    repeat((manager) => app.outbox.emit(manager, step('flight', seat))),
  );
  expect((await Promise.allSettled(bookings)).filter(({ status }) => status === 'rejected').length).toBe(0);
  expect(await app.database.query('select from outbox_event')).toHaveLength(200);
});

it.each([
  ['40001', true],
  ['40P01', true],
  ['55P03', false],
  ['23505', false],
])('an emit that fails with %s keeps its class and code, and has a driverError: %s', async (code, hasDriverError) => {
  await app.database.query(`create function refuse() returns trigger language plpgsql as $$ begin raise sqlstate '${code}'; end $$;
    create trigger refuse before insert on outbox_event execute function refuse()`);
  const error = await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID()))).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(EventNotStoredError);
  expect(error).toMatchObject({ code: 'OUTBOX_EVENT_NOT_STORED', cause: { code } });
  expect('driverError' in error).toBe(hasDriverError);
  expect(error.driverError).toBe(hasDriverError ? error.cause : undefined);
  expect(Object.keys(error)).not.toContain('driverError');
});

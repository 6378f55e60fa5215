import { DestinationUnavailableError, OutboxDispatcher, RetryLaterError } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { ledgerStarter, listening, post, query } from '../batch-app.js';
import { sell, useApplications } from '../listener-app.js';
import { recordingListener } from '../recording-listener.js';

const { start } = useApplications();
const raise = (code: string) => `do $$ begin raise exception 'contention' using errcode = '${code}'; end $$`;

describe('a statement of a listener that fails with a transient error', () => {
  it.each([
    'lock_not_available',
    'deadlock_detected',
    'serialization_failure',
    'read_only_sql_transaction',
    'too_many_connections',
  ])('spends an attempt: %s', async (code) => {
    const stock = recordingListener('stock');
    const app = await start({ outbox: listening(), providers: [stock.provider] });
    stock.work = () => query(app, raise(code));
    await sell(app);
    expect(await app.get(OutboxDispatcher).dispatchOnce()).toMatchObject({ retried: 1, deferred: 0 });
    expect(await query(app, 'select attempts, last_error from outbox_delivery')).toEqual([
      { attempts: 1, last_error: expect.stringContaining('contention') },
    ]);
  });

  it('spends an attempt of a batch listener', async () => {
    const { app, ledger } = await ledgerStarter(start)();
    ledger.work = (_, manager) => manager.query(raise('deadlock_detected'));
    await post(app, ['a1']);
    expect(await app.get(OutboxDispatcher).dispatchOnce()).toMatchObject({ retried: 1, deferred: 0 });
  });

  it.each([
    ['RetryLaterError', (cause: unknown) => new RetryLaterError('busy', 60_000, { cause })],
    ['DestinationUnavailableError', (cause: unknown) => new DestinationUnavailableError('busy', { cause })],
  ])('spends no attempt if the listener wraps the database error in %s', async (_, toError) => {
    const stock = recordingListener('stock');
    const app = await start({ outbox: listening(), providers: [stock.provider] });
    stock.work = () => query(app, raise('lock_not_available')).catch((cause) => Promise.reject(toError(cause)));
    await sell(app);
    await app.get(OutboxDispatcher).dispatchOnce();
    expect(await query(app, 'select attempts from outbox_delivery')).toEqual([{ attempts: 0 }]);
  });
});

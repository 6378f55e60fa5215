import { DestinationUnavailableError, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { applied, byAccount, deliveries, entriesOf, ledgerStarter, post } from './batch-app.js';
import { useApplications } from './listener-app.js';

const startLedger = ledgerStarter(useApplications().start);
const ISOLATING = { batch: { isolate: true }, backoff: () => 60_000 };

it.each([1, 4])(
  'a failure holds back only the later events of its aggregate, with %i slots',
  async (listenerConcurrency) => {
    const { app, ledger } = await startLedger(ISOLATING, { inbox: { listenerConcurrency } });
    ledger.work = (names) => names.includes('b2') && Promise.reject(new Error('broken'));
    await post(app, entriesOf('abc', 3));
    await app.get(OutboxDispatcher).drain();
    expect(byAccount(await applied(app))).toEqual(['a1', 'a2', 'a3', 'b1', 'c1', 'c2', 'c3']);
    expect(await deliveries(app)).toMatchObject({ a3: 'done 1', b2: 'pending 1', b3: 'pending 0' });
  },
);

it('only the event that hangs gets the timeout', async () => {
  const { app, ledger } = await startLedger({ ...ISOLATING, timeoutMs: 1000 });
  ledger.work = (names) => names.includes('a1') && new Promise(() => undefined);
  await post(app, entriesOf('abc', 1));
  await expect
    .poll(() =>
      app
        .get(OutboxDispatcher)
        .drain()
        .then(() => deliveries(app)),
    )
    .toEqual({ a1: 'pending 1', b1: 'done 1', c1: 'done 1' });
});

it('a call that is slow as a whole, as under load, is not repeated for each event', async () => {
  const { app, ledger } = await startLedger(ISOLATING);
  ledger.work = (_names, manager) => manager.query('select pg_sleep(2.3)');
  await post(app, entriesOf('ab', 1));
  await app.get(OutboxDispatcher).drain();
  expect(ledger.calls.map(({ length }) => length)).toEqual([2]);
});

it('an outage does not lead to a call for each event', async () => {
  const { app, ledger } = await startLedger(ISOLATING);
  ledger.work = () => Promise.reject(new DestinationUnavailableError('down'));
  await post(app, entriesOf('abc', 1));
  await app.get(OutboxDispatcher).drain();
  expect(ledger.calls.map(({ length }) => length)).toEqual([3]);
});

import { OutboxDispatcher } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { entriesOf, ledgerStarter, post, query } from './batch-app.js';
import { useApplications } from './listener-app.js';

describe('the calls of a batch listener with a backlog', () => {
  const startLedger = ledgerStarter(useApplications().start);
  const names = entriesOf('abcdefgh', 1);
  const leased = 'select from outbox_delivery where lease_until is not null';

  it('run one at a time, so they cannot deadlock, while the next batch is claimed', async () => {
    const { app, ledger } = await startLedger({ batch: { size: 2 } });
    await post(app, names);
    let running = 0;
    let mostRunning = 0;
    const secondCall = gate();
    ledger.work = async (_names, manager) => {
      running += 1;
      mostRunning = Math.max(mostRunning, running);
      await (ledger.calls.length === 2 ? secondCall.opened : manager.query('select pg_sleep(0.02)'));
      running -= 1;
    };
    const drained = app.get(OutboxDispatcher).drain();
    try {
      await eventually(async () => {
        expect(ledger.calls.length).toBeGreaterThan(1);
        expect(await query(app, `${leased} and id > 4`)).toHaveLength(2);
      });
    } finally {
      secondCall.open();
    }
    expect(await drained).toMatchObject({ delivered: names.length });
    expect(mostRunning).toBe(1);
  });

  it('overlap if batchesInFlight is set', async () => {
    const { app, ledger } = await startLedger({ batch: { size: 2 }, batchesInFlight: 2 });
    await post(app, names);
    const bothRun = gate();
    ledger.work = () => (ledger.calls.length < 2 ? bothRun.opened : bothRun.open());
    expect(await app.get(OutboxDispatcher).drain()).toMatchObject({ delivered: names.length, retried: 0, released: 0 });
  });
});

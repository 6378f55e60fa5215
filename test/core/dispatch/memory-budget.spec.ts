import { OutboxDispatcher, OutboxService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { ItemSold, useApplications } from '../listeners/listener-app.js';
import { automatic, recordingListener } from '../listeners/recording-listener.js';

const { start } = useApplications();
const MIB = 1_048_576;

it('the listeners of a process share one memory limit for claimed payloads, and none of them starves', async () => {
  const listeners = Array.from({ length: 4 }, (_, index) => recordingListener(`copy-${index}`, { transaction: false }));
  const releases = listeners.map((listener) => listener.block());
  const outbox = automatic({ batchBytes: 4 * MIB, publishTimeoutMs: 25_000 });
  const app = await start({ outbox, providers: listeners.map(({ provider }) => provider) });
  const events = Array.from({ length: 20 }, () =>
    Object.assign(new ItemSold(), { sku: 'a', text: 'x'.repeat(MIB / 2) }),
  );
  await app.get(OutboxService).transaction(() => app.get(OutboxService).emit(events));
  const drained = app.get(OutboxDispatcher).drain();
  const running = () => listeners.reduce((sum, listener) => sum + listener.running, 0);
  await eventually(() => expect(listeners.every((listener) => listener.running > 0) && running() >= 16).toBe(true));
  const [{ leased }] = await app
    .get(DataSource)
    .query('select count(lease_until)::int as leased from outbox_delivery, (select pg_sleep(0.5)) later');
  // Each listener alone would take 16. Two claims at once can both use the room that is left.
  expect(Math.max(leased, running())).toBeLessThanOrEqual(36);
  for (const release of releases) release();
  expect(await drained).toMatchObject({ delivered: 80 });
});

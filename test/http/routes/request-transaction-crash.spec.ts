import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { structured } from '../../core/inbox/inbox-app.js';
import { startChild } from '../../support/child-process.js';
import { createMigratedDatabase } from '../../support/database.js';

const PROGRAM = new URL('../../processes/dist/transaction-middleware-receiver.js', import.meta.url);
const PATIENT = { timeout: 60_000 };

it.each([
  ['express', 2],
  ['fastify', 10],
])(
  'events that %s has acknowledged behind middleware survive a kill before their commit, with a pool of %i',
  { timeout: 180_000 },
  async (PLATFORM, poolSize) => {
    const database = await createMigratedDatabase();
    onTestFinished(() => database.drop());
    await database.query('create table booking (id text, tenant text)');
    async function startReceiver() {
      const child = startChild(PROGRAM, { env: { DATABASE: database.url, PLATFORM, POOL_SIZE: String(poolSize) } });
      onTestFinished(() => child.kill('SIGKILL'));
      onTestFailed(() => void process.stderr.write(child.lines.slice(-30).join('\n')));
      return { child, url: (await child.waitForLine(/^listens /, PATIENT.timeout)).slice('listens '.length) };
    }
    const { child, url } = await startReceiver();
    async function deliver(ids: readonly string[], more = {}): Promise<void> {
      const headers = { 'content-type': 'application/cloudevents+json', ...more };
      const send = async (id: string) => {
        const body = structured({ id, type: 'order.placed', data: {} });
        return (await fetch(`${url}/events`, { method: 'POST', headers, body })).ok;
      };
      await Promise.all(ids.map((id) => expect.poll(() => send(id), PATIENT).toBe(true)));
    }
    const idsOf = (name: string, length: number) => Array.from({ length }, (_, index) => `${name}-${index}`);
    const counts = async () =>
      database.query(`select count(*)::int as rows, count(distinct id)::int as events,
        (select count(*)::int from processed_events_failed) as parked from booking where tenant = 'north'`);

    await deliver([...idsOf('committed', 20), ...idsOf('committed', 20)]);
    await expect.poll(counts, PATIENT).toEqual([{ rows: 20, events: 20, parked: 0 }]);
    await deliver(idsOf('cut', poolSize), { hang: 'yes' });
    await child.kill('SIGKILL');
    expect(await counts()).toEqual([{ rows: 20, events: 20, parked: poolSize }]);
    await startReceiver();
    expect(await counts()).toEqual([{ rows: 20 + poolSize, events: 20 + poolSize, parked: 0 }]);
  },
);

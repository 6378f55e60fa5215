import { expect, it, onTestFinished } from 'vitest';
import { createPool } from '../../../support/database.js';
import { createDatabaseWithHistory, readHistory } from './history.js';
import { startModelProcess } from './model-process.js';

/** A consumer whose event `a:1` is parked. */
async function startWithHolder() {
  const [database, broken] = [await createDatabaseWithHistory(), new Set(['a:1'])];
  const consumer = await startModelProcess(database, broken);
  const receive = (id: string, isRedelivered = false): Promise<boolean> =>
    consumer.receive({ id, aggregateId: 'a', isRedelivered });
  expect(await receive('a:1')).toBe(true);
  return { ...consumer, database, broken, receive };
}

it('an erasure leaves no follower behind that was being parked when it began', async () => {
  const { database, receive, erase, parked } = await startWithHolder();
  await database.query(`
    create function pause() returns trigger language plpgsql as $$ begin perform pg_advisory_xact_lock(1); return new; end $$;
    create trigger pause before insert on processed_events_failed for each row execute function pause()`);
  const pool = createPool({ connectionString: database.url, max: 1, idleTimeoutMillis: 0 });
  onTestFinished(() => pool.end());
  const blocked = (): Promise<unknown[]> =>
    database.query("select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'");

  await pool.query('select pg_advisory_lock(1)');
  const following = receive('a:2');
  await expect.poll(blocked).toHaveLength(1);
  const erasing = erase('a');
  await expect.poll(blocked).toHaveLength(2);
  await pool.query('select pg_advisory_unlock(1)');
  await Promise.all([following, erasing]);
  expect((await parked.list()).map(({ messageId }) => messageId)).toEqual([]);
});

it('a released message stays parked if its broker delivers it again after later events', async () => {
  const { database, broken, receive, parked } = await startWithHolder();
  await receive('a:2');
  await parked.release({});
  broken.clear();
  expect(await receive('a:1', true)).toBe(true);
  const applied = (await readHistory(database)).filter(({ change }) => change === 'applied');
  expect(applied.map(({ eventId }) => eventId)).toEqual(['a:2']);
  expect(await parked.list()).toMatchObject([{ messageId: 'a:1' }]);
});

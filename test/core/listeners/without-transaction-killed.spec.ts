import { expect, it, onTestFinished } from 'vitest';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { createMigratedDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';

const PROGRAM = new URL('../../processes/bundled/crash-mail-listener.js', import.meta.url);
const sentBy = ({ lines }: ChildProgram): string[] => lines.filter((line) => line.startsWith('sent '));

it('after SIGKILL in a listener without a transaction, every event arrives at least once, with the same idempotency key', async () => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const doomed = startChild(PROGRAM, { env: { DATABASE: database.url, ORDERS: 'a,b,c', HANG_AFTER: 'b' } });
  const interrupted = await doomed.waitForLine(/^sent b /);
  await doomed.kill('SIGKILL');

  const successor = startChild(PROGRAM, { env: { DATABASE: database.url } });
  expect(await successor.waitForLine(/^sent b /)).toBe(interrupted);
  await eventually(async () =>
    expect(await database.query('select state from outbox_event_status')).toEqual(Array(3).fill({ state: 'done' })),
  );
  await successor.kill('SIGKILL');
  const distinct = new Set([...sentBy(doomed), ...sentBy(successor)]);
  expect([...distinct].map((line) => line.split(' ')[1]).sort()).toEqual(['a', 'b', 'c']);
});

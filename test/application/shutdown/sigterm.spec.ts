import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { endAllChildren, startChild } from '../../support/child-process.js';
import { noted, OrderNoted, startOutboxApp } from '../../support/outbox-app.js';

const PROGRAM = new URL('../../processes/bundled/dispatcher-with-mail.js', import.meta.url);
const BACKLOG = 1000;

afterEach(endAllChildren);

it('SIGTERM during a backlog finishes listeners and hooks before a module closes, and costs no attempt', async () => {
  const app = await startOutboxApp({
    outbox: {
      destinations: { mail: { transport: new MemoryTransport() } },
      routes: [{ events: [OrderNoted], to: ['mail'] }],
    },
  });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() => app.outbox.emit(Array.from({ length: BACKLOG }, () => noted(randomUUID()))));
  const child = startChild(PROGRAM, { env: { DATABASE: app.database.url } });
  await child.waitForLine(/^ready$/);
  await child.waitForLine(/^sent$/);

  await child.kill('SIGTERM');

  const count = (text: string): number => child.lines.filter((line) => line === text).length;
  expect(count('rejected')).toBe(0);
  expect(count('reported')).toBe(count('sent'));
  expect(child.lines.at(-1)).toBe('closing');
  expect(
    await app.database.query(`select distinct state, attempts from outbox_event_status where state <> 'done'`),
  ).toEqual([{ state: 'pending', attempts: 0 }]);
});

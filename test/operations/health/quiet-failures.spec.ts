import { randomUUID } from 'node:crypto';
import { OutboxHealthService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { noted, startOutboxApp } from '../../support/outbox-app.js';
import { CustomerChanged, changed } from '../erasure/people.js';

it('health names the oldest event that keeps failing without spending attempts', async () => {
  const email = 'anna@example.com';
  const memory = new MemoryTransport({
    respond: ({ envelope: { aggregateId } }) => {
      if (aggregateId === 'deferred') return { kind: 'defer', reason: 'not yet', delayMs: 3_600_000 };
      if (aggregateId === 'failed') return { kind: 'retry', error: 'HTTP 500' };
      if (aggregateId === 'good') return { kind: 'delivered' };
      return { kind: 'unreachable', mayBeEvent: true, error: `HTTP 503 for ${email}` };
    },
  });
  const app = await startOutboxApp({ memory, events: [CustomerChanged] });
  onTestFinished(() => app.close());
  const events = ['deferred', 'failed', 'refused', 'refused later', 'good'].map((id) => changed(id, { email }));
  const [, , eventId] = await app.outbox.transaction(() => app.outbox.emit(events));
  await app.dispatcher.drain();
  const health = app.module.get(OutboxHealthService);
  expect((await health.check()).destinations[0]).not.toHaveProperty('refusedEvent');

  await app.database.query(
    "update outbox_delivery set created_at = created_at - interval '1 hour', failed_at = failed_at - interval '1 hour'",
  );
  const error = 'HTTP 503 for [sensitive]';
  expect((await health.check()).destinations).toMatchObject([{ status: 'degraded', refusedEvent: { eventId, error } }]);
  const sentence = new RegExp(`event ${eventId} has been failing for 6\\d min.*503 for \\[sensitive]`);
  expect((await outboxHere(['status', '--url', app.database.url])).out).toMatch(sentence);
});

it('`status` reports an old backlog behind a pause, and fails for it only with --strict', async () => {
  const app = await startOutboxApp();
  onTestFinished(() => app.close());
  const cli = (line: string) => outboxHere([...line.split(' '), '--url', app.database.url]);
  await app.dispatcher.drain();
  await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
  await cli('pause memory --reason maintenance --yes');
  expect((await cli('status --strict')).code).toBe(0);
  await app.database.query("update outbox_delivery set created_at = now() - interval '1 day'");
  expect((await cli('status --strict')).code).toBe(1);
  expect(await cli('status')).toMatchObject({ code: 0, out: expect.stringContaining('outbox resume memory --reason') });
});

import { OutboxHealthService } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { startOutboxApp, step } from '../../support/outbox-app.js';

it('health is down while a scheduled event is overdue and no dispatcher takes it', async () => {
  const app = await startOutboxApp();
  onTestFinished(() => app.close());
  const health = () => app.module.get(OutboxHealthService).check();
  await app.outbox.transaction(() => app.outbox.emit(step('a', 1), { delayMs: 3_600_000 }));
  expect(await health()).toMatchObject({ status: 'up' });

  await app.database.query("update outbox_event_scheduled set due_at = now() - interval '2 minutes'");
  expect(await health()).toMatchObject({
    status: 'down',
    destinations: [{ destination: 'memory', conditions: ['stopped'] }],
  });
  expect(await outboxHere(['status', '--url', app.database.url])).toMatchObject({
    code: 1,
    out: expect.stringMatching(/memory +stopped/),
  });

  await app.dispatcher.drain();
  expect(await health()).toMatchObject({ status: 'up' });
});

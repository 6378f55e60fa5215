import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import { CustomerChanged, changed } from './people.js';

it('the preview and the result of erase count the waiting deliveries of each destination', async () => {
  const failing = (kind: 'retry' | 'dead', note: string) => ({
    transport: new MemoryTransport({
      respond: ({ envelope }) =>
        Object(envelope.payload).note === note ? { kind, error: 'down' } : { kind: 'delivered' },
    }),
    backoff: () => 3_600_000,
  });
  const destinations = {
    sms: failing('retry', 'first'),
    crm: failing('dead', 'second'),
    index: failing('dead', 'none'),
  };
  const routes = [{ events: [CustomerChanged, OrderNoted], to: Object.keys(destinations) }];
  const app = await startOutboxApp({ outbox: { destinations, routes, completion: 'keep' } });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() => app.outbox.emit(changed('settled')));
  await app.dispatcher.drain();
  await app.outbox.transaction(() => app.outbox.emit(['first', 'second'].map((note) => changed('a', { note }))));
  await app.dispatcher.drain();
  await app.outbox.transaction(() => app.outbox.emit(changed('a'), { delayMs: 3_600_000 }));
  const erase = async (id: string, ...flags: string[]) => {
    const selection = ['--aggregate-type', 'customer', '--aggregate-id', id, '--reason', 'request'];
    return (await outboxHere(['erase', '--url', app.database.url, ...selection, ...flags])).out;
  };

  expect(await erase('settled', '--dry-run')).not.toContain('waiting');
  expect(JSON.parse(await erase('a', '--dry-run', '--json')).waiting).toEqual([
    { destination: 'crm', count: 2 },
    { destination: 'index', count: 1 },
    { destination: 'sms', count: 3 },
  ]);
  for (const flag of ['--dry-run', '--yes']) {
    expect(await erase('a', flag)).toContain('This drops waiting deliveries: 2 for crm, 1 for index, 3 for sms.');
  }
});

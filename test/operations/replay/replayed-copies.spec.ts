import {
  BackfillService,
  DeadLetterService,
  DestinationService,
  EventLogService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { OrderNoted, OrderStep, startOutboxApp, step } from '../../support/outbox-app.js';

const STEPS = { type: 'order.step' };

async function start({
  completion = 'delete',
  to = ['shipping'],
}: {
  completion?: 'delete' | 'keep' | 'archive';
  to?: string[];
} = {}) {
  const receiver = { isBroken: false };
  const transport = new MemoryTransport({
    respond: () => (receiver.isBroken ? { kind: 'dead', error: 'refused' } : { kind: 'delivered' }),
  });
  const destinations = Object.fromEntries(to.map((name) => [name, { transport }]));
  const app = await startOutboxApp({
    outbox: { destinations, routes: [{ events: [OrderNoted, OrderStep], to }], completion },
  });
  onTestFinished(() => app.close());
  const [replays, deadLetters, events] = [
    app.module.get(ReplayService),
    app.module.get(DeadLetterService),
    app.module.get(EventLogService),
  ];
  return {
    ...app,
    receiver,
    replays,
    deadLetters,
    events,
    async deliver(...emitted: object[]): Promise<string[]> {
      const ids = await app.outbox.transaction(() => app.outbox.emit(emitted));
      await app.dispatcher.drain();
      return ids;
    },
    state: async () => (await events.search()).events[0]?.deliveries[0]?.state,
    cli: (...args: string[]) => outboxHere([...args, '--url', app.database.url]),
  };
}

it('a rename does not give the new name an event that waits only because it was replayed', async () => {
  const app = await start({ to: ['shipping', 'parcels'] });
  await app.deliver(step('A', 1));
  await app.module.get(DestinationService).pause('shipping', byHand);
  const [waiting] = await app.deliver(step('B', 1));
  await app.database.query("update outbox_event set destinations = '{shipping}'");
  expect(await app.replays.replay({ destination: 'shipping' }, byHand)).toBe(1);
  const filter = { destination: 'parcels', types: ['order.step'], replaces: 'shipping' };
  await app.module.get(BackfillService).backfill(filter, byHand);
  const queued = await app.database.query("select event_id from outbox_delivery where destination = 'parcels'");
  expect(queued).toEqual([{ event_id: waiting }]);
});

describe('discarding the replay of an event', () => {
  it('leaves it delivered if the destination is retired', async () => {
    const app = await start();
    await app.deliver(step('A', 1));
    await app.replays.replay(STEPS, byHand);
    expect(await app.module.get(DestinationService).retire('shipping', byHand)).toMatchObject({ pending: 1 });
    expect(await app.state()).toBe('delivered');
  });

  it.each(['delete', 'keep', 'archive'] as const)(
    'leaves it delivered, also after a redrive, with the completion %s',
    async (completion) => {
      const app = await start({ completion });
      await app.deliver(step('A', 1));
      app.receiver.isBroken = true;
      await app.replays.replay(STEPS, byHand);
      await app.dispatcher.drain();
      await app.deadLetters.redrive(STEPS, byHand);
      await app.dispatcher.drain();
      expect((await app.events.search()).events[0]?.deliveries[0]?.finishedAt).toBeUndefined();
      expect(await app.deadLetters.discard(STEPS, byHand)).toBe(1);
      expect(await app.state()).toBe('delivered');

      expect(await app.replays.replay(STEPS, byHand)).toBe(1);
      expect(await app.events.discardPending(STEPS, byHand)).toMatchObject({ discarded: 1 });
      expect(await app.state()).toBe('delivered');
    },
  );

  it('leaves it discarded if it was never delivered', async () => {
    const app = await start();
    app.receiver.isBroken = true;
    const eventIds = await app.deliver(step('A', 1));
    await app.deadLetters.discard(STEPS, byHand);
    expect(await app.replays.replay({ eventIds }, byHand)).toBe(1);
    await app.dispatcher.drain();
    await app.deadLetters.discard(STEPS, byHand);
    expect(await app.state()).toBe('discarded');
  });
});

it('replay() refuses events of several destinations, and sends to the one that is named', async () => {
  const app = await start({ to: ['mail', 'search'] });
  const eventIds = await app.deliver(step('A', 1));
  for (const filter of [STEPS, { eventIds }])
    await expect(app.replays.replay(filter, byHand)).rejects.toThrow('Set "destination" to one of: mail, search.');
  expect(await app.database.query('select from outbox_delivery')).toEqual([]);
  expect(await app.replays.replay({ ...STEPS, destination: 'search' }, byHand)).toBe(1);
});

it('the command says that a receiver without an inbox ends with older data, unless the later events follow', async () => {
  const app = await start();
  const [first = '', second = '', third = ''] = await app.deliver(step('A', 1), step('A', 2), step('A', 3));
  const alone = await app.cli('replay', first, '--dry-run');
  expect(alone.err).toContain('the replayed events of order A arrive after newer ones');
  expect(alone.out).toContain('applies each event again');
  expect((await app.cli('replay', second, third, '--dry-run')).err).toBe('');
  expect((await app.cli('replay', first, '--yes', '--reason', 'test')).err).toContain('ends with older data');
});

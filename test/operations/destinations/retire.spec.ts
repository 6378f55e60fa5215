import { randomUUID } from 'node:crypto';
import {
  DestinationService,
  EventLogService,
  OperationLogService,
  OutboxHealthService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { exportPassword, shellWords, suggestedCommands } from '../../cli/shell.js';
import { byHand } from '../../support/by-hand.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import {
  noted,
  OrderNoted,
  OrderStep,
  SkippableStep,
  skippable,
  startOutboxApp,
  step,
} from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';

const TOMORROW = { delayMs: 86_400_000 };
const RETIRE = ['retire', 'old', '--reason', 'removed', '--yes'];
const COMMAND = "outbox retire old --reason 'no longer used'";

/** `old` has a dead letter with a follower, and two reminders. `memory` awaits one of those too. */
async function startWithLeftovers(old = new MemoryTransport({ respond: () => ({ kind: 'dead', error: 'refused' }) })) {
  const memory = new MemoryTransport();
  const app = await startOutboxApp({
    memory,
    outbox: {
      destinations: { memory: { transport: memory }, old: { transport: old } },
      routes: [
        { events: [OrderNoted, OrderStep], to: ['memory', 'old'] },
        { events: [SkippableStep], to: ['old'] },
      ],
    },
  });
  onTestFinished(() => app.close());
  const emit = (events: object[], options = {}) => app.outbox.transaction(() => app.outbox.emit(events, options));
  await emit([step('a', 1), step('a', 2)]);
  await app.dispatcher.drain();
  const [shared] = await emit([noted(randomUUID())], TOMORROW);
  const [own = ''] = await emit([skippable('b', 1)], { ...TOMORROW, dedupeKey: 'reminder' });
  return {
    ...app,
    emit,
    shared,
    own,
    destinations: app.module.get(DestinationService),
    cli: (...args: string[]) => outboxHere([...args, '--url', app.database.url]),
    /** Runs `use` in a release that no longer has `old`. */
    async withoutOld(use: (next: typeof app) => Promise<void>) {
      const next = await startOutboxApp({ database: app.database });
      await use(next).finally(() => next.close());
    },
  };
}

type Leftovers = Awaited<ReturnType<typeof startWithLeftovers>>;

describe('retiring a destination', () => {
  it('offers the rename before it asks, paused or not, unless nothing is left', async () => {
    const app = await startWithLeftovers();
    const warned = async () => (await app.cli('retire', 'old', '--dry-run')).err;
    expect(await warned()).toMatch(
      /^If old was renamed, .*outbox pause old .*outbox backfill NEW_NAME --replaces old /,
    );
    await app.destinations.pause('old', byHand);
    expect(await warned()).toMatch(
      /^If old was renamed, [^`]*`outbox pause NEW_NAME [^`]*`, `outbox backfill NEW_NAME --replaces old /,
    );
    await app.cli(...RETIRE);
    expect(await warned()).not.toContain('renamed');
  });

  it('discards a scheduled event of its preview that becomes due before the confirmation', async () => {
    const app = await startWithLeftovers();
    await app.destinations.pause('old', byHand);
    const whileAsking = async () => {
      await app.database.query('update outbox_event_scheduled set due_at = now()');
      await app.dispatcher.drain();
    };
    const args = ['retire', 'old', '--reason', 'removed', '--url', app.database.url];
    expect(await outboxHere(args, { answers: true, whileAsking })).toMatchObject({
      code: 0,
      out: expect.stringContaining('Discarded 3 queued events, 1 dead letter'),
    });
  });

  it('discards only what its preview has counted, although more arrives before the confirmation', async () => {
    const app = await startWithLeftovers();
    const later: string[] = [];
    const whileAsking = async () => {
      later.push(...(await app.emit([step('c', 1)])), ...(await app.emit([skippable('d', 1)], TOMORROW)));
    };
    const args = ['retire', 'old', '--reason', 'removed', '--url', app.database.url];
    expect(await outboxHere(args, { answers: true, whileAsking })).toMatchObject({
      code: 1,
      out: expect.stringMatching(
        /^Discarded 1 queued event, 1 dead letter and its share of 2 scheduled events.\nNot discarded: 2 events/,
      ),
    });
    const left = await app.database.query(`select event_id as id from outbox_delivery where destination = 'old'
      union all select id from outbox_event_scheduled where 'old' = any (destinations)`);
    expect(left).toEqual(later.map((id) => ({ id })));
  });

  it('removes its queue, dead letters and share of scheduled events, and other destinations keep theirs', async () => {
    const app = await startWithLeftovers();
    const [queued] = await app.emit([noted(randomUUID())]);
    await app.destinations.pause('old', byHand);
    await app.withoutOld(async (next) => {
      const health = next.module.get(OutboxHealthService);
      expect(await health.check()).toMatchObject({ status: 'degraded' });
      expect(await app.cli(...RETIRE)).toEqual({
        code: 0,
        out: 'Discarded 2 queued events, 1 dead letter and its share of 2 scheduled events.\n',
        err: expect.stringContaining('this also ends the pause of old'),
      });
      expect(await health.check()).toMatchObject({ status: 'up', destinations: [{ destination: 'memory' }] });
      await app.database.query('update outbox_event_scheduled set due_at = now()');
      await next.dispatcher.drain();
      expect(next.memory.accepted.map(({ envelope }) => envelope.id).toSorted()).toEqual(
        [queued, app.shared].toSorted(),
      );
      expect(await app.database.query('select from outbox_delivery')).toEqual([]);
    });
  });

  it('has a preview that changes nothing, and one audit entry', async () => {
    const app = await startWithLeftovers();
    const preview = { pending: 1, dead: 1, inFlight: 0, scheduled: 2, shared: 1, unread: 0, mayBeServed: true };
    const { out, err } = await app.cli('retire', 'old', '--dry-run');
    expect(out).toMatch(/scheduled only for it +1 +canceled\nscheduled for others too +1 +kept for the others/);
    expect(err).toContain('a running dispatcher may still have old');
    const declined = await outboxHere(['retire', 'old', '--reason', 'why', '--url', app.database.url], {
      answers: false,
    });
    expect(declined.code).toBe(1);
    expect(await app.destinations.previewRetirement('old')).toEqual(preview);

    expect(await app.destinations.retire('old', byHand)).toEqual({ pending: 1, dead: 1, scheduled: 2, remaining: 0 });
    expect(await app.module.get(OperationLogService).list()).toMatchObject([
      { action: 'retire', ...byHand, details: { destination: 'old' }, affected: 4 },
    ]);
  });

  it('counts in its preview every delivery that is dropped, also of an event that others keep', async () => {
    const app = await startWithLeftovers();
    const { out } = await app.cli('retire', 'old', '--dry-run');
    expect(out).toMatch(/scheduled for others too +1 +kept for the others, dropped for old\n/);
    expect(out).toContain('In all, old loses 4 events.');
    expect(JSON.parse((await app.cli('retire', 'old', '--dry-run', '--json')).out)).toMatchObject({ dropped: 4 });
  });

  it('leaves canceled events searchable and their dedupe keys free, and discarded ones replayable', async () => {
    const app = await startWithLeftovers();
    await app.destinations.retire('old', byHand);
    expect((await app.module.get(EventLogService).timeline(app.own))?.cancellation).toMatchObject(byHand);
    expect(await app.emit([skippable('b', 1)], { ...TOMORROW, dedupeKey: 'reminder' })).not.toEqual([app.own]);
    const replays = app.module.get(ReplayService);
    expect(await replays.preview({ destination: 'old' })).toEqual([]);
    expect(await replays.preview({ destination: 'old', includeDiscarded: true })).toMatchObject([{ count: 2 }]);
  });

  it('handles more events than fit in a batch', async () => {
    const app = await startWithLeftovers();
    const many = () => Array.from({ length: 1100 }, () => noted(randomUUID()));
    await app.emit(many());
    await app.emit(many(), TOMORROW);
    expect(await app.destinations.retire('old', byHand)).toEqual({
      pending: 1101,
      dead: 1,
      scheduled: 1102,
      remaining: 0,
    });
    expect(await app.destinations.previewRetirement('memory')).toMatchObject({
      pending: 1100,
      scheduled: 1101,
      shared: 0,
    });
  });

  it('reports a delivery in flight and a locked scheduled event instead of waiting for them', async () => {
    const [called, finish] = [gate(), gate()];
    const respond = async ({ envelope }: { envelope: { type: string } }) => {
      if (envelope.type === 'order.noted') await Promise.all([called.open(), finish.opened]);
      return { kind: 'dead', error: 'refused' } as const;
    };
    const app = await startWithLeftovers(new MemoryTransport({ respond }));
    await app.emit([noted(randomUUID())]);
    const draining = app.dispatcher.drain();
    await called.opened;
    const result = await app.dataSource
      .transaction(async (manager) => {
        await manager.query('select from outbox_event_scheduled where id = $1 for update', [app.own]);
        return app.cli(...RETIRE);
      })
      .finally(finish.open);
    await draining;
    expect(result).toMatchObject({
      code: 1,
      out: expect.stringMatching(/Not discarded: 2 events.*\n {2}outbox retire old/),
    });
    expect(await app.destinations.retire('old', byHand)).toEqual({ pending: 0, dead: 1, scheduled: 1, remaining: 0 });
  });

  it.each([
    ['a dispatcher still has', (app: Leftovers) => app.cli(...RETIRE)],
    [
      'the application configures, although another dispatcher has marked it as gone',
      async (app: Leftovers) => {
        await app.withoutOld(async () => undefined);
        expect(await app.destinations.previewRetirement('old')).toMatchObject({ mayBeServed: true });
        await app.destinations.retire('old', byHand);
      },
    ],
  ])('keeps the pause of a destination that %s', async (_, retire) => {
    const app = await startWithLeftovers();
    await app.destinations.pause('old', byHand);
    await retire(app);
    expect(await app.destinations.list()).toContainEqual(
      expect.objectContaining({ destination: 'old', pause: expect.objectContaining(byHand) }),
    );
  });

  it('does not stop a dispatcher that still has the destination, although it was marked as gone', async () => {
    const old = new MemoryTransport();
    const app = await startWithLeftovers(old);
    await app.withoutOld(async () => void (await app.cli(...RETIRE)));
    old.clear();
    await app.emit([noted(randomUUID()), step('c', 1)]);
    await expect.poll(async () => (await app.dispatcher.drain()) && old.accepted.length).toBe(2);
  });

  it('rejects an unknown destination, a missing reason and a role that cannot change scheduled events', async () => {
    const app = await startWithLeftovers();
    await expect(app.destinations.retire('odl', byHand)).rejects.toThrow('"odl", which is not a destination');
    await expect(app.destinations.retire('old', { ...byHand, reason: ' ' })).rejects.toThrow('"reason"');
    expect(await app.cli('retire', 'odl', '--dry-run')).toMatchObject({ code: 2 });
    expect(await app.cli('retire', 'old', '--yes')).toMatchObject({ code: 2 });
    await withRestrictedRole(
      app.database,
      (role) => `revoke all on outbox_event_scheduled from ${role}`,
      async (url) => {
        const refused = { code: 2, err: expect.stringContaining('may not change scheduled events') };
        expect(await outboxHere([...RETIRE, '--url', url])).toMatchObject(refused);
      },
    );
    expect(await app.destinations.previewRetirement('old')).toMatchObject({ pending: 1, dead: 1, scheduled: 2 });
  });

  it.each([
    ['scheduled events', 'delete from outbox_delivery'],
    ['dead letters', 'delete from outbox_event_scheduled'],
    [
      'queued events',
      `delete from outbox_event_scheduled; delete from outbox_delivery where status = 1;
       update outbox_delivery set available_at = now() - interval '1 hour', created_at = now() - interval '1 hour'`,
    ],
  ])('is suggested by health, status and doctor for leftover %s', async (_, keepOnlyThese) => {
    const app = await startWithLeftovers();
    await app.database.query(keepOnlyThese);
    await app.withoutOld(async (next) => {
      const { destinations } = await next.module.get(OutboxHealthService).check();
      expect(destinations.flatMap(({ reasons }) => reasons).join()).toContain(COMMAND);
      expect((await app.cli('status')).out).toContain(`${COMMAND} --url`);
      expect((await app.cli('doctor', '--json')).out).toContain(COMMAND);
    });
  });

  it('is suggested after a redrive to a destination that is gone', async () => {
    const app = await startWithLeftovers();
    await app.withoutOld(async () => {
      const { err } = await app.cli('dead-letters', 'redrive', '--all', '--reason', 'fixed', '--yes');
      expect(err).toContain(`${COMMAND} --url`);
    });
  });
});

describe('a replay to a destination', () => {
  const REPLAY = ['replay', '--destination', 'old'];
  const CONFIRMED = ['--reason', 'again', '--yes'];
  const WARNING = 'no dispatcher is known to have old';
  const OVERDUE = `update outbox_delivery set available_at = now() - interval '2 minutes';
    update outbox_destination set progressed_at = null`;

  /**
   * A dispatcher records its progress a moment after a delivery. That would undo OVERDUE, and it locks the row of `old`,
   * which a release that starts just then does not mark as gone.
   */
  const untilProgressIsRecorded = ({ database }: Leftovers) =>
    eventually(async () =>
      expect(await database.query('select sum(delivered)::int from outbox_destination')).toEqual([{ sum: 4 }]),
    );

  it.each([
    ['retired', true],
    ['removed', false],
  ])('warns about a %s one, and status prints the command that discards its events', async (_, isRetired) => {
    const app = await startWithLeftovers(new MemoryTransport());
    await untilProgressIsRecorded(app);
    await app.withoutOld(async (next) => {
      if (isRetired) await app.cli(...RETIRE);
      expect(await app.cli(...REPLAY, '--dry-run')).toMatchObject({ code: 0, err: expect.stringContaining(WARNING) });
      expect(await app.cli('replay', '--destination', 'memory', '--dry-run')).toMatchObject({ code: 0, err: '' });
      const replayed = await app.cli(...REPLAY, ...CONFIRMED);
      expect(replayed).toMatchObject({ code: 0, out: '2 queued.\n', err: expect.stringContaining(WARNING) });
      await next.dispatcher.drain();
      await app.database.query(OVERDUE);

      const { code, out } = await app.cli('status');
      const retire = shellWords(/(?<=with: outbox ).*/.exec(out)?.[0] ?? '') ?? [];
      expect({ code, command: retire.slice(0, 2) }).toEqual({ code: 1, command: ['retire', 'old'] });
      expect(suggestedCommands(replayed.err)).toEqual([retire]);
      exportPassword(app.database.url);
      expect(await outboxHere(retire, { answers: true })).toMatchObject({ code: 0 });
      expect(await app.cli('status')).toMatchObject({ code: 0 });
    });
  });

  it('makes status print that command if only dead letters are left for a retired one', async () => {
    const app = await startWithLeftovers(new MemoryTransport());
    await untilProgressIsRecorded(app);
    await app.withoutOld(async () => void (await app.cli(...RETIRE)));
    expect(await app.cli(...REPLAY, ...CONFIRMED)).toMatchObject({ code: 0 });
    await app.database.query(`update outbox_delivery set status = 1 where destination = 'old'`);
    expect((await app.cli('status')).out).toContain('with: outbox retire old');
  });

  it('is silent about a retired one that a dispatcher has again', async () => {
    const app = await startWithLeftovers(new MemoryTransport());
    await app.withoutOld(async () => void (await app.cli(...RETIRE)));
    const destinations = { old: { transport: new MemoryTransport() }, memory: { transport: app.memory } };
    const restored = await startOutboxApp({ database: app.database, outbox: { destinations } });
    await restored.dispatcher.drain().finally(() => restored.close());
    expect(await app.cli(...REPLAY, ...CONFIRMED)).toEqual({ code: 0, out: '2 queued.\n', err: '' });
  });

  it('does not make status suggest retiring one whose first dispatcher has yet to start', async () => {
    const app = await startWithLeftovers(new MemoryTransport());
    await untilProgressIsRecorded(app);
    await app.cli(...REPLAY, ...CONFIRMED);
    await app.database.query(`${OVERDUE}; delete from outbox_destination where destination = 'old'`);
    expect(await app.cli('status')).toMatchObject({ code: 1, out: expect.not.stringContaining('retire') });
  });

  it('leaves status working for a role that cannot read the audit log', async () => {
    const app = await startWithLeftovers(new MemoryTransport());
    await app.withoutOld(async () => void (await app.cli(...RETIRE)));
    await app.cli(...REPLAY, ...CONFIRMED);
    await withRestrictedRole(
      app.database,
      (role) => `revoke all on outbox_delivery_operation from ${role}`,
      async (url) => expect((await outboxHere(['status', '--url', url])).out).toMatch(/^old /m),
    );
  });
});

import { randomUUID } from 'node:crypto';
import {
  type Completion,
  ConfigurationError,
  DeadLetterService,
  OperationLogService,
  type ReplayFilter,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, describe, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { noted, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

describe.each<Completion>(['delete', 'keep', 'archive'])(
  'a replay of delivered events, with completion %s,',
  (completion) => {
    let app: OutboxApp;
    const start = async (memory = new MemoryTransport()): Promise<void> => {
      app = await startOutboxApp({ memory, outbox: { completion } });
    };
    afterEach(() => app.close());

    const deliver = async (...events: object[]): Promise<string[]> => {
      const ids = await app.outbox.transaction(() => app.outbox.emit(events));
      await app.dispatcher.drain();
      app.memory.clear();
      return ids;
    };
    const replay = (filter: ReplayFilter): Promise<number> => app.module.get(ReplayService).replay(filter, byHand);
    const drained = async (): Promise<string[]> => {
      await app.dispatcher.drain();
      const ids = app.memory.accepted.map(({ envelope }) => envelope.id);
      app.memory.clear();
      return ids;
    };

    it('sends the same ids with a new redrive count each time, so that a broker does not drop them as duplicates', async () => {
      await start();
      const ids = await deliver(noted(randomUUID()), noted(randomUUID()));
      const redrives = new Set<number>();
      for (let time = 0; time < 2; time += 1) {
        expect(await replay({ type: 'order.noted' })).toBe(2);
        await app.dispatcher.drain();
        expect(app.memory.accepted.map(({ envelope }) => envelope.id).toSorted()).toEqual(ids.toSorted());
        for (const sent of app.memory.accepted) redrives.add(sent.redrives);
        app.memory.clear();
      }
      expect(redrives.size).toBe(2);
      expect(redrives).not.toContain(0);
      expect(
        await app.database.query(`select state, count(*)::int as total from outbox_event_status group by state`),
      ).toEqual([{ state: 'done', total: 2 }]);
    });

    it('sends the events of an aggregate in order, one at a time', async () => {
      await start();
      const order = randomUUID();
      const ids = await deliver(step(order, 1), step(order, 2), step(order, 3));
      await replay({ aggregateType: 'order', aggregateId: order });
      expect(await drained()).toEqual(ids);
    });

    it('selects events by each condition, and by all conditions together', async () => {
      await start();
      const order = randomUUID();
      const [early] = await deliver(noted(order));
      const [row] = await app.database.query<{ between: Date }>('select clock_timestamp() as between');
      const between = row?.between ?? new Date(0);
      const [late, stepped] = await deliver(noted(randomUUID()), step(order, 1));
      const sent = async (filter: ReplayFilter): Promise<unknown> => {
        await replay(filter);
        return (await drained()).toSorted();
      };
      expect(await sent({ emittedBefore: between })).toEqual([early]);
      expect(await sent({ emittedAfter: between })).toEqual([late, stepped].toSorted());
      expect(await sent({ aggregateId: order })).toEqual([early, stepped].toSorted());
      expect(await sent({ type: 'order.noted', aggregateId: order })).toEqual([early]);
      expect(await sent({ eventIds: [late ?? ''] })).toEqual([late]);
      expect(await sent({ destination: 'elsewhere' })).toEqual([]);
    });

    it('only counts the events in a dry run', async () => {
      await start();
      await deliver(noted(randomUUID()), noted(randomUUID()));
      expect(await app.module.get(ReplayService).preview({ destination: 'memory' })).toMatchObject([
        { destination: 'memory', count: 2, oldest: expect.any(Date), newest: expect.any(Date) },
      ]);
      expect(await drained()).toEqual([]);
    });

    it('resets the fencing token, so that the earlier claim cannot finalize the new delivery', async () => {
      await start();
      await deliver(noted(randomUUID()));
      await replay({ destination: 'memory' });
      expect(await app.database.query('select lease_version::text as token from outbox_delivery')).toEqual([
        { token: '0' },
      ]);
    });

    it('is audited with the operator, the reason and the count', async () => {
      await start();
      await deliver(noted(randomUUID()));
      await replay({ destination: 'memory' });
      expect(await app.module.get(OperationLogService).list()).toMatchObject([
        { action: 'replay', ...byHand, details: { destination: 'memory' }, affected: 1 },
      ]);
    });

    it('skips events that are still queued or are dead letters', async () => {
      const memory = new MemoryTransport({
        respond: ({ envelope }) =>
          envelope.type === 'order.step' ? { kind: 'dead', error: 'no' } : { kind: 'delivered' },
      });
      await start(memory);
      await deliver(step(randomUUID(), 1));
      await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
      expect(await replay({ destination: 'memory' })).toBe(0);
      expect(await app.module.get(OperationLogService).list()).toEqual([]);
    });

    const discardFirstOfTwo = async (): Promise<string[]> => {
      let calls = 0;
      await start(
        new MemoryTransport({ respond: () => (calls++ === 0 ? { kind: 'dead', error: 'no' } : { kind: 'delivered' }) }),
      );
      const ids = await deliver(step('a', 1), step('a', 2));
      await app.module.get(DeadLetterService).discard({ destination: 'memory' }, byHand);
      await drained();
      return ids;
    };

    it('keeps the order if one of the events was discarded', async () => {
      const ids = await discardFirstOfTwo();
      const { code } = await outboxHere([
        'replay',
        '--all',
        '--include-discarded',
        '--allow-out-of-order',
        '--reason=test',
        '--yes',
        '--url',
        app.database.url,
      ]);
      expect(code).toBe(0);
      expect(await drained()).toEqual(ids);
    });

    it('excludes a discarded event for as long as retention keeps it in the log', async () => {
      await discardFirstOfTwo();
      const prune = () => app.module.get(RetentionService).prune({ olderThanMs: 3_600_000 });
      await app.database.query("update outbox_delivery_archive set done_at = now() - interval '1 day'");
      await prune();
      expect(await replay({ destination: 'memory' })).toBe(1);
      await app.database.query("update outbox_event set created_at = now() - interval '1 day'");
      await prune();
      expect(await app.database.query('select from outbox_delivery_archive')).toEqual([]);
    });

    it('includes discarded events only on explicit request', async () => {
      const healthy = { isHealthy: false };
      await start(
        new MemoryTransport({
          respond: () => (healthy.isHealthy ? { kind: 'delivered' } : { kind: 'dead', error: 'no' }),
        }),
      );
      const [id] = await deliver(noted(randomUUID()));
      const state = async (): Promise<unknown> =>
        (await app.database.query('select state from outbox_event_status')).map((row) => row.state);
      await app.module.get(DeadLetterService).discard({ destination: 'memory' }, byHand);
      expect(await state()).toEqual(['discarded']);
      healthy.isHealthy = true;
      expect(await replay({ destination: 'memory' })).toBe(0);
      expect(await app.module.get(ReplayService).preview({ eventIds: [String(id)] })).toMatchObject([{ count: 1 }]);
      await expect(replay({ includeDiscarded: true })).rejects.toThrow('empty filter');
      expect(await replay({ destination: 'memory', includeDiscarded: true })).toBe(1);
      expect(await state()).toEqual(['pending']);
      expect(await drained()).toEqual([id]);
      expect(await state()).toEqual(['done']);
    });
  },
);

describe('a replay', () => {
  let app: OutboxApp;
  afterEach(() => app.close());

  it('is rejected and queues nothing if it exceeds its limit or lacks a filter, an operator or a reason', async () => {
    app = await startOutboxApp();
    await app.outbox.transaction(() => app.outbox.emit([noted(randomUUID()), noted(randomUUID())]));
    await app.dispatcher.drain();
    const service = app.module.get(ReplayService);
    const all = { destination: 'memory' };
    await expect(service.replay(all, byHand, { atMost: 1 })).rejects.toThrow('more than 1 deliveries');
    await expect(service.replay({}, byHand)).rejects.toThrow('empty filter');
    await expect(service.preview({})).rejects.toThrow('empty filter');
    await expect(service.replay(all, { by: ' ', reason: 'x' })).rejects.toThrow('"by"');
    await expect(service.replay(all, { by: 'x', reason: '' })).rejects.toThrow('"reason"');
    await expect(service.replay({ eventIds: ['7'] }, byHand)).rejects.toThrow(ConfigurationError);
    expect(await app.database.query('select 1 from outbox_delivery')).toEqual([]);
  });

  it('queues events at the given rate, reports its progress, and stops when it is aborted', async () => {
    app = await startOutboxApp();
    await app.outbox.transaction(() => app.outbox.emit(Array.from({ length: 5 }, () => noted(randomUUID()))));
    await app.dispatcher.drain();
    const stop = new AbortController();
    const steps: string[] = [];
    const queued = await app.module.get(ReplayService).replay({ destination: 'memory' }, byHand, {
      perSecond: 2,
      signal: stop.signal,
      onProgress: (done, total) => {
        steps.push(`${done} of ${total}`);
        if (done === 4) stop.abort();
      },
    });
    expect(queued).toBe(4);
    expect(steps).toEqual(['2 of 5', '4 of 5']);
    expect(await app.module.get(OperationLogService).list()).toMatchObject([{ action: 'replay', affected: 4 }]);
  });
});

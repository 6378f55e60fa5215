import { IsInt } from 'class-validator';
import { AggregateId, createEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startChild } from '../../../support/child-process.js';
import { createMigratedDatabase } from '../../../support/database.js';

const PROGRAM = new URL('../../../processes/dist/small-heap-emitter.js', import.meta.url);

describe('an emit with a heap of 256 MB', { timeout: 300_000 }, () => {
  async function emit(env: Record<string, string>) {
    const database = await createMigratedDatabase();
    const child = startChild(PROGRAM, {
      env: { NODE_OPTIONS: '--max-old-space-size=256', DATABASE: database.url, ...env },
    });
    onTestFinished(async () => {
      await child.kill('SIGKILL');
      await database.drop();
    });
    const outcome = await child.waitForLine(/^outcome /, 280_000);
    const [{ stored } = {}] = await database.query('select count(*)::int as stored from outbox_event');
    return { outcome, stored };
  }

  it('stores 100,000 events', async () => {
    expect(await emit({ COUNT: '100000' })).toEqual({ outcome: 'outcome 100000', stored: 100_000 });
  });

  it('refuses an event with 340,000 invalid lines', async () => {
    expect(await emit({})).toEqual({ outcome: expect.stringContaining('not valid: lines.0.sku'), stored: 0 });
  });
});

describe('a long list', () => {
  @OutboxEvent('counted', { aggregate: 'item' })
  class Counted {
    @AggregateId() id: string;
    @IsInt() count: number;
  }
  const list = () => Array.from({ length: 1600 }, (_, count) => createEvent(Counted, { id: '1', count }));

  it.each([0, 700, 1599])('stores nothing if event %i is invalid', async (index) => {
    const outbox = new RecordingOutbox();
    const events = list().with(index, createEvent(Counted, { id: '1', count: 0.5 }));
    await expect(outbox.emit(events)).rejects.toThrow('count must be an integer');
    expect(outbox.events).toEqual([]);
  });

  it('is stored as it was at the call, and once for its dedupe key', async () => {
    const outbox = new RecordingOutbox();
    const events = list();
    const emitting = outbox.emit(events, { dedupeKey: 'a' });
    for (const event of events) event.count = -1;
    const ids = await emitting;
    expect(await outbox.emit(list(), { dedupeKey: 'a' })).toEqual(ids);
    expect(outbox.events.map(({ payload }) => payload)).toEqual(list());
  });
});

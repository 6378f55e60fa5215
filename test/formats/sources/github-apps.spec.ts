import { createHash } from 'node:crypto';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { PLATFORMS } from '../../core/inbox/inbox-app.js';
import { GITHUB, outcomeOf, route, startBackgroundApp } from '../../http/routes/background/background-app.js';

const deliveryTo = (installation: number) => ({
  id: 'delivery-1',
  payload: { action: 'opened', repository: { id: 7 }, installation: { id: installation } },
});

describe.each(PLATFORMS)('one GitHub delivery id on %s', (platform) => {
  async function start(background: boolean | { transaction: false }) {
    const handle = vi.fn();
    const app = await startBackgroundApp({
      platform,
      controllers: [route('github', { ...GITHUB, background }, handle)],
    });
    onTestFinished(() => app.close());
    return { ...app, handle };
  }

  it('is refused for a second App, and is a duplicate for the first', async () => {
    const app = await start(false);
    const outcomes = [];
    for (const installation of [1, 2, 1]) outcomes.push(outcomeOf(await app.github(deliveryTo(installation))));
    expect(outcomes).toEqual([201, 409, 'duplicate']);
  });

  it('becomes a dead letter for a second App on a background route', async () => {
    const app = await start(true);
    for (const installation of [1, 2]) {
      await app.github(deliveryTo(installation));
      await app.drain();
    }
    expect(app.handle).toHaveBeenCalledOnce();
    expect(await app.database.query('select last_error from outbox_delivery')).toEqual([
      { last_error: expect.stringContaining('different content') },
    ]);
  });

  it.each([false, true])(
    'stays a duplicate of a record without the installation (background: %s)',
    async (background) => {
      const app = await start(background);
      const digest = createHash('sha256').update('{"payload":["opened",7],"type":"issues"}').digest('hex');
      await app.database.query(`insert into processed_events (consumer_name, event_id, event_type, content_digest)
      values ('github', 'delivery-1', 'issues', '\\x${digest}')`);
      expect((await app.github(deliveryTo(1))).status).toBeLessThan(300);
      await app.drain();
      expect(app.handle).not.toHaveBeenCalled();
      expect(await app.database.query('select from outbox_delivery')).toEqual([]);
    },
  );

  it('stays a duplicate of a key without the installation on a background route without a transaction', async () => {
    const app = await start({ transaction: false });
    const content = createHash('sha256').update('{"payload":["opened",7],"type":"issues"}').digest();
    const key = createHash('sha256').update('["github","delivery-1"]').update(content).digest('hex');
    await app.database.query(`insert into outbox_event_dedupe (digest, event_ids, expires_at)
      values ('\\x${key}', array[gen_random_uuid()], now() + interval '1 day')`);
    expect(outcomeOf(await app.github(deliveryTo(1)))).toBe('duplicate');
    expect(outcomeOf(await app.github({ ...deliveryTo(1), id: 'delivery-2' }))).toBe(201);
  });
});

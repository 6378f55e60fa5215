import { OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Mail, sell, useApplications } from '../../core/listeners/listener-app.js';
import { automatic } from '../../core/listeners/recording-listener.js';
import { gate } from '../../support/gate.js';

const { start } = useApplications();
afterEach(() => void vi.useRealTimers());

describe.each(['before', 'after'])("with Vitest's default fake timers, installed %s the start,", (when) => {
  async function startWith(outbox: object) {
    if (when === 'before') vi.useFakeTimers();
    const app = await start({ outbox: { ...automatic({ classes: 'provided' }), ...outbox }, providers: [Mail] });
    if (when === 'after') vi.useFakeTimers();
    return app;
  }

  describe.each([{}, { schedule: false }, { enabled: false }])('and the dispatcher %j,', (dispatcher) => {
    it.each([0, 3])('the application closes after %i emits', async (emits) => {
      const app = await startWith({ dispatcher, retention: { deliveredForMs: 30 * 86_400_000 } });
      for (let count = 0; count < emits; count += 1) await sell(app);
      await app.close();
      expect(app.get(DataSource).isInitialized).toBe(false);
    });
  });

  it('a transaction that is requested during the commit of another one runs', async () => {
    const app = await startWith({ dispatcher: { schedule: false } });
    const outbox = app.get(OutboxService);
    const committing = gate();
    let later: Promise<string> | undefined;
    app
      .get(DataSource)
      .subscribers.push({ beforeQuery: ({ query }) => void (query === 'COMMIT' && committing.open()) });
    await outbox.transaction(async () => {
      later = committing.opened.then(() => outbox.transaction(async () => 'done'));
    });
    expect(await later).toBe('done');
  });

  it('the application closes after a delivery, and calls its hook', async () => {
    const onDelivered = vi.fn();
    const app = await startWith({ hooks: { onDelivered } });
    await sell(app);
    await drain(app);
    await app.close();
    expect(app.get(Mail).seen).toEqual(['lamp']);
    expect(onDelivered).toHaveBeenCalledOnce();
  });
});

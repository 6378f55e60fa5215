import { randomUUID } from 'node:crypto';
import { DeadLetterService, ReplayService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { noted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

const FAILED_LONG_AGO = `failed_at = now() - interval '8 days', redriven_at = now() - interval '9 days',
  receiver = 'endpoint acme', endpoint = 'acme', is_postponed = true`;
const AFRESH = { status: 0, is_new: true, failed_at: null, receiver: null, is_postponed: false, endpoint: 'acme' };

describe('a delivery that is queued again', () => {
  let app: OutboxApp;
  beforeEach(async () => {
    app = await startOutboxApp({ outbox: { completion: 'keep' } });
    await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
  });
  afterEach(() => app.close());

  const deliveries = () =>
    app.database.query(
      `select status, redriven_at > now() - interval '1 hour' as is_new, failed_at, receiver, is_postponed, endpoint
      from outbox_delivery`,
    );

  it('has its failures reset and keeps its endpoint after a redrive', async () => {
    await app.database.query(`update outbox_delivery set status = 1, ${FAILED_LONG_AGO}`);
    await app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand);
    expect(await deliveries()).toEqual([AFRESH]);
  });

  it('has its failures reset and keeps its endpoint after a replay with completion "keep"', async () => {
    await app.dispatcher.drain();
    await app.database.query(`update outbox_delivery set ${FAILED_LONG_AGO}`);
    await app.module.get(ReplayService).replay({ destination: 'memory' }, byHand);
    expect(await deliveries()).toEqual([AFRESH]);
  });
});

import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { ValidateBy } from 'class-validator';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';
import { RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { gate } from '../../support/gate.js';
import { type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

let validation: () => Promise<boolean>;

@OutboxEvent('order.slow', { aggregate: 'order', ordered: true })
class SlowlyValidated {
  @AggregateId()
  orderId = 'one';

  @ValidateBy({ name: 'slow', validator: { validate: () => validation() } })
  items: string[] = ['book'];
}

describe('an emit', () => {
  let app: OutboxApp;
  beforeAll(async () => {
    app = await startOutboxApp({ events: [SlowlyValidated], outbox: { databaseTimeoutMs: 1000 } });
  });
  afterAll(() => app.close());
  beforeEach(() => {
    validation = () => setImmediate(true);
  });
  afterEach(() => app.database.query('truncate outbox_event, outbox_delivery, outbox_aggregate'));

  const stored = (column: string) => app.database.query(`select ${column} from outbox_event order by sequence`);

  it('keeps its position in the event order while its validation is slow', async () => {
    const { outbox } = app;
    await outbox.transaction(() => Promise.all([new SlowlyValidated(), step('one', 2)].map((one) => outbox.emit(one))));
    expect(await stored('type')).toEqual([{ type: 'order.slow' }, { type: 'order.step' }]);
  });

  it('precedes the emit of a later nested call', async () => {
    validation = () => app.database.query('select pg_sleep(0.2)').then(() => true);
    const { outbox } = app;
    await outbox.transaction(() =>
      Promise.all([outbox.emit(new SlowlyValidated()), outbox.transaction(() => outbox.emit(step('one', 2)))]),
    );
    expect(await stored('type')).toEqual([{ type: 'order.slow' }, { type: 'order.step' }]);
  });

  it('is erased if called before an unawaited erase(), and is stored with its original payload if called after', async () => {
    const { outbox } = app;
    const event = new SlowlyValidated();
    await outbox.transaction(() => {
      const before = [1, 2, 3, 4, 5, 6, 7, 8].map((number) => outbox.emit(step('one', number)));
      const erased = outbox.erase({ aggregateType: 'order', aggregateId: 'one', ...byHand });
      const after = outbox.emit(event);
      event.items.push('pen');
      return Promise.all([...before, erased, after]);
    });
    expect(await stored('payload')).toEqual([{ payload: { orderId: 'one', items: ['book'] } }]);
  });

  it('stores the content and the headers that it was called with', async () => {
    const event = new SlowlyValidated();
    const headers = { tenant: 'north' };
    await app.outbox.transaction(() => {
      const emitted = app.outbox.emit(event, { headers });
      event.items.push('pen');
      event.orderId = randomUUID();
      headers.tenant = 'south';
      return emitted;
    });
    expect(await stored('aggregateid, payload, headers')).toEqual([
      { aggregateid: 'one', payload: { orderId: 'one', items: ['book'] }, headers: { tenant: 'north' } },
    ]);
  });

  it('rejects if an earlier emit of its transaction never finishes', async () => {
    const second = gate();
    validation = () => second.opened.then(() => true);
    const { outbox } = app;
    const emitted = outbox.transaction(() =>
      Promise.all([outbox.emit(new SlowlyValidated()), outbox.emit(step('one', 2)).then(second.open)]),
    );
    await expect(emitted).rejects.toThrow('an earlier emit of this transaction did not finish');
  });

  it('keeps its position in the event order in RecordingOutbox while its validation is slow', async () => {
    const recording = new RecordingOutbox();
    await Promise.all([new SlowlyValidated(), step('one', 2)].map((one) => recording.emit(one)));
    expect(recording.events.map(({ type }) => type)).toEqual(['order.slow', 'order.step']);
  });
});

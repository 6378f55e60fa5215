import { deepStrictEqual } from 'node:assert';
import type { MicroserviceOptions } from '@nestjs/microservices';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { OutgoingEvent } from '../../../libs/outbox/src/core/transport/transport.js';
import { EXPECTED, SAMPLES } from '../../core/event/specimen.js';
import { outgoingEvent } from '../../core/transport/transport-events.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { type InboxMicroservice, startInboxMicroservice } from './inbox-service.js';

/** A broker that brings events to a microservice of Nest. */
export interface BrokerUnderTest {
  /** Whether it delivers again what was not accepted. */
  readonly redelivers: boolean;
  /** Called once. */
  open(): Promise<MicroserviceOptions>;
  /** By the transport for this broker. */
  publish(event: OutgoingEvent): Promise<void>;
  /** Raw bytes, without validation. */
  publishRaw(body: Buffer): Promise<void>;
  /** Messages that were delivered and not accepted, or wait; undefined where the broker does not say. */
  unaccepted?(): Promise<number>;
  /** Resolves when the service gets what is published from now on. */
  ready?(): Promise<void>;
  close(): Promise<void>;
}

const PATIENT = { timeout: 15_000 };

/** The table of what becomes of a message, for one broker. */
export function describeInboxOver(name: string, broker: BrokerUnderTest, isSkipped: boolean): void {
  describe.skipIf(isSkipped)(`the inbox over ${name}`, () => {
    let service: InboxMicroservice;
    let effects: Record<'shipping' | 'inventory', number>;
    beforeAll(async () => {
      service = await startInboxMicroservice(await broker.open());
      await broker.ready?.();
    });
    afterAll(async () => {
      await service.close();
      await broker.close();
    });
    beforeEach(async () => {
      service.faults.left.clear();
      service.faults.calls.clear();
      await service.parked.discard({});
      effects = { shipping: await service.effects('shipping'), inventory: await service.effects('inventory') };
    });

    afterEach(() => expect(service.filtered, 'a filter for HTTP is told nothing').toEqual([]));

    const expectEffects = (more: { shipping: number; inventory: number }): Promise<void> =>
      expect
        .poll(
          async () => ({
            shipping: (await service.effects('shipping')) - effects.shipping,
            inventory: (await service.effects('inventory')) - effects.inventory,
          }),
          PATIENT,
        )
        .toEqual(more);
    const expectAllAccepted = async (): Promise<void> => {
      if (broker.unaccepted !== undefined) await expect.poll(() => broker.unaccepted?.(), PATIENT).toBe(0);
    };
    /** Connections that wait for a lock: of a handler whose event is being processed elsewhere. */
    const waiting = async (): Promise<number> => {
      const [row] = await service.database.query<{ count: number }>(
        `select count(*)::int as count from pg_stat_activity
         where datname = current_database() and wait_event_type = 'Lock'`,
      );
      return row?.count ?? 0;
    };
    const order = (payload = PAYLOAD): OutgoingEvent => outgoingEvent({ payload });

    it('an event is applied once by each of its consumers, and acknowledged', async () => {
      await broker.publish(order());
      await expectEffects({ shipping: 1, inventory: 1 });
      await expectAllAccepted();
    });

    it('a payload that emit() accepts reaches the handler as an equal value', async () => {
      const events = SAMPLES.map(({ event, headers }) =>
        outgoingEvent({ payload: JSON.parse(JSON.stringify(event)), headers, aggregateId: event.key, version: 2 }),
      );
      for (const event of events) await broker.publish(event);
      await expectEffects({ shipping: events.length, inventory: events.length });
      deepStrictEqual(
        events.map(({ envelope }) => service.faults.arrivals.get(envelope.id)),
        EXPECTED,
      );
    });

    it('a number that JavaScript would round is parked with its digits', async () => {
      const data = JSON.stringify(PAYLOAD).replace(':100', ':9007199254740993');
      const event = `{"specversion":"1.0","id":"large","source":"/a","type":"order.placed","data":${data}}`;
      await broker.publishRaw(Buffer.from(`{"pattern":"order.placed","data":${event}}`));
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(2);
      const [parked] = await service.parked.list();
      expect(parked?.error).toContain('"amountCents" would be rounded');
      expect(parked?.body.toString()).toContain('9007199254740993');
    });

    it('a duplicate is acknowledged, and no consumer applies it', async () => {
      const event = order();
      await broker.publish(event);
      await expectEffects({ shipping: 1, inventory: 1 });
      await broker.publish({ ...event, redrives: 1 });
      await broker.publish(order()); // behind it
      await expectEffects({ shipping: 2, inventory: 2 });
      await expectAllAccepted();
      expect(service.faults.calls).toEqual(
        new Map([
          ['shipping', 2],
          ['inventory', 2],
        ]),
      );
    });

    const itWhereRedelivered = broker.redelivers ? it : () => undefined;
    itWhereRedelivered(
      "an event whose handler fails is retried, and the other consumer's work stays committed",
      async () => {
        service.faults.left.set('shipping', 2);
        await broker.publish(order());
        await expectEffects({ shipping: 1, inventory: 1 });
        await expectAllAccepted();
        expect(service.faults.calls).toEqual(
          new Map([
            ['shipping', 3],
            ['inventory', 1],
          ]),
        );
        expect(await service.parked.list()).toEqual([]);
      },
    );

    itWhereRedelivered('an event that is being processed elsewhere is retried without counting a failure', async () => {
      const event = order();
      const elsewhere = new pg.Client(service.database.url);
      await elsewhere.connect();
      try {
        await elsewhere.query('begin');
        await elsewhere.query(
          `insert into processed_events (consumer_name, event_id, event_type, content_digest)
           values ('shipping', $1, 'order.placed', sha256(''))`,
          [event.envelope.id],
        );
        await broker.publish(event);
        // It came, was sent away, and came again.
        for (const count of [1, 0, 1]) await expect.poll(waiting, { ...PATIENT, interval: 10 }).toBe(count);
        const failures = 'select 1 from processed_events_failed where message_id = $1';
        expect(await service.database.query(failures, [event.envelope.id])).toEqual([]);
      } finally {
        await elsewhere.end(); // which rolls back
      }
      await expectEffects({ shipping: 1, inventory: 1 });
      await expectAllAccepted();
    });

    itWhereRedelivered('an event is retried even if its failure cannot be recorded', async () => {
      await service.database.query('alter table processed_events_failed rename to away');
      try {
        service.faults.left.set('shipping', 1);
        await broker.publish(order());
        await expectEffects({ shipping: 1, inventory: 1 });
      } finally {
        await service.database.query('alter table away rename to processed_events_failed');
      }
      await expectAllAccepted();
    });

    itWhereRedelivered('a database outage shows in health, and its events are processed afterwards', async () => {
      await shutOut(service.database);
      try {
        for (let count = 0; count < 3; count += 1) await broker.publish(order());
        await expect.poll(() => service.health().reasons.join(), PATIENT).toContain('cannot use its database');
      } finally {
        await letInAgain(service.database);
      }
      await expectEffects({ shipping: 3, inventory: 3 });
      await expectAllAccepted();
      await expect.poll(() => service.health().status, PATIENT).toBe('up');
      expect(await service.parked.list()).toEqual([]);
    });

    it('an event that its handler cannot process is parked with its reason, and later events are processed', async () => {
      service.faults.left.set('shipping', 1000);
      const event = order();
      await broker.publish(event);
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(1);
      await expectAllAccepted();
      service.faults.left.clear();
      await broker.publish(order());
      await expectEffects({ shipping: 1, inventory: 2 });
      const [parked] = await service.parked.list({ consumer: 'shipping' });
      expect(parked).toMatchObject({
        messageId: event.envelope.id,
        eventType: 'order.placed',
        attempts: broker.redelivers ? 3 : 1,
        error: expect.stringContaining('the handler failed'),
        source: expect.stringContaining(name.split(' ')[0] ?? ''),
      });
    });

    it('a redrive of a parked event fails while the cause persists, and otherwise applies the event once', async () => {
      service.faults.left.set('shipping', 1000);
      await broker.publish(order());
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(1);
      const [parked] = await service.parked.list();
      expect(await service.parked.redrive()).toEqual({ processed: [], failed: [parked?.id] });
      expect(await service.parked.list()).toMatchObject([{ attempts: (parked?.attempts ?? 0) + 1 }]);
      service.faults.left.clear();
      expect(await service.parked.redrive({ ids: [parked?.id ?? ''] })).toEqual({
        processed: [parked?.id],
        failed: [],
      });
      await expectEffects({ shipping: 1, inventory: 1 });
      expect(await service.parked.list()).toEqual([]);
    });

    it('a message that is not an event is parked at once, with its bytes, for each consumer', async () => {
      const body = Buffer.from('{"pattern":"order.placed","data":"no event"}');
      await broker.publishRaw(body);
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(2);
      await expectAllAccepted();
      const [one] = await service.parked.list({ consumer: 'shipping' });
      expect(one).toMatchObject({
        messageId: expect.stringMatching(/^sha256:/),
        attempts: 1,
        error: expect.stringContaining('not an event'),
      });
      expect(one?.body.toString()).toContain('no event');
      await broker.publishRaw(Buffer.from('{"pattern":"order.placed","data":"no event either"}'));
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(4);
      await broker.publish(order());
      await expectEffects({ shipping: 1, inventory: 1 });
      expect(service.faults.calls.get('shipping')).toBe(1);
    });

    it('an event that reuses the id of another event is parked, not treated as a duplicate', async () => {
      const event = order();
      await broker.publish(event);
      await expectEffects({ shipping: 1, inventory: 1 });
      const other = order({ ...PAYLOAD, amountCents: 999 });
      await broker.publish({ ...other, redrives: 1, envelope: { ...other.envelope, id: event.envelope.id } });
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(2);
      await expectAllAccepted();
      expect((await service.parked.list())[0]?.error).toContain('different content');
    });

    it('an event of a type that no consumer subscribes to is ignored', async () => {
      const { ignored } = service.health();
      await broker.publish(outgoingEvent({ type: 'order.paid', payload: PAYLOAD }));
      await broker.publish(order());
      await expectEffects({ shipping: 1, inventory: 1 });
      await expectAllAccepted();
      expect(await service.parked.list()).toEqual([]);
      if (broker.redelivers) await expect.poll(() => service.health().ignored, PATIENT).toBe(ignored + 1);
    });

    it('an event with invalid fields is parked immediately', async () => {
      await broker.publish(order({ ...PAYLOAD, amountCents: -1 }));
      await expect.poll(() => service.parked.list(), PATIENT).toHaveLength(2);
      await expectAllAccepted();
      expect((await service.parked.list())[0]?.error).toContain('is not valid');
    });
  });
}

const PAYLOAD = { orderId: '0198c0de-0000-7000-8000-000000000001', amountCents: 100 };

import { Post } from '@nestjs/common';
import { Inbox } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { calls, handler, source, usePrograms } from '../../core/inbox/discovery/handler-app.js';
import { PLATFORMS, SECRET } from '../../core/inbox/inbox-app.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';

const start = usePrograms();
const taking = (...events: string[]) => [handler('Shipping', [Post('events'), Inbox('shipping', { events })])];

describe.each(PLATFORMS)('an event of a type that a route on %s does not know yet', (platform) => {
  it('waits with a reason that names the type, and is applied after the deployment', async () => {
    const event = outgoingEvent({ type: 'order.refunded' });
    async function publishTo(...events: string[]) {
      const { url } = await start({ platform, controllers: taking(...events) });
      const transport = new HttpTransport({ url: `${url}/events`, secret: SECRET, requireInbox: true });
      onTestFinished(() => transport.close());
      return publishOne(transport, event);
    }
    expect(await publishTo('order.placed')).toEqual({
      kind: 'defer',
      delayMs: 5000,
      reason: expect.stringContaining('responded 503: the route does not accept events of type "order.refunded"'),
    });
    expect(await publishTo('order.placed', 'order.refunded')).toEqual({ kind: 'delivered' });
    expect(calls).toEqual(['Shipping']);
  });

  it.each([
    ['a route', {}],
    ['a background route', { background: true }],
  ])('is a duplicate if %s has processed it before, and still waits with other content', async (_, options) => {
    const event = outgoingEvent({ type: 'order.refunded' });
    async function transportTo(type: string) {
      const controllers = [handler('Shipping', [Post('events'), Inbox('shipping', { events: [type], ...options })])];
      const { url, drain } = await start({ platform, controllers });
      const transport = new HttpTransport({ url: `${url}/events`, secret: SECRET, requireInbox: true });
      onTestFinished(() => transport.close());
      return { transport, drain };
    }
    const older = await transportTo('order.refunded');
    await publishOne(older.transport, event);
    await older.drain();
    const { transport } = await transportTo('order.placed');
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered', duplicate: true });
    const reused = { ...event, envelope: { ...event.envelope, type: 'order.moved' } };
    expect(await publishOne(transport, reused)).toMatchObject({ kind: 'defer' });
    expect(calls).toEqual(['Shipping']);
  });

  it('is skipped if the route has a source', async () => {
    const controllers = [handler('Billing', [Post('events'), Inbox('billing', { source, events: ['invoice.paid'] })])];
    const { status, headers } = await (await start({ platform, controllers })).send('/events', 'order.refunded');
    expect([status, headers.get('inbox-outcome')]).toEqual([200, 'ignored']);
  });
});

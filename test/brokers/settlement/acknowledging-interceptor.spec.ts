import { type CallHandler, type ExecutionContext, UseGuards, UseInterceptors } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { MessagePattern, RmqContext } from '@nestjs/microservices';
import { InboxService, ParkedMessageContext, RetryLaterError } from 'nestjs-transactional-outbox';
import {
  catchError,
  concat,
  defer,
  EMPTY,
  finalize,
  lastValueFrom,
  type Observable,
  takeUntil,
  tap,
  throwError,
} from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { gate } from '../../support/gate.js';
import { inboxController, on, PLACED, publish, type Queue, startConsumer, UNORDERED } from './consumer.js';
import { acknowledge, BROKERS, openRabbitmq } from './queues.js';

type Around = (call: Observable<unknown>, ack: () => unknown, context: RmqContext) => Observable<unknown>;

/** An interceptor of the application, and the options that make it global. By default, it acknowledges each success. */
function acknowledging(around: Around = (call, ack) => call.pipe(tap(ack))) {
  const ack = vi.fn(acknowledge);
  const interceptor = {
    intercept(host: ExecutionContext, next: CallHandler) {
      const context = host.switchToRpc().getContext();
      return around(
        defer(() => next.handle()),
        () => ack(context),
        context,
      );
    },
  };
  return { ack, interceptor, options: { providers: [{ provide: APP_INTERCEPTOR, useValue: interceptor }] } };
}

for (const { name, mayLack, open } of BROKERS) {
  describe.skipIf(mayLack)(`on ${name}, an interceptor that acknowledges each success`, () => {
    it.each([
      ['@EventPattern', on('order.placed')],
      ['@MessagePattern', MessagePattern('order.placed')],
    ])('does not lose the event of a failed %s handler', async (_, subscription) => {
      const queue = await open();
      const shipping = inboxController('shipping', subscription);
      shipping.work.mockRejectedValueOnce(new Error('out of stock'));
      const { committed, close } = await startConsumer(queue.consumer(), [shipping], acknowledging().options);
      await publish(queue, UNORDERED);
      await expect.poll(committed).toEqual(['shipping']);
      await close();
      await expect.poll(queue.remaining).toBe(0);
    });

    it.each(['event', 'unreadable message'])('leaves an %s in the broker during a database outage', async (kind) => {
      const queue = await open();
      const { ack, options } = acknowledging();
      const shipping = inboxController('shipping', on('order.placed', 'unreadable'));
      const { database, close } = await startConsumer(queue.consumer(), [shipping], options);
      await shutOut(database);
      await (kind === 'event' ? publish(queue, UNORDERED) : queue.publishRaw('not JSON'));
      await expect.poll(() => ack).toHaveBeenCalled();
      await close();
      await letInAgain(database);
      await expect.poll(queue.remaining).toBe(1);
    });
  });
}

describe.skipIf(rabbitmq.mayLack)('an interceptor around the inbox', () => {
  it('cannot acknowledge a deferred event', async () => {
    const queue = await openRabbitmq();
    const { ack, interceptor } = acknowledging();
    const shipping = inboxController('shipping', on('order.placed'));
    UseInterceptors(interceptor)(shipping);
    shipping.work.mockRejectedValue(new RetryLaterError('not paid yet', 60_000));
    const { close } = await startConsumer(queue.consumer(), [shipping]);
    await publish(queue);
    await expect.poll(() => ack).toHaveBeenCalled();
    await close();
    await expect.poll(queue.remaining).toBe(1);
  });

  it.each<[string, (call: Observable<unknown>, timeout: Promise<void>) => Observable<unknown>]>([
    ['unsubscribes', (call, timeout) => call.pipe(takeUntil(timeout))],
    ['stays subscribed', (call, timeout) => defer(() => Promise.race([lastValueFrom(call), timeout]))],
  ])('cannot acknowledge a running handler after a timeout that %s', async (_, limit) => {
    const queue = await openRabbitmq();
    const timeout = gate();
    const { ack, options } = acknowledging((call, end) =>
      ack.mock.calls.length > 0 ? call : limit(call, timeout.opened).pipe(finalize(end)),
    );
    const shipping = inboxController('shipping', on('order.placed'));
    shipping.work.mockImplementationOnce(async () => {
      timeout.open();
      await expect.poll(() => ack).toHaveBeenCalled();
      throw new Error('out of stock');
    });
    const { committed } = await startConsumer(queue.consumer(), [shipping], options);
    await publish(queue, UNORDERED);
    await expect.poll(committed).toEqual(['shipping']);
  });

  it.each(['event', 'unreadable message'])('cannot acknowledge a held %s as its next attempt begins', async (kind) => {
    const queue = await openRabbitmq();
    const { ack, options } = acknowledging((call, end) => {
      if (ack.mock.calls.length > 0) end();
      return call.pipe(tap(end));
    });
    const shipping = inboxController('shipping', on('order.placed', 'unreadable'));
    const { database, close } = await startConsumer(queue.consumer(), [shipping], options);
    await shutOut(database);
    await (kind === 'event' ? publish(queue) : queue.publishRaw('not JSON'));
    await expect.poll(() => ack.mock.calls.length).toBeGreaterThan(1);
    await close();
    await letInAgain(database);
    await expect.poll(queue.remaining).toBe(1);
  });

  it('cannot acknowledge an event before its own transaction commits', async () => {
    const queue = await openRabbitmq();
    const beforeCommit = vi.fn().mockRejectedValueOnce(new Error('the audit log is full'));
    const request = { consumer: 'audit', event: { id: '1', type: 'request', payload: {} } };
    const { options } = acknowledging((call, ack) =>
      defer(() => app.get(InboxService).process(request, () => lastValueFrom(call).then(ack).then(beforeCommit))),
    );
    const shipping = inboxController('shipping', on('order.placed'));
    const { app, committed } = await startConsumer(queue.consumer(), [shipping], options);
    await publish(queue, UNORDERED);
    await expect.poll(committed).toEqual(['audit', 'shipping']);
  });

  it('cannot acknowledge a type that one handler ignores while another waits for its guard', async () => {
    const queue = await openRabbitmq();
    const { ack, options } = acknowledging();
    const canActivate = () => vi.waitUntil(() => ack.mock.calls.length > 0, 25_000);
    const billing = inboxController('billing', on('order.placed'), { events: ['order.paid'] });
    const shipping = inboxController('shipping', on('order.placed'), PLACED, UseGuards({ canActivate }));
    shipping.work.mockRejectedValueOnce(new Error('out of stock'));
    const { committed } = await startConsumer(queue.consumer(), [billing, shipping], options);
    await publish(queue, UNORDERED);
    await expect.poll(committed).toEqual(['shipping']);
  });
});

describe('a parked message is redriven through an interceptor', () => {
  /** A redrive must not wait for the notification that a transaction has ended. */
  function fakeImmediates() {
    vi.useFakeTimers({ toFake: ['setImmediate'] });
    onTestFinished(() => void vi.runAllTimers().useRealTimers());
  }

  async function redrive(queue: Queue, around?: Around) {
    const shipping = inboxController('shipping', on('order.placed'));
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const { parked, committed } = await startConsumer(queue.consumer(), [shipping], acknowledging(around).options);
    const event = await publish(queue, UNORDERED);
    await expect.poll(() => parked.list()).toHaveLength(1);
    shipping.work.mockReset();
    expect((await parked.redrive()).processed).toHaveLength(1);
    expect(await committed()).toEqual(['shipping']);
    expect(shipping.work).toHaveBeenCalledOnce();
    const context = shipping.work.mock.calls[0]?.[0];
    expect(context).toBeInstanceOf(ParkedMessageContext);
    return { event, context };
  }

  it.skipIf(rabbitmq.mayLack)('that acknowledges it afterwards, with one call of the handler', async () => {
    await redrive(await openRabbitmq());
  });

  it.skipIf(rabbitmq.mayLack)('that reads the message before the handler', async () => {
    const queue = await openRabbitmq();
    const { event, context } = await redrive(queue, (call, _, context) => {
      const [message, channel] = context.getArgs();
      return call.pipe(tap(() => channel.ack(message)));
    });
    expect(context.getPattern()).toBe('order.placed');
    expect(context.getMessage()).toMatchObject({
      content: Buffer.from(JSON.stringify(event.payload)),
      fields: { exchange: queue.place, routingKey: 'order.placed' },
      properties: { messageId: event.id, headers: { cloudEvents_id: event.id } },
    });
    expect(context.getArgByIndex(0)).toBe(context.getMessage());
    for (const name of Object.getOwnPropertyNames(RmqContext.prototype)) expect(context[name]).toBeTypeOf('function');
  });

  it.skipIf(rabbitmq.mayLack)('that acknowledges and then fails, without a second call of the handler', async () => {
    const queue = await openRabbitmq();
    const { options } = acknowledging((call, ack) =>
      concat(
        call.pipe(tap(ack)),
        throwError(() => new Error('too slow')),
      ),
    );
    const shipping = inboxController('shipping', on('order.placed'));
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const { parked } = await startConsumer(queue.consumer(), [shipping], options);
    await publish(queue, UNORDERED);
    await expect.poll(() => parked.list()).toHaveLength(1);
    shipping.work.mockReset();
    expect((await parked.redrive()).processed).toHaveLength(1);
    expect(await parked.list()).toEqual([]);
    expect(shipping.work).toHaveBeenCalledOnce();
  });

  it.skipIf(rabbitmq.mayLack)(
    "that acknowledges, without a second call after the handler's own TypeError",
    async () => {
      const queue = await openRabbitmq();
      const shipping = inboxController('shipping', on('order.placed'));
      shipping.work.mockRejectedValue(new TypeError('fetch failed'));
      const { parked } = await startConsumer(queue.consumer(), [shipping], acknowledging().options);
      await publish(queue, UNORDERED);
      await expect.poll(() => parked.list()).toHaveLength(1);
      shipping.work.mockClear();
      expect((await parked.redrive()).failed).toHaveLength(1);
      expect(shipping.work).toHaveBeenCalledOnce();
    },
  );

  it.skipIf(rabbitmq.mayLack).each([
    ['hides', () => undefined],
    ['rejects it after', (context: RmqContext) => reject(context)],
  ])('that %s a rollback of its own transaction, and stays parked', async (_, onError) => {
    const queue = await openRabbitmq();
    const request = { consumer: 'audit', event: { id: '1', type: 'request', payload: {} } };
    const { interceptor } = acknowledging((call, _ack, context) => {
      if (context instanceof RmqContext) return call;
      const audited = () => lastValueFrom(call).then(() => Promise.reject(new Error('the audit log is full')));
      return defer(() => app.get(InboxService).process(request, audited)).pipe(
        catchError(() => {
          onError(context);
          return EMPTY;
        }),
      );
    });
    const shipping = inboxController('shipping', on('order.placed'));
    UseInterceptors(interceptor)(shipping);
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const { app, parked, committed } = await startConsumer(queue.consumer(), [shipping]);
    await publish(queue, UNORDERED);
    await expect.poll(() => parked.list()).toHaveLength(1);
    shipping.work.mockReset();
    fakeImmediates();
    expect((await parked.redrive()).failed).toHaveLength(1);
    expect(await committed()).toEqual([]);
    expect(await parked.list()).toMatchObject([{ error: expect.stringContaining('rolled back') }]);
  });

  it.skipIf(rabbitmq.mayLack)('that commits its own transaction under fake timers', async () => {
    const queue = await openRabbitmq();
    const request = { consumer: 'audit', event: { id: '1', type: 'request', payload: {} } };
    const { options } = acknowledging((call, _ack, context) =>
      context instanceof RmqContext
        ? call
        : defer(() => app.get(InboxService).process(request, () => lastValueFrom(call))),
    );
    const shipping = inboxController('shipping', on('order.placed'));
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const { app, parked } = await startConsumer(queue.consumer(), [shipping], options);
    await publish(queue, UNORDERED);
    await expect.poll(() => parked.list()).toHaveLength(1);
    shipping.work.mockReset();
    fakeImmediates();
    expect((await parked.redrive()).processed).toHaveLength(1);
  });
});

describe.skipIf(rabbitmq.mayLack)('a parked message is redriven to a handler', () => {
  async function redrive(work: (context: RmqContext) => unknown) {
    const queue = await openRabbitmq();
    const shipping = inboxController('shipping', on('order.placed'));
    shipping.work.mockRejectedValue(new Error('out of stock'));
    const { parked } = await startConsumer(queue.consumer(), [shipping]);
    await publish(queue, UNORDERED);
    await expect.poll(() => parked.list()).toHaveLength(1);
    shipping.work.mockReset().mockImplementation(work);
    const result = await parked.redrive();
    expect(shipping.work).toHaveBeenCalledOnce();
    return result;
  }

  it('that sends no mail for a redelivery, if the context has a message', async () => {
    const sendMail = vi.fn();
    await redrive((context) => context.getMessage?.().fields.redelivered || sendMail());
    expect(sendMail).toHaveBeenCalledOnce();
  });

  it('that returns it to the queue, and stays parked', async () => {
    const { failed } = await redrive((context) => context.getChannelRef().nack(context.getMessage(), false, true));
    expect(failed).toHaveLength(1);
  });
});

const reject = (context: RmqContext) => context.getChannelRef().nack(context.getMessage(), false, false);

import { type CallHandler, type ExecutionContext, UseGuards, UseInterceptors } from '@nestjs/common';
import { of } from 'rxjs';
import { describe, expect, it, vi } from 'vitest';
import { inboxController, on, PLACED, publish, type Queue, startConsumer, UNORDERED } from './consumer.js';

export interface SettlingSubject<Context> {
  readonly name: string;
  readonly mayLack: boolean;
  open(): Promise<Queue>;
  acknowledge(context: Context): unknown;
  readonly rejections: Readonly<Record<string, (context: Context) => unknown>>;
}

/** Only the inbox settles the message of an inbox handler. */
export function describeApplicationCode<Context>(subject: SettlingSubject<Context>): void {
  const { name, mayLack, open, acknowledge, rejections } = subject;

  async function start(parkAfter: number) {
    const queue = await open();
    const shipping = inboxController('shipping', on(queue.pattern));
    const consumer = await startConsumer(queue.consumer(), [shipping], { parkAfter });
    return { queue, work: shipping.work, ...consumer };
  }

  describe.skipIf(mayLack)(`on ${name}, application code`, () => {
    it('cannot lose an event by acknowledging it before a failure', async () => {
      const { queue, work, close } = await start(1000);
      work.mockImplementation(async (context) => {
        await acknowledge(context);
        throw new Error('out of stock');
      });
      await publish(queue, UNORDERED);
      await expect.poll(() => work.mock.settledResults[0]?.type).toBe('rejected');
      await close();
      await expect.poll(queue.remaining).toBeGreaterThan(0);
    });

    it.each(Object.entries(rejections))('fails the attempt with %s, also in a redrive', async (_, reject) => {
      const { queue, work, parked, committed } = await start(2);
      work.mockImplementation(reject);
      await publish(queue, UNORDERED);
      await expect.poll(() => parked.list()).toMatchObject([{ error: expect.stringContaining('NonRetryableError') }]);
      expect((await parked.redrive()).failed).toHaveLength(1);
      expect(await committed()).toEqual([]);
      work.mockImplementation(acknowledge);
      expect((await parked.redrive()).processed).toHaveLength(1);
      expect(work).toHaveBeenCalledTimes(4);
      await expect.poll(queue.remaining).toBe(0);
    });

    it('has a message parked that its guard or interceptor acknowledges and stops', async () => {
      const contextOf = (host: ExecutionContext) => host.switchToRpc().getContext<Context>();
      const canActivate = vi.fn(async (_: ExecutionContext) => true);
      canActivate.mockImplementationOnce(async (host) => {
        await acknowledge(contextOf(host));
        return false;
      });
      const intercept = async (host: ExecutionContext, _: CallHandler) => of(await acknowledge(contextOf(host)));
      const queue = await open();
      const shipping = inboxController('shipping', on(queue.pattern), PLACED, UseGuards({ canActivate }));
      UseInterceptors({ intercept })(shipping);
      const { parked } = await startConsumer(queue.consumer(), [shipping]);
      await publish(queue, UNORDERED);
      await expect.poll(() => parked.list()).toMatchObject([{ error: expect.stringContaining('return early') }]);
      await expect.poll(queue.remaining).toBe(0);
    });
  });
}

import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import type { Channel } from './inbox-channel.js';

/**
 * Leaves the end of a consumer to the close of its channel. A cancel would activate the queue's standby while this process
 * still holds earlier messages, whereas the close returns those in the same step. For its caller, a deferred cancel works
 * like a real one: no further message is delivered, and running handlers can still acknowledge and publish.
 *
 * @param defers is called for each cancel of a later consumer. It must return true only if the channel is about to close.
 */
export function deferCancel(channel: Channel, defers: (queue: string) => boolean): void {
  const queueByTag = new Map<string, string>();
  wrapRequiredMethod(channel, 'consume', (consume) => async (queue, ...others) => {
    const reply = await consume(queue, ...others);
    queueByTag.set(reply.consumerTag, queue);
    return reply;
  });
  wrapRequiredMethod(channel, 'cancel', (cancel) => async (consumerTag, ...others) => {
    const queue = queueByTag.get(consumerTag);
    if (queue !== undefined && defers(queue)) return channel.registerConsumer(consumerTag, () => undefined);
    queueByTag.delete(consumerTag);
    return cancel(consumerTag, ...others);
  });
}

import { EventEmitter } from 'node:events';
import { describe, expect, it, vi } from 'vitest';
import { ConfirmingChannel } from '../../../libs/outbox/src/brokers/rabbitmq/confirming-channel.js';

/** A channel that returns the body `lost`, and then confirms all messages at once, as RabbitMQ sometimes does. */
function openChannel(): ConfirmingChannel {
  const channel = new EventEmitter();
  const publish = (_: string, routingKey: string, body: Buffer, properties: object, confirm: (error: null) => void) => {
    if (String(body) === 'lost') queueMicrotask(() => channel.emit('return', { fields: { routingKey }, properties }));
    setImmediate(confirm, null);
  };
  const parts = [new EventEmitter(), Object.assign(channel, { publish }), new AbortController(), vi.fn()];
  return Reflect.construct(ConfirmingChannel, parts);
}

describe('two messages with one id that RabbitMQ confirms together', () => {
  it.each(['another', 'the same'])('each get their own outcome, with %s routing key', async (routingKey) => {
    const channel = openChannel();
    const confirmations = await Promise.all([
      channel.publish('orders', 'the same', Buffer.from('queued'), 'e1', {}),
      channel.publish('orders', routingKey, Buffer.from('lost'), 'e1', {}),
    ]);
    expect(confirmations).toMatchObject([{ kind: 'accepted' }, { kind: 'unroutable' }]);
  });
});

/** The methods of an amqplib channel that settle a message. */
export type SettlingChannel = Record<'ack' | 'nack' | 'reject', (message: object, ...flags: unknown[]) => void>;

/** Ignores a second settlement, for which RabbitMQ would close the channel. A guard may settle a message before the inbox. */
export function settleOnce(channel: SettlingChannel): void {
  const settled = new WeakSet<object>();
  for (const method of ['ack', 'nack', 'reject'] as const) {
    const settle = channel[method].bind(channel);
    channel[method] = (message, ...flags) => {
      if (!settled.has(message)) settle(message, ...flags);
      settled.add(message);
    };
  }
}

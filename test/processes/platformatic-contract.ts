import assert from 'node:assert/strict';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { KafkaTransport, type KafkaTransportOptions } from 'nestjs-transactional-outbox/kafka';
import { platformaticProducer } from 'nestjs-transactional-outbox/kafka/platformatic';
import { transportContract } from 'nestjs-transactional-outbox/testing/transport-contract';

// Runs the transport contract against the brokers in the arguments. Sends the parent the title of each case that has
// passed, or a number to ask for that many records of the topic.

const brokers = process.argv.slice(2);
const open = (bootstrapBrokers: string[], options?: Partial<KafkaTransportOptions>): KafkaTransport =>
  new KafkaTransport({ kafka: platformaticProducer({ clientId: 'contract', bootstrapBrokers }), ...options });

await assert.rejects(new KafkaTransport({ kafka: { brokers } }).connect(), /could not load "kafkajs"/);

const cases = transportContract({
  // Above the topic's limit, so that the broker itself rejects the spoiled event.
  open: () => open(brokers, { maxMessageBytes: 2_000_000 }),
  openUnreachable: () => open(['127.0.0.1:1']),
  openRouted: (route) => open(brokers, { topic: (event) => route(event, 'outbox.event.order') }),
  async withSilenceable(work) {
    const sockets: Socket[] = [];
    // The documented message of this channel.
    subscribe('net.client.socket', (message) => sockets.push((message as { socket: Socket }).socket));
    await work(open(brokers), () => {
      for (const socket of sockets) socket.write = () => true;
    });
  },
  spoil: (event) => ({ ...event, envelope: { ...event.envelope, payload: 'x'.repeat(1_100_000) } }),
  async take(count) {
    process.send?.(count);
    const [events] = await once(process, 'message');
    return events;
  },
});
for (const { title, run } of cases) {
  await run();
  process.send?.(title);
}

import { fileURLToPath } from 'node:url';
import type { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { build } from 'rolldown';

/** RabbitmqTransport linked against amqplib 0.10.5, the oldest version in the peer range. */
export async function loadTransportWithOldAmqplib(): Promise<typeof RabbitmqTransport> {
  const file = fileURLToPath(new URL('.tmp/old-amqplib-transport.mjs', import.meta.url));
  await build({
    input: fileURLToPath(new URL('../../libs/outbox/src/brokers/rabbitmq/index.ts', import.meta.url)),
    platform: 'node',
    external: [/^@nestjs\//],
    resolve: { alias: { amqplib: 'amqplib-0.10' } },
    logLevel: 'silent',
    output: { file },
  });
  return (await import(file)).RabbitmqTransport;
}

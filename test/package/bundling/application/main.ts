import { once } from 'node:events';
import { NestFactory } from '@nestjs/core';
import { ClientKafka, Transport } from '@nestjs/microservices';
import { ExpressAdapter } from '@nestjs/platform-express';
import { enableInboxRoutes } from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { ShopModule } from './shop.module.js';

/** The transport replaces a ClientKafka that does not wait for acknowledgements, and refuses a subclass. Neither connects. */
function checkKafkaClients(): void {
  class OwnClient extends ClientKafka {}
  for (const [name, Client] of Object.entries({ "Nest's client": ClientKafka, 'a subclass': OwnClient })) {
    process.stdout.write(`checking ${name}\n`);
    try {
      new ClientProxyTransport({ client: new Client({ send: { acks: 0 } }) });
    } catch (error) {
      process.stdout.write(`${Object(error).message}\n`);
    }
  }
}

/** With `--kafka-server`, it connects a Kafka server with Nest's defaults, which can lose events. */
async function main(): Promise<void> {
  const app = await NestFactory.create(ShopModule, new ExpressAdapter(), { logger: ['error', 'warn'] });
  enableInboxRoutes(app);
  if (process.argv.includes('--kafka-server')) app.connectMicroservice({ transport: Transport.KAFKA, options: {} });
  checkKafkaClients();
  await app.listen(0, '127.0.0.1');
  process.stdout.write(`listening on ${await app.getUrl()}\n`);
  await once(process, 'SIGTERM');
  await app.close();
}

void main();

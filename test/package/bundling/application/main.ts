import { once } from 'node:events';
import { NestFactory } from '@nestjs/core';
import { Transport } from '@nestjs/microservices';
import { ExpressAdapter } from '@nestjs/platform-express';
import { enableInboxRoutes } from 'nestjs-transactional-outbox';
import { ShopModule } from './shop.module.js';

/** With `--kafka-server`, it connects a Kafka server with Nest's defaults, which can lose events. */
async function main(): Promise<void> {
  const app = await NestFactory.create(ShopModule, new ExpressAdapter(), { logger: ['error', 'warn'] });
  enableInboxRoutes(app);
  if (process.argv.includes('--kafka-server')) app.connectMicroservice({ transport: Transport.KAFKA, options: {} });
  await app.listen(0, '127.0.0.1');
  process.stdout.write(`listening on ${await app.getUrl()}\n`);
  await once(process, 'SIGTERM');
  await app.close();
}

void main();

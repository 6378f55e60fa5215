import { Logger, ValidationPipe } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { enableInboxRoutes } from 'nestjs-transactional-outbox';
import { AppModule } from './app.module.js';

const app = await NestFactory.create(AppModule);
// Keeps the raw body, which a webhook's signature covers.
enableInboxRoutes(app);
app.useGlobalPipes(new ValidationPipe({ whitelist: true, forbidNonWhitelisted: true, transform: true }));
// Lets running listeners finish before the process ends.
app.enableShutdownHooks();
await app.listen(process.env.PORT ?? 3000, '127.0.0.1');
Logger.log(`listening on ${await app.getUrl()}`, 'Orders');

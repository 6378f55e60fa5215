import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { AppModule } from './app.module';

async function bootstrap(): Promise<void> {
  const app = await NestFactory.create<NestFastifyApplication>(AppModule, new FastifyAdapter(), { rawBody: true });
  app.useBodyParser('application/cloudevents+json', { bodyLimit: 1_048_576 });
  // Before Nest 12, useBodyParser() removes the default JSON parser.
  app.useBodyParser('application/json', { bodyLimit: 1_048_576 }, (_request, body, done) =>
    done(null, JSON.parse(body.toString())),
  );
  app.enableShutdownHooks();
  await app.listen(Number(process.env.PORT), '127.0.0.1');
}
void bootstrap();

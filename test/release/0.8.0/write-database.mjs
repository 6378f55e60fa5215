// Adds messages that were parked without being decoded to the data of the earlier writers. They arrive through RabbitMQ,
// and exceed Nest's `maxMessageSize`. The consumers are this script's own, so the earlier data stays as it is.
import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Controller } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import amqp from 'amqplib';
import * as library from 'nestjs-transactional-outbox';

const RABBITMQ_URL = process.env.RABBITMQ_URL ?? 'amqp://guest:guest@127.0.0.1:5672';
const QUEUE = 'outbox-release-fixture';
const TYPE = 'document.scanned';
const CONSUMERS = ['ocr', 'preview'];
const TEXT = 'Größe 😀 '.repeat(200);

const controllers = CONSUMERS.map((consumer) => {
  class Handlers {
    handle() {
      throw new Error('An oversized message has reached its handler.');
    }
  }
  const decorators = [EventPattern(TYPE), library.Inbox(consumer, { events: [TYPE], ordered: true })];
  const descriptor = Object.getOwnPropertyDescriptor(Handlers.prototype, 'handle');
  const decorated = Reflect.decorate(decorators, Handlers.prototype, 'handle', descriptor);
  Object.defineProperty(Handlers.prototype, 'handle', decorated);
  Controller()(Handlers);
  return Handlers;
});

const imports = [
  TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
  library.InboxModule.forRoot({}),
];
const app = (await Test.createTestingModule({ imports, controllers }).compile()).createNestMicroservice({
  transport: Transport.RMQ,
  options: {
    urls: [RABBITMQ_URL],
    queue: QUEUE,
    queueOptions: { autoDelete: true },
    noAck: false,
    prefetchCount: 1,
    maxMessageSize: 1024,
    deserializer: new library.CloudEventDeserializer(),
  },
});
await app.listen();

const channel = await (await amqp.connect(RABBITMQ_URL)).createChannel();
const attributes = (id) => ({ specversion: '1.0', id, source: '/scanner', type: TYPE });
const json = (value) => Buffer.from(JSON.stringify(value));

function sendWithHeaders(id, body) {
  const headers = Object.entries(attributes(id)).map(([name, value]) => [`cloudEvents_${name}`, value]);
  channel.sendToQueue(QUEUE, body, { contentType: 'application/json', headers: Object.fromEntries(headers) });
}

sendWithHeaders('with-headers', json({ text: TEXT }));
// The id and the type are only in the body, so the row has neither.
channel.sendToQueue(QUEUE, json({ ...attributes('without-headers'), data: { text: TEXT } }), {
  contentType: 'application/cloudevents+json',
});
sendWithHeaders('not-json', Buffer.alloc(2048, Buffer.from([0, 255])));

const parked = app.get(library.ParkedMessageService);
for (const consumer of CONSUMERS) {
  while ((await parked.list({ consumer })).length < 3) await wait(20);
}
await app.close();
process.exit(0);

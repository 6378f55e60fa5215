// The baselines of remote-shops.ts: the same clients and servers, without the library.
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { Body, Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { request } from 'undici';
import { handWrittenOver, type Row } from './hand-written-shop.js';
import { NATS_URL, type StartShop } from './job.js';

export const startHandWrittenOverHttp: StartShop = handWrittenOver(async (receive) => {
  @Controller()
  class Receiver {
    @Post()
    async onPlaced(@Body() row: Row): Promise<void> {
      await receive(row);
    }
  }
  @Module({ controllers: [Receiver] })
  class ReceiverModule {}

  const app = await NestFactory.create(ReceiverModule, { logger: ['error'] });
  await app.listen(0, '127.0.0.1');
  const url = await app.getUrl();
  const headers = { 'content-type': 'application/json' };
  return {
    async send(row) {
      const { statusCode, body } = await request(url, { method: 'POST', headers, body: JSON.stringify(row) });
      await body.dump();
      if (statusCode >= 300) throw new Error(`the hand-written route responded ${statusCode}`);
    },
  };
});

export const startHandWrittenOverNats: StartShop = handWrittenOver(async (receive) => {
  const stream = `outbox_bench_${process.pid}`;
  const nats = await connect({ servers: NATS_URL });
  const { streams, consumers } = await jetstreamManager(nats);
  await streams.add({ name: stream, subjects: [stream] });
  await consumers.add(stream, { durable_name: 'shipping', ack_policy: 'explicit' });
  const client = jetstream(nats);
  const consumer = await client.consumers.get(stream, 'shipping');
  await consumer.consume({ callback: (message) => void receive(message.json<Row>()).then(() => message.ack()) });
  return { send: (row) => client.publish(stream, JSON.stringify(row)), close: () => streams.delete(stream) };
});

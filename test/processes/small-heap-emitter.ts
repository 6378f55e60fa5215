import 'reflect-metadata';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { IsInt, IsString } from 'class-validator';
import {
  AggregateId,
  createEvent,
  eventSchema,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { z } from 'zod';

// Emits a list of COUNT events of 300 bytes, or else one event with many invalid lines. Says `outcome <count or error>`.

const { DATABASE, COUNT } = process.env;

@OutboxEvent('item.imported', { aggregate: 'item' })
class Imported {
  @AggregateId() @IsString() id: string;
  @IsString() name: string;
  @IsString() text: string;
  @IsInt() count: number;
  @IsInt() cents: number;
}

const lines = z.array(z.object({ sku: z.string(), count: z.number(), cents: z.number() }));

@OutboxEvent('order.placed', { aggregate: 'order', aggregateId: 'id' })
class Placed extends eventSchema(z.object({ id: z.string(), lines })) {}

@Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE }),
    OutboxModule.forRoot({ destinations: {}, routes: [{ events: [Imported, Placed], to: [] }] }),
  ],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error'] });
const outbox = app.get(OutboxService);
const events = COUNT
  ? Array.from({ length: Number(COUNT) }, (_, count) =>
      createEvent(Imported, { id: `item-${count}`, name: 'lamp', text: 'x'.repeat(230), count, cents: 1 }),
    )
  : createEvent(Placed, { id: '1', lines: Array(340_000).fill({}) });
const outcome = await outbox
  .transaction(() => outbox.emit(events, { dedupeKey: 'import' }))
  .then(({ length }) => length, String);
process.stdout.write(`outcome ${outcome}\n`);
await app.close();

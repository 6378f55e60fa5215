import 'reflect-metadata';
import { Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { EventPattern, Transport } from '@nestjs/microservices';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { TypeOrmModule } from '@nestjs/typeorm';
import { Type } from 'class-transformer';
import { IsInt, IsOptional, IsString, ValidateNested } from 'class-validator';
import {
  enableInboxRoutes,
  eventSchema,
  Inbox,
  InboxEvent,
  InboxModule,
  type InboxSource,
  OutboxEvent,
} from 'nestjs-transactional-outbox';
import * as v from 'valibot';
import { z } from 'zod';

// Validates orders with three libraries, on PLATFORM and on the RabbitMQ queue QUEUE. Says `listens <url>`.

const { DATABASE, PLATFORM, RABBITMQ, QUEUE } = process.env;

class Line {
  @IsString() sku: string;
  @IsInt() count: number;
  @IsInt() cents: number;
}

@OutboxEvent('class-validator', { aggregate: 'order', aggregateId: 'id' })
class WithRules {
  @IsString() id: string;
  @IsOptional() @ValidateNested({ each: true }) @Type(() => Line) lines?: Line[];
  @IsOptional() @IsInt({ each: true }) readings?: number[];
}

const zodOrder = z.object({
  id: z.string(),
  lines: z.array(z.object({ sku: z.string(), count: z.number(), cents: z.number() })).optional(),
  readings: z.array(z.number()).optional(),
});

@OutboxEvent('zod', { aggregate: 'order', aggregateId: 'id' })
class WithZod extends eventSchema(zodOrder) {}

const valibotOrder = v.object({
  id: v.string(),
  lines: v.optional(v.array(v.object({ sku: v.string(), count: v.number(), cents: v.number() }))),
  readings: v.optional(v.array(v.number())),
});

@OutboxEvent('valibot', { aggregate: 'order', aggregateId: 'id' })
class WithValibot extends eventSchema(valibotOrder) {}

const Order = InboxEvent(WithRules, WithZod, WithValibot);
const source: InboxSource = { read: ({ json }) => ({ id: json.id, type: json.type, payload: json.data }) };

@Controller()
class Orders {
  @Post('events')
  @Inbox('route')
  fromRoute(@Order _order: object): string {
    return 'applied';
  }

  @Post('source')
  @Inbox('source', { source })
  fromSource(@Order _order: object): string {
    return 'applied';
  }
}

@Controller()
class Queue {
  @EventPattern<string[]>(['class-validator', 'zod', 'valibot'])
  @Inbox('broker', { ordered: 'arrival-per-process' })
  fromBroker(@Order _order: object): string {
    return 'applied';
  }
}

@Module({
  imports: [TypeOrmModule.forRoot({ type: 'postgres', url: DATABASE }), InboxModule.forRoot({ allowUnsigned: true })],
  controllers: RABBITMQ ? [Queue] : [Orders],
})
class AppModule {}

const adapter = PLATFORM === 'fastify' ? new FastifyAdapter() : new ExpressAdapter();
const app = await NestFactory.create(AppModule, adapter, { logger: ['error'] });
enableInboxRoutes(app);
if (RABBITMQ) {
  const options = { urls: [RABBITMQ], queue: QUEUE, noAck: false, prefetchCount: 1 };
  app.connectMicroservice({ transport: Transport.RMQ, options });
}
await app.listen(0, '127.0.0.1');
await app.startAllMicroservices();
process.stdout.write(`listens ${await app.getUrl()}\n`);

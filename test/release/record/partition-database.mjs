// Partitions the event log of the database at DATABASE_URL. write-fixtures.ts runs it.
import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, PartitionService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';

const imports = [
  TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
  OutboxModule.forRoot({
    destinations: { memory: { transport: new MemoryTransport() } },
    routes: [{ events: ['order.step'], to: ['memory'] }],
    dispatcher: { schedule: false },
  }),
];
const app = await (await Test.createTestingModule({ imports }).compile()).init();
await app.get(PartitionService).partition();
await app.close();

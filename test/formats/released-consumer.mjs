import 'reflect-metadata';
import { Controller, Module, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';

// Serves an inbox route with the library at LIBRARY, and prints its URL.

const { enableInboxRoutes, Inbox, InboxModule } = await import(process.env.LIBRARY);

class Events {
  async receive() {
    // The inbox's record is the only effect.
  }
}
const receive = Object.getOwnPropertyDescriptor(Events.prototype, 'receive');
const decorated = Reflect.decorate([Post('events'), Inbox('events')], Events.prototype, 'receive', receive);
Object.defineProperty(Events.prototype, 'receive', decorated);
Controller()(Events);

class Consumer {}
Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE }),
    InboxModule.forRoot({ secret: process.env.SECRET }),
  ],
  controllers: [Events],
})(Consumer);

const app = await NestFactory.create(Consumer, { logger: ['error'] });
enableInboxRoutes(app);
await app.listen(0, '127.0.0.1');
process.stdout.write(`${await app.getUrl()}\n`);

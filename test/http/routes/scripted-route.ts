import {
  type ArgumentsHost,
  applyDecorators,
  type CallHandler,
  Controller,
  type ExecutionContext,
  type INestApplication,
  Post,
  Res,
} from '@nestjs/common';
import { Inbox, InboxTransaction, OutboxService } from 'nestjs-transactional-outbox';
import { defer, lastValueFrom, type Observable } from 'rxjs';
import { EntityManager } from 'typeorm';

/** What the responses of Express and Fastify have in common. */
export interface Reply {
  status(code: number): Reply;
  send(body: unknown): unknown;
}

export const NOTHING = { shipments: 0, records: 0 };
export const ONCE = { shipments: 1, records: 1 };

/** An inbox route that writes a shipment, and then runs `finish`. */
export function route(finish: (reply: Reply) => unknown = () => undefined, ...decorators: MethodDecorator[]) {
  @Controller()
  class Shipping {
    @Post('events')
    @Inbox('shipping')
    @applyDecorators(...decorators)
    async take(@InboxTransaction() manager: EntityManager, @Res({ passthrough: true }) reply: Reply) {
      await manager.query('insert into shipments default values');
      return finish(reply);
    }
  }
  return [Shipping];
}

export function interceptor(intercept: (next: CallHandler, reply: Reply) => Observable<unknown>) {
  return {
    intercept: (context: ExecutionContext, next: CallHandler) => intercept(next, context.switchToHttp().getResponse()),
  };
}

export function filter(respond: (reply: Reply) => unknown) {
  return { catch: (_: unknown, host: ArgumentsHost) => respond(host.switchToHttp().getResponse()) };
}

/** Adds a global interceptor whose transaction the handler joins. `beforeCommit` runs after the handler. */
export function inTransaction(app: INestApplication, beforeCommit: () => unknown = () => undefined): void {
  const work = async (next: CallHandler) => {
    const result = await lastValueFrom(next.handle());
    await beforeCommit();
    return result;
  };
  app.useGlobalInterceptors(interceptor((next) => defer(() => app.get(OutboxService).transaction(() => work(next)))));
}

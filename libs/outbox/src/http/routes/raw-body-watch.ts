import { Logger } from '@nestjs/common';
import type { AbstractHttpAdapter, HttpAdapterHost } from '@nestjs/core';
import { hasInboxParser } from './enable-inbox-routes.js';
import { hasBodyParser } from './express-routes.js';

/**
 * Finds out whether Express will discard the bytes of request bodies. Nest passes its `rawBody` option only to the adapter's
 * `registerParserMiddleware`, so that call is observed. A testing module has no adapter yet, and is not checked.
 */
export class RawBodyWatch {
  private discardsBodies = false;

  constructor({ httpAdapter }: HttpAdapterHost) {
    if (httpAdapter?.getType() === 'express') this.observe(httpAdapter);
  }

  /** @param routes the inbox's HTTP routes, as `Class.method`. */
  warnAbout(routes: readonly string[]): void {
    if (!this.discardsBodies || routes.length === 0) return;
    new Logger('Inbox').warn(
      `The application does not keep raw request bodies, so ${routes.join(', ')} will respond 503. Call enableInboxRoutes(app) before the application listens.`,
    );
  }

  private observe(adapter: AbstractHttpAdapter): void {
    const register = adapter.registerParserMiddleware;
    adapter.registerParserMiddleware = (prefix?: string, rawBody?: boolean): unknown => {
      // A parser of the application may keep the bytes itself.
      this.discardsBodies = !rawBody && !hasInboxParser(adapter) && !hasBodyParser(adapter);
      return register.call(adapter, prefix, rawBody);
    };
  }
}

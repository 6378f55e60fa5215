import { Logger } from '@nestjs/common';
import type { AbstractHttpAdapter, HttpAdapterHost } from '@nestjs/core';
import { ConfigurationError } from '../../core/support/errors.js';
import { wrapMethod } from '../../core/support/wrap-method.js';
import type { WebhookVerifierOptions } from '../../formats/webhook-verifier.js';
import { hasInboxParser } from './enable-inbox-routes.js';
import { hasBodyParser } from './express-routes.js';

/**
 * Without verification, any client that reaches a route could forge events.
 *
 * @throws ConfigurationError if there is a route, and neither `secret` nor `allowUnsigned` is set.
 */
export function refuseUnverifiableRoutes(
  routes: readonly string[],
  { secrets, requireSignature }: WebhookVerifierOptions,
): void {
  const [route] = routes;
  if (route === undefined || secrets.length > 0 || !requireSignature) return;
  throw new ConfigurationError(
    `${route} receives events over HTTP, and InboxModule has no "secret" to verify them with. Set the Standard Webhooks secret of the senders, or set allowUnsigned: true if only trusted senders can reach this application.`,
  );
}

const STRUCTURED = 'application/cloudevents+json';

interface ParserRegistry {
  hasContentTypeParser(type: string): boolean;
}

/**
 * Fastify responds 415 to a content type without a parser, and senders do not retry that. The inbox never sees such a
 * request, so it warns at startup. Express passes the request on, and the guard responds 503.
 */
export function warnAboutBodyParser({ httpAdapter }: HttpAdapterHost): void {
  const instance: unknown = httpAdapter?.getInstance();
  if (!isParserRegistry(instance) || hasInboxParser(httpAdapter) || instance.hasContentTypeParser(STRUCTURED)) return;
  new Logger('Inbox').warn(
    `Fastify has no parser for ${STRUCTURED} and will reject such events with 415. Call enableInboxRoutes(app) or app.useBodyParser('${STRUCTURED}') before the application listens.`,
  );
}

function isParserRegistry(instance: unknown): instance is ParserRegistry {
  return typeof (instance as Partial<ParserRegistry> | undefined)?.hasContentTypeParser === 'function';
}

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
    wrapMethod(adapter, 'registerParserMiddleware', (register, self, args) => {
      const [, rawBody] = args;
      // A parser of the application may keep the bytes itself.
      this.discardsBodies = !rawBody && !hasInboxParser(adapter) && !hasBodyParser(adapter);
      return register.apply(self, args);
    });
  }
}

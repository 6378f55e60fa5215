import { Logger } from '@nestjs/common';
import type { HttpAdapterHost } from '@nestjs/core';
import { ConfigurationError } from '../../core/support/errors.js';
import type { WebhookVerifierOptions } from '../../formats/webhook-verifier.js';
import { hasInboxParser } from './enable-inbox-routes.js';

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
    `Fastify has no parser for ${STRUCTURED} and will reject such events with 415. Call enableInboxRoutes(app), or app.useBodyParser('${STRUCTURED}', { bodyLimit }) with the inbox's "maxBodyBytes", before the application listens.`,
  );
}

function isParserRegistry(instance: unknown): instance is ParserRegistry {
  return typeof (instance as Partial<ParserRegistry> | undefined)?.hasContentTypeParser === 'function';
}

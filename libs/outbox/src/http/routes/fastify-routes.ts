import type { IncomingMessage } from 'node:http';
import type { AbstractHttpAdapter } from '@nestjs/core';
import { quoteRoundedNumbers } from '../../core/event/json.js';
import { ConfigurationError } from '../../core/support/errors.js';
import type { PlatformResponse } from '../../core/support/rewrite-status.js';
import { decodeText, isJson } from '../../formats/message.js';
import { withholdAcknowledgement } from './acknowledgement.js';
import type { AddRoute } from './express-routes.js';
import { decompress, headerOf, type InboundRequest, mediaTypeOfRequest, reportLargeBody } from './inbound-request.js';
import { parseOnFirstRead, UNPARSED } from './lazy-body.js';

type Parser = (request: InboundRequest, bytes: Buffer) => Promise<unknown>;
type JsonParser = (request: InboundRequest, text: string, done: (error: Error | null, body?: unknown) => void) => void;

type RequestHook = (request: { readonly raw: IncomingMessage }, reply: PlatformResponse) => Promise<void>;

interface Fastify {
  register(plugin: (scope: Fastify) => Promise<void>): unknown;
  removeAllContentTypeParsers(): void;
  addContentTypeParser(type: string, options: object, parser: Parser): void;
  getDefaultJsonParser(onProto: 'remove', onConstructor: 'remove'): JsonParser;
  addHook(name: 'onRequest', hook: RequestHook): void;
  addHook(
    name: 'onError',
    hook: (request: { readonly url: string }, reply: PlatformResponse, error: unknown) => Promise<void>,
  ): void;
}

const MEDIA_TYPE = /^[\w!#$%&'*+.^`|~-]+\/[\w!#$%&'*+.^`|~-]+\s*(;|$)/;

/** Returns a function that registers an inbox route in a plugin, because Fastify scopes parsers to plugins. */
export function fastifyRoutes(adapter: AbstractHttpAdapter): AddRoute {
  const root = adapter.getInstance<Fastify>();
  const parseJson = root.getDefaultJsonParser('remove', 'remove');

  return (register, { limit: bodyLimit }) => {
    if (bodyLimit === undefined) return register();
    const parser = bodyParser(parseJson, bodyLimit);
    root.register(async (scope) => {
      // Errors of middleware, the parser and request-scoped providers reach the global filters before any guard runs.
      prependRequestHook(scope, async ({ raw }, reply) => {
        if (raw.method !== 'OPTIONS') withholdAcknowledgement(reply);
      });
      scope.removeAllContentTypeParsers();
      scope.addContentTypeParser('*', { parseAs: 'buffer', bodyLimit }, parser);
      // Fastify responds 415 to a malformed content type before it looks for a parser.
      scope.addHook('onRequest', async ({ raw: { headers } }) => {
        if (!MEDIA_TYPE.test(headers['content-type'] ?? '')) delete headers['content-type'];
      });
      scope.addHook('onError', async ({ url }, _reply, error) => reportLargeBody(error, url, bodyLimit));
      adapter.setInstance(scope);
      try {
        register();
      } finally {
        adapter.setInstance(root);
      }
    });
    return undefined;
  };
}

/** `addHook()` would place it behind the hook that runs middleware, which NestFactory has already added. */
function prependRequestHook(scope: Fastify, hook: RequestHook): void {
  const key = Object.getOwnPropertySymbols(scope).find(({ description }) => description === 'fastify.hooks');
  if (key === undefined) {
    throw new ConfigurationError(
      'enableInboxRoutes() does not support this version of Fastify. Install the last one that worked.',
    );
  }
  Reflect.get(scope, key).onRequest.unshift(hook);
}

/** Keeps any body in `rawBody`. Also parses `body`, which the inbox does not read, so parse errors are not thrown. */
function bodyParser(parseJson: JsonParser, limit: number): Parser {
  return async (request, bytes) => {
    const rawBody = await decompress(bytes, headerOf(request, 'content-encoding'), limit);
    Object.assign(request, { rawBody });
    if (rawBody.length === 0 || !isJson(mediaTypeOfRequest(request))) return rawBody;
    const contentType = headerOf(request, 'content-type') ?? '';
    parseOnFirstRead(request, () => {
      const text = decodeText(rawBody, contentType);
      if (text === undefined) return rawBody;
      let body: unknown = rawBody;
      // Fastify's parser calls back synchronously.
      parseJson(request, quoteRoundedNumbers(text), (error, json) => {
        if (!error) body = json;
      });
      return body;
    });
    return UNPARSED;
  };
}

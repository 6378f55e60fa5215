import type { AbstractHttpAdapter } from '@nestjs/core';
import type { PlatformResponse } from '../../../runtime/index.js';
import { isJson } from '../../formats/media-type.js';
import { withholdAcknowledgement } from './acknowledgement.js';
import { type InboundRequest, mediaTypeOfRequest } from './inbound-request.js';

type Parser = (request: InboundRequest, body: Buffer, done: (error: Error | null, body?: unknown) => void) => void;

interface Fastify {
  register(plugin: (scope: Fastify) => Promise<void>): unknown;
  removeAllContentTypeParsers(): void;
  addContentTypeParser(type: string, options: object, parser: Parser): void;
  getDefaultJsonParser(onProto: 'remove', onConstructor: 'remove'): Parser;
  addHook(name: 'onError', hook: (request: unknown, reply: PlatformResponse) => Promise<void>): void;
}

/** Returns a function that registers an inbox route in a plugin, because Fastify scopes parsers to plugins. */
export function fastifyRoutes(adapter: AbstractHttpAdapter, bodyLimit: number) {
  const root = adapter.getInstance<Fastify>();
  // This affects only `request.body`. The inbox reads the raw bytes.
  const parseJson = root.getDefaultJsonParser('remove', 'remove');

  return (register: () => unknown): void => {
    root.register(async (scope) => {
      scope.removeAllContentTypeParsers();
      scope.addContentTypeParser('*', { parseAs: 'buffer', bodyLimit }, (request, rawBody, done) => {
        Object.assign(request, { rawBody });
        if (rawBody.length > 0 && isJson(mediaTypeOfRequest(request))) parseJson(request, rawBody, done);
        else done(null, rawBody);
      });
      // Errors of the parser reach the global filters before any guard runs.
      scope.addHook('onError', async (_request, reply) => withholdAcknowledgement(reply));
      adapter.setInstance(scope);
      try {
        register();
      } finally {
        adapter.setInstance(root);
      }
    });
  };
}

import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AbstractHttpAdapter } from '@nestjs/core';
import { withholdAcknowledgement } from './acknowledgement.js';

type Middleware = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;
type Method = 'post' | 'put' | 'patch' | 'all';

interface Router {
  readonly stack: { readonly name: string }[];
}

interface Express extends Record<Method, (path: unknown, ...middleware: Middleware[]) => void> {
  /** Express 4, where reading `router` throws. */
  readonly _router?: Router;
  readonly router: Router;
}

/** Returns a function that registers an inbox route and puts its parser ahead of the application's parsers. */
export function expressRoutes(adapter: AbstractHttpAdapter, limit: number) {
  const express = adapter.getInstance<Express>();
  const parsers: Middleware[] = [];
  // Obtains the parser of the application's own Express version without installing it globally.
  const collector = Object.create(adapter, { use: { value: (parser: Middleware) => parsers.push(parser) } });
  collector.useBodyParser('json', true, { type: ['application/json', 'text/json', '+json'], limit, strict: false });
  collector.useBodyParser('urlencoded', true, { limit, extended: true });
  adapter.use(((_request, _response, next) => next()) satisfies Middleware);
  const { stack } = express._router ?? express.router;
  const marker = stack.at(-1);

  return (register: () => unknown, method: Method, path: unknown): void => {
    const position = stack.findIndex(
      (layer) => layer === marker || /^(json|raw|text|urlencoded)Parser$/.test(layer.name),
    );
    express[method](path, watchResponse, ...parsers);
    stack.splice(position, 0, ...stack.splice(-1));
    register();
  };
}

/** Errors of parsers and middleware reach the global filters before any guard runs. */
const watchResponse: Middleware = (request, response, next) => {
  if (request.method !== 'OPTIONS') withholdAcknowledgement(response);
  next();
};

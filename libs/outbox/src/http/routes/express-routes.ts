import type { AbstractHttpAdapter } from '@nestjs/core';
import { withholdAcknowledgement } from './acknowledgement.js';
import { bodyParser, type Middleware } from './express-parser.js';

type Method = 'post' | 'put' | 'patch' | 'all';
type RegisterRoute = (register: () => unknown, limit: number, method: Method, path: unknown) => void;

interface Router {
  readonly stack: { readonly name: string }[];
}

interface Express extends Record<Method, (path: unknown, ...middleware: Middleware[]) => void> {
  /** Express 4, where reading `router` throws. */
  readonly _router?: Router;
  readonly router: Router;
}

const PARSER_NAME = /^(json|raw|text|urlencoded)Parser$/;

/** Whether one of Express's body parsers is registered. */
export function hasBodyParser(adapter: AbstractHttpAdapter): boolean {
  const express = adapter.getInstance<Express>();
  // Express 4 has no router until something is registered.
  const router = 'lazyrouter' in express ? express._router : express.router;
  return router?.stack.some(({ name }) => PARSER_NAME.test(name)) ?? false;
}

/** Returns a function that registers an inbox route and puts its parser ahead of the application's parsers. */
export function expressRoutes(adapter: AbstractHttpAdapter): RegisterRoute {
  const express = adapter.getInstance<Express>();
  adapter.use(((_request, _response, next) => next()) satisfies Middleware);
  const { stack } = express._router ?? express.router;
  const marker = stack.at(-1);

  return (register, limit, method, path) => {
    const position = stack.findIndex((layer) => layer === marker || PARSER_NAME.test(layer.name));
    express[method](path, watchResponse, bodyParser(adapter, limit));
    stack.splice(position, 0, ...stack.splice(-1));
    register();
  };
}

/** Errors of parsers and middleware reach the global filters before any guard runs. */
const watchResponse: Middleware = (request, response, next) => {
  if (request.method !== 'OPTIONS') withholdAcknowledgement(response);
  next();
};

import type { IncomingMessage, ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import type { AbstractHttpAdapter } from '@nestjs/core';
import { peekJson, quoteRoundedNumbers } from '../../core/event/json.js';
import { decodeText, FORM, isJson, mediaTypeOf } from '../../formats/message.js';
import { withholdAcknowledgement } from './acknowledgement.js';
import { decompress, reportLargeBody } from './inbound-request.js';
import { parseOnFirstRead } from './lazy-body.js';

type Method = 'post' | 'put' | 'patch' | 'all';
type RegisterRoute = (register: () => unknown, limit: number, method: Method, path: unknown) => void;

interface Router {
  readonly stack: { readonly name: string }[];
}

interface Express extends Record<Method, (path: unknown, ...middleware: Middleware[]) => void> {
  /** The router in Express 4, where reading `router` throws. */
  readonly _router?: Router;
  readonly router: Router;
}

const PARSER_NAME = /^(json|raw|text|urlencoded)Parser$/;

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

/** Blocks 2xx responses early, because parser and middleware errors reach the global filters before any guard. */
const watchResponse: Middleware = (request, response, next) => {
  if (request.method !== 'OPTIONS') withholdAcknowledgement(response);
  next();
};

interface Request extends Pick<IncomingMessage, 'headers' | 'method' | 'url'> {
  body?: unknown;
  rawBody?: Buffer;
}

type Middleware = (request: Request, response: ServerResponse, next: (error?: unknown) => void) => void;

const TEXT_TYPE = /^text\/|[/+]xml$/;

/** Keeps any body in `rawBody`. Also sets `body`, which the inbox does not read, so parse errors are not thrown. */
export function bodyParser(adapter: AbstractHttpAdapter, limit: number): Middleware {
  const rawParser = expressParser(adapter, 'raw', { limit, type: () => true });
  const formParser = expressParser(adapter, 'urlencoded', { limit, extended: true });

  async function keepBody(request: Request, response: ServerResponse): Promise<void> {
    const { headers } = request;
    if (headers['content-length'] === undefined && headers['transfer-encoding'] === undefined) {
      request.rawBody ??= Buffer.alloc(0);
    }
    await readUndecoded(rawParser, request, response);
    if (!Buffer.isBuffer(request.body)) return; // There is no body, or earlier middleware has read it.
    const bytes = await decompress(request.body, headers['content-encoding'], limit);
    const contentType = headers['content-type'] ?? '';
    const mediaType = mediaTypeOf(contentType);
    request.rawBody = bytes;
    request.body = bytes;
    if (isJson(mediaType)) parseOnFirstRead(request, () => parseJson(bytes, contentType));
    else if (mediaType === FORM) request.body = await parseForm(formParser, bytes, contentType, response);
    else if (TEXT_TYPE.test(mediaType)) request.body = decodeText(bytes, contentType) ?? bytes;
  }

  return (request, response, next) => {
    const fail = (error: unknown): void => {
      reportLargeBody(error, request.url, limit);
      next(error);
    };
    keepBody(request, response).then(() => next(), fail);
  };
}

/** Returns the bytes if they are not JSON. */
function parseJson(bytes: Buffer, contentType: string): unknown {
  const text = decodeText(bytes, contentType) ?? bytes.toString();
  const json = text === '' ? {} : peekJson(quoteRoundedNumbers(text));
  return json === undefined ? bytes : json;
}

/** Obtains a parser of the application's own Express version without installing it globally. */
function expressParser(adapter: AbstractHttpAdapter, type: 'raw' | 'urlencoded', options: object): Middleware {
  const parsers: Middleware[] = [];
  const collector = Object.create(adapter, { use: { value: (parser: Middleware) => parsers.push(parser) } });
  collector.useBodyParser(type, false, options);
  return parsers[0] as Middleware; // useBodyParser() calls use() once
}

/** Hides the content encoding from the parser, which rejects encodings that it does not know. */
function readUndecoded(parser: Middleware, request: Request, response: ServerResponse): Promise<void> {
  const { headers } = request;
  const encoding = headers['content-encoding'];
  if (encoding === undefined) return runMiddleware(parser, request, response);
  headers['content-encoding'] = 'identity';
  return runMiddleware(parser, request, response).finally(() => {
    headers['content-encoding'] = encoding;
  });
}

/** Parses a form from a new stream, because the request is consumed. Returns the bytes if parsing fails. */
function parseForm(parser: Middleware, bytes: Buffer, contentType: string, response: ServerResponse): Promise<unknown> {
  const headers = { 'content-type': contentType, 'content-length': String(bytes.length) };
  const copy: Request = Object.assign(Readable.from([bytes]), { headers });
  return runMiddleware(parser, copy, response).then(
    () => copy.body,
    () => bytes,
  );
}

function runMiddleware(middleware: Middleware, request: Request, response: ServerResponse): Promise<void> {
  return new Promise((resolve, reject) => {
    middleware(request, response, (error) => (error ? reject(error) : resolve()));
  });
}

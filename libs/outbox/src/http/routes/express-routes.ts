import type { IncomingMessage, ServerResponse } from 'node:http';
import { Readable } from 'node:stream';
import type { INestApplication } from '@nestjs/common';
import type { AbstractHttpAdapter } from '@nestjs/core';
import { peekJson, quoteRoundedNumbers } from '../../core/event/json.js';
import { declaredName } from '../../core/support/class-name.js';
import { decodeText, FORM, isJson, mediaTypeOf } from '../../formats/message.js';
import { withholdAcknowledgement } from './acknowledgement.js';
import { ExpressPredictor } from './express-predictor.js';
import { decompress, reportLargeBody } from './inbound-request.js';
import { parseOnFirstRead } from './lazy-body.js';
import { NodePredictor } from './node-predictor.js';
import { RouteFilters } from './route-filters.js';
import type { Endpoint, Layer, RoutedRequest, RoutePredictor } from './route-predictor.js';

type Method = 'post' | 'put' | 'patch' | 'all';

/** A route that is being added to the HTTP adapter. */
export interface NewRoute {
  readonly method: Method;
  readonly path: unknown;
  readonly handler: object;
  /** The limit of the body. Only an inbox route has one. */
  readonly limit: number | undefined;
}

/** Calls `register`, which adds the route, and returns its result. */
export type AddRoute = (register: () => unknown, route: NewRoute) => unknown;

interface Express extends Record<Method, (path: unknown, middleware: RouteMiddleware) => void> {
  use(middleware: RouteMiddleware | ErrorMiddleware): void;
}

const PARSER_NAME = /^(json|raw|text|urlencoded)Parser$/;

/**
 * Returns a function that registers a route on Express or on NodeAdapter, which has the same middleware. The parser of inbox
 * routes is put ahead of the application's parsers.
 */
export function expressRoutes(adapter: AbstractHttpAdapter, app: INestApplication): AddRoute {
  const express = adapter.getInstance<Express>();
  adapter.use(((_request, _response, next) => next()) satisfies Middleware);
  const Predictor = adapter.getType() === 'node' ? NodePredictor : ExpressPredictor;
  const predictor: RoutePredictor = new Predictor(adapter.getInstance(), new RouteFilters(app, adapter));
  const { stack } = predictor;
  const marker = stack.at(-1) as Layer; // added above
  const bodies = new InboxBodies(adapter, predictor);
  let hasInboxRoute = false;

  /** A layer that is in no router yet. It keeps a failed request for an inbox route from being acknowledged. */
  function errorLayer(pathOf: (request: ExpressRequest) => string): Layer {
    express.use(((error, request, response, next) => {
      withholdIfPredicted(predictor, request, response, pathOf(request));
      next(error);
    }) satisfies ErrorMiddleware);
    return stack.pop() as Layer; // added above
  }

  return (register, { method, path, handler, limit }) => {
    let endpoint: Endpoint | undefined;
    if (limit !== undefined && !hasInboxRoute) {
      hasInboxRoute = true;
      express.use(((request, response, next) =>
        bodies.readIfExpected(request, response, next)) satisfies RouteMiddleware);
      const nameOf = (layer: Layer): string => declaredName(layer.name ?? layer.handler?.name ?? '');
      moveLastBefore(stack, (layer) => layer === marker || PARSER_NAME.test(nameOf(layer)));
      // An error of earlier middleware skips that layer on its way to an error handler or the global filters.
      const atRoot = errorLayer(({ path }) => path);
      precedeErrorHandlers(
        stack,
        atRoot,
        errorLayer(({ baseUrl, path }) => baseUrl + path),
      );
      stack.splice(stack.indexOf(marker), 0, atRoot);
    }
    if (limit !== undefined) {
      express[method](path, (request, response, next) => bodies.readIfUnexpected(endpoint, request, response, next));
    }
    const result = register();
    endpoint = predictor.addLast(handler, path, limit);
    return result;
  };
}

type ExpressRequest = IncomingMessage & Request & RoutedRequest & { readonly baseUrl: string };
type Next = (error?: unknown) => void;
type RouteMiddleware = (request: ExpressRequest, response: ServerResponse, next: Next) => void;
type ErrorMiddleware = (error: unknown, ...rest: Parameters<RouteMiddleware>) => void;

function moveLastBefore(stack: Layer[], isPlace: (layer: Layer) => boolean): void {
  stack.splice(stack.findIndex(isPlace), 0, ...stack.splice(-1));
}

/** Puts `layer` before each error handler of a router or a route, and `inRouters` before those of its mounted routers. */
function precedeErrorHandlers(layers: Layer[], layer: Layer, inRouters: Layer): void {
  for (const one of [...layers]) {
    const handle = one.handle ?? one.handler;
    // A router recognizes an error handler by its four parameters.
    if (handle?.length === 4) layers.splice(layers.indexOf(one), 0, inShapeOf(one, layer));
    precedeErrorHandlers(one.route?.stack ?? [], layer, inRouters);
    precedeErrorHandlers(handle?.stack ?? [], inRouters, inRouters);
  }
}

/** A mounted router can be of the other platform, and then needs a layer of its own kind. */
function inShapeOf(neighbor: Layer, layer: Layer): Layer {
  const key = neighbor.handle ? 'handle' : 'handler';
  return layer[key] ? layer : Object.create(neighbor, { [key]: { value: layer.handle ?? layer.handler } });
}

/** Withholds a 2xx status if the request would reach an inbox route when the status is written. */
function withholdIfPredicted(
  predictor: RoutePredictor,
  request: ExpressRequest,
  response: ServerResponse,
  path = request.path,
): void {
  if (request.method === 'OPTIONS') return;
  // Express shortens the path while mounted middleware runs.
  const withWholePath: ExpressRequest = Object.create(request, { path: { value: path } });
  withholdAcknowledgement(response, () => predictor.predict(withWholePath)?.limit !== undefined);
}

/** Reads the bodies of requests for inbox routes, and leaves other requests to the application's parsers. */
class InboxBodies {
  private readonly parsers = new Map<number, Middleware>();
  /** The bytes of requests that have the path of an inbox route, but are expected at another route. */
  private readonly copies = new WeakMap<object, Buffer[]>();

  constructor(
    private readonly adapter: AbstractHttpAdapter,
    private readonly predictor: RoutePredictor,
  ) {}

  readIfExpected(request: ExpressRequest, response: ServerResponse, next: Next): void {
    const limits = this.predictor.inboxRoutesAt(request).map(({ limit = 0 }) => limit);
    const limit = limits.length === 0 ? undefined : this.predictor.predict(request)?.limit;
    if (limit !== undefined) {
      this.read(limit, request, response, next);
      return;
    }
    if (limits.length > 0) this.prepareForChange(Math.max(...limits), request, response);
    next();
  }

  /** Middleware may still change the version or the host to that of an inbox route. */
  private prepareForChange(limit: number, request: ExpressRequest, response: ServerResponse): void {
    this.copies.set(request, copyOfBody(request, limit));
    withholdIfPredicted(this.predictor, request, response);
  }

  /** A request still reaches an inbox route if middleware changes its version or its host. */
  readIfUnexpected(route: Endpoint | undefined, request: ExpressRequest, response: ServerResponse, next: Next): void {
    const chunks = this.copies.get(request);
    if (
      chunks === undefined ||
      route?.limit === undefined ||
      !route.acceptsHost(request) ||
      !route.acceptsVersion(request)
    ) {
      next();
      return;
    }
    this.copies.delete(request);
    const { limit } = route;
    if (chunks.length === 0) {
      this.read(limit, request, response, next);
      return;
    }
    withholdAcknowledgement(response);
    decompress(Buffer.concat(chunks), request.headers['content-encoding'], limit).then((bytes) => {
      request.rawBody ??= bytes;
      next();
    }, next);
  }

  private read(limit: number, request: ExpressRequest, response: ServerResponse, next: Next): void {
    // Block 2xx responses early, because parser and middleware errors reach the global filters before any guard.
    if (request.method !== 'OPTIONS') withholdAcknowledgement(response);
    const parser = this.parsers.get(limit) ?? bodyParser(this.adapter, limit);
    this.parsers.set(limit, parser);
    parser(request, response, next);
  }
}

/** Collects what others read from the request, until it exceeds the limit. Unlike `on`, `prependListener` reads nothing. */
function copyOfBody(request: IncomingMessage, limit: number): Buffer[] {
  const chunks: Buffer[] = [];
  let length = 0;
  request.prependListener('data', (chunk: Buffer | string) => {
    if (length > limit) return;
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk, request.readableEncoding ?? undefined) : chunk;
    chunks.push(bytes);
    length += bytes.length;
  });
  return chunks;
}

interface Request extends Pick<IncomingMessage, 'headers' | 'method' | 'url'> {
  body?: unknown;
  rawBody?: Buffer;
}

type Middleware = (request: Request, response: ServerResponse, next: Next) => void;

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
  const text = decodeText(bytes, contentType);
  if (text === undefined) return bytes;
  const json = text === '' ? {} : peekJson(quoteRoundedNumbers(text));
  return json === undefined ? bytes : json;
}

/** Obtains a parser of the application's own adapter without installing it globally. */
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

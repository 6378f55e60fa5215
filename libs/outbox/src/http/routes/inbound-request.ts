import { isUtf8 } from 'node:buffer';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { BadRequestException, Logger, PayloadTooLargeException } from '@nestjs/common';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import { InboxOutageError } from '../../core/inbox/failure.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { InboxRefusedError } from '../../core/support/errors.js';
import { logLine } from '../../core/support/log-text.js';
import {
  decodeBody,
  decodeHeaderValue,
  headerTexts,
  idInHeader,
  isJson,
  mediaTypeOf,
  prefixedAttributes,
  requireSingleId,
  withExactNumbers,
} from '../../formats/message.js';
import { type ReceivedMessage, readCloudEvent } from '../../formats/read-cloud-event.js';
import { readWithSource } from '../../formats/read-with-source.js';
import type { WebhookVerifier } from '../../formats/webhook-verifier.js';
import { adviseRawBody, isSupportedPlatform } from './platforms.js';

/** The members of an adapter's request that the inbox uses. */
export interface InboundRequest {
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** The value of `@Body()`. */
  body?: unknown;
  /** The bytes of the body, kept by `enableInboxRoutes` or by Nest's option `rawBody`. */
  readonly rawBody?: unknown;
  /** True if `body` is known to come from the parser of `enableInboxRoutes`. Other parsers round large numbers. */
  readonly hasExactNumbers?: () => boolean;
  /** Names and values, alternating. Fastify has them under `raw`. */
  readonly rawHeaders?: readonly string[];
  readonly raw?: InboundRequest;
}

/** Text of a header; undefined when it is absent. The names are lower case. */
export function headerOf(request: InboundRequest, name: string): string | undefined {
  const value = request.headers[name];
  return typeof value === 'string' ? value : value?.join(', ');
}

/** Each occurrence of a header, which `headers` joins with commas. */
function occurrencesOf(request: InboundRequest, name: string): readonly string[] {
  const { rawHeaders = [] } = request.raw ?? request;
  return rawHeaders.filter((_, index) => index % 2 === 1 && rawHeaders[index - 1]?.toLowerCase() === name);
}

export function mediaTypeOfRequest(request: InboundRequest): string {
  return mediaTypeOf(headerOf(request, 'content-type'));
}

export interface RawBodyLimits {
  readonly maxBodyBytes: number;
  readonly retryAfterSeconds: number;
}

/**
 * The bytes that a signature covers. The parsed body is never serialized again, because the result could differ.
 *
 * @throws InboxRefusedError 415, 413 or 400; InboxUnavailableError when the application was not set up to keep the
 *   bytes, because then the message may be fine and must not be lost.
 */
function requireRawBody(
  request: InboundRequest,
  platform: string,
  limits: RawBodyLimits,
  formats: 'json' | 'any',
): Buffer {
  const { rawBody } = request;
  const mediaType = mediaTypeOfRequest(request);
  if (hasNoBody(request)) return Buffer.alloc(0);
  if (formats === 'json' && !isJson(mediaType)) {
    throw new InboxRefusedError(
      `content-type is ${JSON.stringify(mediaType)}; send events as application/cloudevents+json, or as application/json with ce- headers.`,
      415,
    );
  }
  if (!Buffer.isBuffer(rawBody)) {
    throw new InboxOutageError(howToKeepRawBody(platform, mediaType, limits.maxBodyBytes), limits.retryAfterSeconds);
  }
  if (rawBody.length > limits.maxBodyBytes) {
    throw new InboxRefusedError(`the body has ${rawBody.length} bytes, but the limit is ${limits.maxBodyBytes}.`, 413);
  }
  return rawBody;
}

function hasNoBody({ headers, rawBody }: InboundRequest): boolean {
  if (Buffer.isBuffer(rawBody)) return rawBody.length === 0;
  const announced = headers['content-length'] ?? headers['transfer-encoding'] ?? headers['content-type'];
  return announced === undefined || announced === '0';
}

function howToKeepRawBody(platform: string, mediaType: string, limit: number): string {
  const advice = isSupportedPlatform(platform)
    ? `Call enableInboxRoutes(app) before app.listen(). Alternatively, create it with { rawBody: true } and ${parserFor(platform, mediaType, limit)}; see "The raw body" in the guide "Consuming".`
    : adviseRawBody(limit);
  return `this application does not keep the raw body of ${mediaType || 'untyped'} requests, which is required to verify them. ${advice}`;
}

/** Names the limit, because a parser's default is lower, and senders do not retry a body that is refused as too large. */
function parserFor(platform: string, mediaType: string, limit: number): string {
  if (platform !== 'fastify') {
    return isJson(mediaType)
      ? `call app.useBodyParser('json', { type: ['application/json', 'application/*+json'], limit: ${limit} }) before it listens`
      : `call app.useBodyParser('raw', { type: () => true, limit: ${limit} }) before it listens`;
  }
  // Nest has its own parser for application/json, which must not be replaced by one that leaves the body unparsed.
  return mediaType === 'application/json'
    ? `new FastifyAdapter({ bodyLimit: ${limit} })`
    : `call app.useBodyParser('${mediaType}', { bodyLimit: ${limit} }) before it listens`;
}

type Decompressor = (bytes: Buffer, options: { maxOutputLength: number }, done: zlib.CompressCallback) => void;

const DECOMPRESSORS: ReadonlyMap<string, Decompressor | undefined> = new Map([
  ['gzip', zlib.unzip],
  ['x-gzip', zlib.unzip],
  ['deflate', zlib.unzip],
  ['br', zlib.brotliDecompress],
  ['zstd', Reflect.get(zlib, 'zstdDecompress')], // since Node 22.15
]);

/**
 * Undoes the content encoding of a body. An unknown encoding is ignored, because some senders put a charset into that header.
 *
 * @throws PayloadTooLargeException if the result exceeds `maxBytes`; BadRequestException if the data is corrupt.
 */
export async function decompress(bytes: Buffer, encoding: string | undefined, maxBytes: number): Promise<Buffer> {
  const decompressor = DECOMPRESSORS.get(encoding?.toLowerCase() ?? '');
  if (decompressor === undefined) return bytes;
  try {
    return await promisify(decompressor)(bytes, { maxOutputLength: maxBytes });
  } catch (error) {
    if (Object(error).code === 'ERR_BUFFER_TOO_LARGE' || bytes.length > maxBytes) {
      throw new PayloadTooLargeException(`The decompressed body exceeds the limit of ${maxBytes} bytes.`);
    }
    // A plugin or a gateway can decompress a body and leave the header.
    if (isUtf8(bytes)) return bytes;
    throw new BadRequestException(`The body cannot be decompressed as ${encoding}: ${Object(error).message}.`);
  }
}

/** Logs a body that the parser rejected as too large. The parser's error names neither the route nor the option. */
export function reportLargeBody(error: unknown, url: string | undefined, limit: number): void {
  if (!(error instanceof PayloadTooLargeException) && Object(error).statusCode !== 413) return;
  // Omit the query, which can hold a token.
  const fields = { path: url?.split('?')[0], maxBodyBytes: limit };
  new Logger('Inbox').warn(logLine('request refused, its body is larger than the limit', fields));
}

const ID_HEADERS = ['ce-id', 'webhook-id', 'svix-id', 'x-github-delivery'];

export interface ReadSettings {
  /** The type of the HTTP adapter. */
  readonly platform: string;
  readonly verifier: WebhookVerifier;
  readonly limits: RawBodyLimits;
}

/**
 * Verifies the signature of a request, and only then parses its body: as a CloudEvent, or with the handler's source.
 *
 * @throws InboxRefusedError, or InboxUnavailableError if the application does not keep raw bodies.
 */
export function readRequest(
  request: InboundRequest,
  source: InboxSource | undefined,
  { platform, verifier, limits }: ReadSettings,
): ReceivedEvent | Promise<ReceivedEvent> {
  const bytes = requireRawBody(request, platform, limits, source ? 'any' : 'json');
  if (source === undefined) return readCloudEventRequest(request, bytes, verifier);
  const headers = headerTexts(request.headers);
  if (!source.verify) verifier.verify(headers, bytes);
  requireUnambiguousIds(request);
  if (!request.hasExactNumbers?.()) request.body = withExactNumbers(request.body, bytes);
  return readWithSource(source, { source: 'HTTP', contentType: headers['content-type'] ?? '', headers, body: bytes });
}

function readCloudEventRequest(request: InboundRequest, bytes: Buffer, verifier: WebhookVerifier): ReceivedEvent {
  const body = decodeBody(bytes);
  const signedId = verifier.verify(headerTexts(request.headers), bytes);
  requireUnambiguousIds(request);
  const event = readCloudEvent(messageOf(request, body, signedId));
  requireSameId(request, event.id, signedId);
  return event;
}

function requireUnambiguousIds(request: InboundRequest): void {
  for (const name of ID_HEADERS) {
    if (request.headers[name]?.includes(',')) requireSingleId(occurrencesOf(request, name));
  }
}

function messageOf(request: InboundRequest, body: string, signedId: string | undefined): ReceivedMessage {
  return {
    mediaType: mediaTypeOfRequest(request),
    body,
    attributeLocation: 'ce- headers',
    attributes: () => {
      const headers = Object.keys(request.headers).map((name) => [name, headerOf(request, name) ?? ''] as const);
      const encoded = prefixedAttributes(headers, 'ce-');
      if (encoded.id !== undefined && encoded.id !== signedId) encoded.id = idInHeader(encoded.id);
      return Object.fromEntries(
        Object.entries(encoded).map(([name, value]) => [name, decodeHeaderValue(`ce-${name}`, value)]),
      );
    },
  };
}

/** The signature covers webhook-id, not the ce- headers; what is deduplicated must be what was signed. */
function requireSameId(request: InboundRequest, id: string, signedId: string | undefined): void {
  const header = headerOf(request, 'webhook-id');
  if (header === undefined || header === id) return;
  if (signedId === undefined && idInHeader(header) === id) return;
  throw new InboxRefusedError('webhook-id is not the id of the CloudEvent.', 400);
}

import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { InboxRefusedError } from '../../core/support/errors.js';
import { decodeBody, withExactNumbers } from '../../formats/body.js';
import {
  decodeHeaderValue,
  headerTexts,
  idInHeader,
  prefixedAttributes,
  requireSingleId,
} from '../../formats/headers.js';
import { type ReceivedMessage, readCloudEvent } from '../../formats/read-cloud-event.js';
import { readWithSource } from '../../formats/sources/read-with-source.js';
import type { WebhookVerifier } from '../../formats/webhook-verifier.js';
import {
  headerOf,
  type InboundRequest,
  mediaTypeOfRequest,
  occurrencesOf,
  type RawBodyLimits,
  requireRawBody,
} from './inbound-request.js';

const ID_HEADERS = ['ce-id', 'webhook-id', 'svix-id', 'x-github-delivery'];

export interface ReadSettings {
  /** `express` or `fastify`. */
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
  request.body = withExactNumbers(request.body, bytes);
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

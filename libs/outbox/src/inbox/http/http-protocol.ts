import { type ExecutionContext, HttpException } from '@nestjs/common';
import type { HttpAdapterHost } from '@nestjs/core';
import { InboxRefusedError, InboxUnavailableError, RetryLaterError } from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import { headerTexts } from '../broker/header-texts.js';
import { decodeBody } from '../cloud-event/json-body.js';
import { decodeHeaderValue, prefixedAttributes } from '../cloud-event/prefixed-attributes.js';
import { type ReceivedMessage, readCloudEvent } from '../cloud-event/read-cloud-event.js';
import { requireSingleId } from '../cloud-event/single-id.js';
import type { GuardedHandler } from '../discovery/guarded-handler.js';
import type { InboundProtocol } from '../pipeline/inbound-protocol.js';
import type { InboxResult } from '../pipeline/inbox-message.js';
import type { InboxShutdown } from '../pipeline/inbox-shutdown.js';
import type { Refusal } from '../pipeline/refusal.js';
import type { InboxSource } from '../sources/inbox-source.js';
import { readWithSource } from '../sources/read-with-source.js';
import { allowAcknowledgement, noteFailureStatus } from './acknowledgement.js';
import {
  headerOf,
  type InboundRequest,
  mediaTypeOfRequest,
  occurrencesOf,
  type RawBodyLimits,
  requireRawBody,
} from './inbound-request.js';
import { requestAttempt } from './request-attempt.js';
import { toHttpException } from './to-http-exception.js';
import type { WebhookVerifier } from './webhook-verifier.js';

/** Header that tells a sender that its event had been processed before. */
const OUTCOME_HEADER = 'inbox-outcome';
const ID_HEADERS = ['ce-id', 'webhook-id', 'svix-id', 'x-github-delivery'];

/** CloudEvents over HTTP, signed as Standard Webhooks, on Express and on Fastify. */
export class HttpProtocol implements InboundProtocol {
  readonly refusesAtTheDoor = true;
  readonly attempt: InboundProtocol['attempt'] = requestAttempt;

  constructor(
    private readonly host: HttpAdapterHost,
    private readonly verifier: WebhookVerifier,
    private readonly limits: RawBodyLimits,
    private readonly shutdown?: InboxShutdown,
  ) {}

  /** The signature comes before everything that looks into the body. */
  read(context: ExecutionContext, source?: InboxSource): ReceivedEvent | Promise<ReceivedEvent> {
    const request = context.switchToHttp().getRequest<InboundRequest>();
    const bytes = requireRawBody(request, this.host.httpAdapter.getType(), this.limits, source ? 'any' : 'json');
    const body = decodeBody(bytes);
    if (!source?.verify) this.verifier.verify(request, body);
    for (const name of ID_HEADERS) {
      if (request.headers[name]?.includes(',')) requireSingleId(occurrencesOf(request, name));
    }
    if (source !== undefined) {
      return readWithSource(source, {
        source: 'HTTP',
        contentType: '',
        headers: headerTexts(request.headers),
        body: bytes,
      });
    }
    const event = readCloudEvent(messageOf(request, body));
    requireSameId(request, event.id);
    return event;
  }

  /** 200 for a duplicate, whatever status the handler's method has: for the sender, done is done. */
  settle(context: ExecutionContext, _: GuardedHandler, result: InboxResult<unknown>): unknown {
    allowAcknowledgement(context.switchToHttp().getResponse());
    if (result.outcome === 'duplicate') this.respondWithoutHandler(context, result.outcome);
    return result.result;
  }

  ignore(context: ExecutionContext): void {
    allowAcknowledgement(context.switchToHttp().getResponse());
    this.respondWithoutHandler(context, 'ignored');
  }

  private respondWithoutHandler(context: ExecutionContext, outcome: string): void {
    const response: unknown = context.switchToHttp().getResponse();
    this.host.httpAdapter.status(response, 200);
    this.host.httpAdapter.setHeader(response, OUTCOME_HEADER, outcome);
  }

  refuse(context: ExecutionContext, refusal: Refusal): never {
    const { error } = this.shutdown?.excuse(refusal) ?? refusal;
    if (error instanceof InboxUnavailableError) {
      const response: unknown = context.switchToHttp().getResponse();
      this.host.httpAdapter.setHeader(response, 'retry-after', String(error.retryAfterSeconds));
      if (error instanceof RetryLaterError)
        this.host.httpAdapter.setHeader(response, 'inbox-retry-after-ms', String(error.delayMs));
    }
    const exception = toHttpException(error);
    if (exception instanceof HttpException)
      noteFailureStatus(context.switchToHttp().getResponse(), exception.getStatus());
    throw exception;
  }
}

function messageOf(request: InboundRequest, body: string): ReceivedMessage {
  return {
    mediaType: mediaTypeOfRequest(request),
    body,
    attributesAre: 'ce- headers',
    attributes: () => {
      const headers = Object.keys(request.headers).map((name) => [name, headerOf(request, name) ?? ''] as const);
      const encoded = Object.entries(prefixedAttributes(headers, 'ce-'));
      return Object.fromEntries(encoded.map(([name, value]) => [name, decodeHeaderValue(`ce-${name}`, value)]));
    },
  };
}

/** The signature covers webhook-id, not the ce- headers; what is deduplicated must be what was signed. */
function requireSameId(request: InboundRequest, id: string): void {
  const signedId = headerOf(request, 'webhook-id');
  if (signedId === undefined || signedId === id) return;
  throw new InboxRefusedError('webhook-id is not the id of the CloudEvent.', 400);
}

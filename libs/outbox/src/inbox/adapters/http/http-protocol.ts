import { type ExecutionContext, HttpException } from '@nestjs/common';
import type { HttpAdapterHost } from '@nestjs/core';
import { InboxUnavailableError, RetryLaterError } from '../../../errors/index.js';
import type { ReceivedEvent } from '../../../event/index.js';
import type { GuardedHandler } from '../../core/guarded-handler.js';
import type { InboundProtocol } from '../../core/inbound-protocol.js';
import type { InboxResult } from '../../core/inbox-message.js';
import type { InboxShutdown } from '../../core/inbox-shutdown.js';
import type { Refusal } from '../../core/refusal.js';
import type { WebhookVerifier } from '../../formats/webhook-verifier.js';
import type { InboxSource } from '../../sources/inbox-source.js';
import { allowAcknowledgement, noteFailureStatus } from './acknowledgement.js';
import { type InboundRequest, type RawBodyLimits } from './inbound-request.js';
import { readRequest } from './read-request.js';
import { requestAttempt } from './request-attempt.js';
import { toHttpException } from './to-http-exception.js';

/** Header that tells a sender that its event had been processed before. */
const OUTCOME_HEADER = 'inbox-outcome';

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
    const platform = this.host.httpAdapter.getType();
    return readRequest(request, source, { platform, verifier: this.verifier, limits: this.limits });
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

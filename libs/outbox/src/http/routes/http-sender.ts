import type { Writable } from 'node:stream';
import { HttpException } from '@nestjs/common';
import type { AbstractHttpAdapter } from '@nestjs/core';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { HandlerAttempt } from '../../core/event/event-handlers.js';
import type { ApplyEvent } from '../../core/inbox/apply-event.js';
import type { Failure } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import type { Outcome, Sender } from '../../core/inbox/inbound-message.js';
import type { InboxSource } from '../../core/inbox/inbox-source.js';
import { concernsEveryEvent, DatabaseOutageError } from '../../core/inbox/outage-errors.js';
import {
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  type OutboxError,
  RetryLaterError,
} from '../../core/support/errors.js';
import type { PlatformResponse } from '../../core/support/rewrite-status.js';
import { allowAcknowledgement, noteFailureStatus } from './acknowledgement.js';
import { headerOf, type InboundRequest } from './inbound-request.js';
import { type ReadSettings, readRequest } from './read-request.js';

/** Tells the sender that the handler did not run, and why. */
const OUTCOME_HEADER = 'inbox-outcome';

/** Express's response is a stream, and Fastify's has one. */
type Response = PlatformResponse & Writable & { readonly raw?: Writable };

/** One HTTP request and its response. The status tells the sender whether to keep the event. */
export class HttpSender implements Sender {
  readonly hasTimeout = true;
  readonly rejectsOtherTypes: boolean;

  constructor(
    private readonly handler: GuardedHandler,
    private readonly request: InboundRequest,
    private readonly response: Response,
    private readonly platform: AbstractHttpAdapter,
    private readonly settings: ReadSettings,
    /** Set for a background route, and for a request in a transaction of middleware. */
    readonly apply: ApplyEvent | undefined,
  ) {
    // A provider sends all types to one endpoint, and disables an endpoint that keeps failing.
    this.rejectsOtherTypes = handler.source === undefined;
  }

  read(source: InboxSource | undefined): ReceivedEvent | Promise<ReceivedEvent> {
    return readRequest(this.request, source, this.settings);
  }

  /** The attempt that the sender reports, and a signal that aborts if it disconnects before the response. */
  async attemptOf(): Promise<HandlerAttempt> {
    const stream = this.response.raw ?? this.response;
    const disconnected = new AbortController();
    const onClose = (): void => {
      if (!stream.writableEnded) disconnected.abort();
    };
    if (stream.destroyed) onClose();
    else stream.once('close', onClose);
    const reported = headerOf(this.request, 'outbox-attempt') ?? '';
    return { number: /^[1-9]\d{0,8}$/.test(reported) ? Number(reported) : undefined, signal: disconnected.signal };
  }

  /** If the handler did not run, the status is 200, whichever one its route has. */
  succeed(outcome: Outcome): void {
    allowAcknowledgement(this.response);
    if (outcome === 'processed') return;
    this.platform.status(this.response, 200);
    this.platform.setHeader(this.response, OUTCOME_HEADER, outcome);
  }

  rejectInGuard(failure: Failure): never {
    this.fail(failure);
  }

  fail(failure: Failure): never {
    const { error } = this.handler.inbox.shutdown.excuse(failure);
    if (error instanceof InboxUnavailableError) this.setRetryHeaders(error);
    const exception = toHttpException(error);
    if (exception instanceof HttpException) noteFailureStatus(this.response, exception.getStatus());
    throw exception;
  }

  /** `Retry-After` alone pauses the whole endpoint. The second header limits the delay to this event. */
  private setRetryHeaders(error: InboxUnavailableError): void {
    this.platform.setHeader(this.response, 'retry-after', String(error.retryAfterSeconds));
    // A replica that is shutting down closes its own pool, while the other replicas may be healthy.
    const isOnlyThisReplica = error instanceof DatabaseOutageError && this.handler.inbox.shutdown.signal.aborted;
    if (concernsEveryEvent(error) && !isOnlyThisReplica) return;
    const delayMs = error instanceof RetryLaterError ? error.delayMs : error.retryAfterSeconds * 1000;
    this.platform.setHeader(this.response, 'inbox-retry-after-ms', String(delayMs));
  }
}

/** The inbox's own errors become `{ statusCode, code, message, problems? }`. Others are returned as they are. */
function toHttpException(error: unknown): unknown {
  if (error instanceof InboxRefusedError) {
    return withStatus(error, error.status, error.problems.length === 0 ? {} : { problems: error.problems });
  }
  if (error instanceof InboxConflictError) return withStatus(error, 409);
  if (error instanceof InboxUnavailableError) return withStatus(error, 503);
  return error;
}

function withStatus(error: OutboxError, statusCode: number, more: object = {}): HttpException {
  const body = { statusCode, code: error.code, message: error.message, ...more };
  return new HttpException(body, statusCode, { cause: error });
}

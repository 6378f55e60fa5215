import { EXCEPTION_FILTERS_METADATA } from '@nestjs/common/constants.js';
import { catchError, defaultIfEmpty, finalize, isObservable, map, of, throwError } from 'rxjs';
import type { HandlerAttempt } from '../../../core/event/event-handlers.js';
import type { ReceivedEvent } from '../../../core/event/received-event.js';
import type { Failure } from '../../../core/inbox/failure.js';
import type { GuardedHandler } from '../../../core/inbox/guarded-handler.js';
import { InboundMessage, type Outcome, type Sender } from '../../../core/inbox/inbound-message.js';
import type { InboxSource } from '../../../core/inbox/inbox-source.js';
import { describeError } from '../../../core/support/errors/describe-error.js';
import { NonRetryableError, RetryLaterError } from '../../../core/support/errors/retry-control.js';
import { type BrokerMessage, HANDOVER_MS, readBrokerMessage, tellBroker } from '../broker-message.js';

const NOT_PROCESSED = {
  status: 'error',
  message: 'The event was not processed, and a filter or interceptor discarded the cause.',
};

/**
 * A request to a `@MessagePattern` handler. The caller gets a failure and decides about a retry, so the broker message is
 * always accepted and nothing is parked. The caller takes any reply for a delivery, so an unprocessed event gets an error.
 */
export class BrokerRequest implements Sender {
  readonly message: InboundMessage;
  private acknowledgement: Promise<void> | undefined;
  /** Shows the caller a handler's retry control, which Nest would report as "Internal server error". */
  private errorReply: object | undefined;

  constructor(
    private readonly broker: BrokerMessage,
    private readonly handler: GuardedHandler,
  ) {
    this.message = new InboundMessage(handler, this);
  }

  /** @param callHandler calls the handler with its guards, interceptors, pipes and filters. */
  async reply(callHandler: () => Promise<unknown>): Promise<unknown> {
    let reply: unknown;
    try {
      reply = await callHandler();
    } catch (error) {
      this.acceptIfStopped();
      throw error;
    }
    return (isObservable(reply) ? reply : of(reply)).pipe(
      defaultIfEmpty(undefined),
      map((value) => this.requireProcessed(value)),
      catchError((error: unknown) => throwError(() => this.errorReply ?? error)),
      finalize(() => this.acceptIfStopped()),
    );
  }

  read(source: InboxSource | undefined): ReceivedEvent | Promise<ReceivedEvent> {
    return readBrokerMessage(this.broker.raw(), source);
  }

  async attemptOf(): Promise<HandlerAttempt> {
    const signal = this.handler.inbox.shutdown.signalWith(this.broker.revoked ?? this.broker.closing);
    return { number: undefined, signal };
  }

  succeed(outcome: Outcome): Promise<void> {
    if (outcome === 'ignored') this.handler.inbox.health.countIgnored();
    return this.accept();
  }

  async fail(failure: Failure): Promise<never> {
    const excused = this.handler.inbox.shutdown.excuse(failure).error;
    // The caller is asked to retry a failure that the shutdown caused.
    const error = excused === failure.error ? excused : new RetryLaterError(describeError(excused), HANDOVER_MS);
    if (error instanceof NonRetryableError || error instanceof RetryLaterError) {
      const delay = error instanceof RetryLaterError ? { delayMs: error.delayMs } : {};
      this.errorReply = { status: 'error', code: error.code, message: error.message, ...delay };
    }
    await this.accept();
    throw failure.error;
  }

  /** A filter on the method itself was written for these events, and may report success deliberately. */
  private requireProcessed(reply: unknown): unknown {
    if (this.message.state === 'settled') return reply;
    if (Reflect.hasMetadata(EXCEPTION_FILTERS_METADATA, this.handler.method)) return reply;
    throw reply || NOT_PROCESSED;
  }

  /** A handler that outlasts the reply, as under a timeout interceptor, accepts the message when it ends. */
  private acceptIfStopped(): void {
    if (!this.message.hasReachedInbox) void this.accept();
  }

  private accept(): Promise<void> {
    this.acknowledgement ??= tellBroker(this.broker, () => this.broker.accept?.());
    return this.acknowledgement;
  }
}

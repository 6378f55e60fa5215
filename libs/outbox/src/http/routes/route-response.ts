import type { ServerResponse } from 'node:http';
import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { warnOnce } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import type { InboundMessage, ResponseWatch } from '../../core/inbox/inbound-message.js';
import { hasOtherInterceptors } from '../../core/inbox/nest/inbox.interceptor.js';
import { logLine } from '../../core/support/log-text.js';
import type { PlatformResponse } from '../../core/support/rewrite-status.js';
import { callerCheckOf, commitCheckOf } from '../../core/transaction/outer-transaction.js';
import { insistOnStatus, observeStatus } from './acknowledgement.js';

/**
 * Keeps the response of an inbox route consistent with its transaction. A status with which the handler asks for a retry
 * leads to a rollback, and only a committed event gets a receipt.
 *
 * A timeout outside the handler also responds with 5xx. That handler must commit, because each retry would time out again.
 * When the handler returns, the response is in one of three states:
 *
 * written:   the status is the handler's if it was written from the handler's async context.
 * given up:  an outer interceptor has stopped waiting, so an exception filter may have set the status.
 * pending:   the status is the handler's if it has changed since the handler began.
 *
 * In two setups, a 503 or 504 of a timeout would pass these tests, so it never counts as the handler's. See `isOfHandler`.
 */
export class RouteResponse implements ResponseWatch {
  /** Set when the inbox has recorded the event. A transaction of the application may still have to commit it. */
  isRecorded = false;
  private readonly raw: ServerResponse;
  private initialStatus: number | undefined;
  private written: { readonly status: number; readonly isByHandler: boolean } | undefined;
  private isInHandler: (() => boolean) | undefined;
  private hasJoinedCommit: (() => boolean) | undefined;

  constructor(
    private readonly handler: GuardedHandler,
    private readonly response: PlatformResponse,
  ) {
    this.raw = 'raw' in response ? response.raw : response;
    observeStatus(response, (status) => this.beforeHeaders(status));
  }

  handlerBegins({ isJoined }: InboundMessage, manager: EntityManager): void {
    this.initialStatus = this.raw.statusCode;
    this.isInHandler = isJoined ? callerCheckOf(manager) : () => this.isInTransactionOf(manager);
    this.hasJoinedCommit = isJoined ? commitCheckOf(manager) : undefined;
  }

  asksForRetry(message: InboundMessage): boolean {
    const { event } = message;
    const { handler, raw, written } = this;
    const status = written?.status ?? raw.statusCode;
    if (status < 400) return false;
    if (status < 500 && status !== 429) {
      if (!message.isAwaited) return false;
      warnOnce(
        handler,
        'client error',
        `returned, and its response has the status ${status}. Its work is committed, and the event counts as processed. To reject an event and roll back, throw an HttpException.`,
      );
      return false;
    }
    if (!this.isOfHandler(status, message)) {
      warnOnce(
        handler,
        'foreign status',
        `returned, and its response has the status ${status}, which may come from other code, such as a timeout. Its work is committed, and a retry is a duplicate. If the handler fails, it must throw.`,
      );
      return false;
    }
    insistOnStatus(this.response, status);
    const fields = { consumer: handler.consumer, handler: handler.where, id: event?.id, type: event?.type, status };
    new Logger('Inbox').warn(logLine('handler rolled back, because its status asks for a retry', fields));
    return true;
  }

  private isOfHandler(status: number, { isAwaited, isJoined }: InboundMessage): boolean {
    const mayBeTimeout = status === 503 || status === 504;
    if (this.written !== undefined) {
      // The timer of an interceptor on the method has the handler's async context.
      return this.written.isByHandler && !(mayBeTimeout && hasOtherInterceptors(this.handler.method));
    }
    // An outer transaction holds back the response of a timeout until the handler has ended.
    if (mayBeTimeout && isJoined) return false;
    return isAwaited && !this.raw.headersSent && status !== this.initialStatus;
  }

  /** Compares the runners, because shared code, such as a limiter, can respond from the context of another request. */
  private isInTransactionOf(manager: EntityManager): boolean {
    const current = this.handler.inbox.service.currentManager();
    return current !== undefined && (current === manager || current.queryRunner === manager.queryRunner);
  }

  private beforeHeaders(status: number): void {
    if (this.raw.headersSent) return;
    this.written = { status, isByHandler: status >= 400 && this.isInHandler?.() === true };
    if (this.isRecorded && this.hasJoinedCommit?.() !== false) this.raw.setHeader('inbox-receipt', 'committed');
  }
}

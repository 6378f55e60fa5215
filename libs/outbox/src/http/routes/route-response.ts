import type { ServerResponse } from 'node:http';
import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import type { InboundMessage, ResponseWatch } from '../../core/inbox/inbound-message.js';
import { logLine } from '../../core/support/log-text.js';
import type { PlatformResponse } from '../../core/support/rewrite-status.js';
import { callerCheckOf, commitCheckOf, rollbackCheckOf } from '../../core/transaction/outer-transaction.js';
import { insistOnStatus, observeStatus } from './acknowledgement.js';

/**
 * Keeps the response of an inbox route consistent with its transaction. An error status rolls the handler back, and only a
 * committed event gets a receipt.
 *
 * The exception is a handler that outer code, such as a timeout, has stopped waiting for or has responded for. It commits,
 * because each retry would time out again.
 */
export class RouteResponse implements ResponseWatch {
  /** Set when the inbox has recorded the event. A transaction of the application may still have to commit it. */
  isRecorded = false;
  private readonly raw: ServerResponse;
  private written: { readonly status: number; readonly isByHandler: boolean } | undefined;
  private isInHandler: (() => boolean) | undefined;
  private hasJoinedCommit: (() => boolean) | undefined;
  private findJoinedRollback: (() => object | undefined) | undefined;

  constructor(
    private readonly handler: GuardedHandler,
    private readonly response: PlatformResponse,
  ) {
    this.raw = 'raw' in response ? response.raw : response;
    observeStatus(response, (status) => this.beforeHeaders(status));
  }

  handlerBegins({ isJoined }: InboundMessage, manager: EntityManager): void {
    this.isInHandler = isJoined ? callerCheckOf(manager) : () => this.isInTransactionOf(manager);
    this.hasJoinedCommit = isJoined ? commitCheckOf(manager) : undefined;
    this.findJoinedRollback = isJoined ? rollbackCheckOf(manager) : undefined;
  }

  reportsFailure({ event, isAwaited }: InboundMessage): boolean {
    const { handler, raw, written } = this;
    const status = written?.status ?? raw.statusCode;
    const isOfHandler = written?.isByHandler ?? (isAwaited && !raw.headersSent);
    if (status < 400 || !isOfHandler) return false;
    insistOnStatus(this.response, status);
    const fields = { consumer: handler.consumer, handler: handler.where, id: event?.id, type: event?.type, status };
    new Logger('Inbox').warn(logLine('handler rolled back, because it set an error status', fields));
    return true;
  }

  /** Compares the runners, because shared code, such as a limiter, can respond from the context of another request. */
  private isInTransactionOf(manager: EntityManager): boolean {
    const current = this.handler.inbox.service.currentManager();
    return current !== undefined && (current === manager || current.queryRunner === manager.queryRunner);
  }

  private beforeHeaders(status: number): void {
    if (this.raw.headersSent) return;
    const isByHandler = this.isInHandler?.() === true;
    this.written = { status, isByHandler };
    if (!this.isRecorded && !isByHandler) this.watchLateStatus(status);
    if (!this.isRecorded) return;
    if (this.findJoinedRollback?.() !== undefined) insistOnStatus(this.response, 500);
    else if (this.hasJoinedCommit?.() !== false) this.raw.setHeader('inbox-receipt', 'committed');
  }

  /** A timeout has responded. The value alone cannot tell the handler's status from that of this timeout or another one. */
  private watchLateStatus(sent: number): void {
    let current = sent;
    Object.defineProperty(this.raw, 'statusCode', {
      configurable: true,
      enumerable: true,
      get: () => current,
      set: (status: number) => {
        current = status;
        if (this.isInHandler?.()) this.written = { status, isByHandler: true };
      },
    });
  }
}

import type { ServerResponse } from 'node:http';
import { Http2ServerResponse } from 'node:http2';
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
  /** The last status that code of the handler has set or sent. */
  private handlerStatus = 0;
  /** A later status is then the library's replacement of an early 2xx. */
  private hasHandlerResponded = false;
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
    if (this.isInHandler === undefined) this.watchStatus();
    const isInCall = callerCheckOf(manager);
    this.isInHandler = () => isInCall() || (!isJoined && this.isInTransactionOf(manager));
    this.hasJoinedCommit = isJoined ? commitCheckOf(manager) : undefined;
    this.findJoinedRollback = isJoined ? rollbackCheckOf(manager) : undefined;
  }

  reportsFailure({ event, isAwaited }: InboundMessage): boolean {
    const { handler, raw } = this;
    const status = isAwaited && !raw.headersSent ? raw.statusCode : this.handlerStatus;
    if (status < 400) return false;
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
    this.noteStatus(status);
    this.hasHandlerResponded = this.isInHandler?.() === true;
    if (!this.isRecorded) return;
    if (this.findJoinedRollback?.() !== undefined) insistOnStatus(this.response, 500);
    else if (this.hasJoinedCommit?.() !== false) this.raw.setHeader('inbox-receipt', 'committed');
  }

  private noteStatus(status: number): void {
    if (!this.hasHandlerResponded && this.isInHandler?.()) this.handlerStatus = status;
  }

  /** The value alone cannot tell the handler's status from that of a timeout. */
  private watchStatus(): void {
    const { raw } = this;
    // An HTTP/2 response keeps its status behind an accessor of its prototype, and an HTTP/1 response in a field.
    const isHttp2: boolean = raw instanceof Http2ServerResponse;
    const keeper: object = isHttp2 ? Http2ServerResponse.prototype : { statusCode: raw.statusCode };
    const receiver = isHttp2 ? raw : keeper;
    Object.defineProperty(raw, 'statusCode', {
      configurable: true,
      enumerable: true,
      get: () => Reflect.get(keeper, 'statusCode', receiver),
      set: (status: number) => {
        Reflect.set(keeper, 'statusCode', status, receiver);
        this.noteStatus(status);
      },
    });
  }
}

import type { Writable } from 'node:stream';
import type { ExecutionContext } from '@nestjs/common';
import type { HandlerAttempt } from '../../../event/index.js';
import { headerOf } from './inbound-request.js';

/** The attempt that the sender reports, and a signal that aborts if it disconnects before the response. */
export function requestAttempt(context: ExecutionContext): HandlerAttempt {
  const http = context.switchToHttp();
  const reply = http.getResponse<Writable & { readonly raw?: Writable }>();
  const response = reply.raw ?? reply;
  const disconnected = new AbortController();
  const onClose = (): void => {
    if (!response.writableEnded) disconnected.abort();
  };
  if (response.destroyed) onClose();
  else response.once('close', onClose);
  const reported = headerOf(http.getRequest(), 'outbox-attempt') ?? '';
  return { number: /^[1-9]\d{0,8}$/.test(reported) ? Number(reported) : undefined, signal: disconnected.signal };
}

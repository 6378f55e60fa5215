import { Logger, PayloadTooLargeException } from '@nestjs/common';
import { logLine } from '../../core/support/runtime/log-line.js';

/** The parser rejects a large body before the inbox sees it, with an error that names neither the route nor the option. */
export function reportLargeBody(error: unknown, url: string | undefined, limit: number): void {
  if (!(error instanceof PayloadTooLargeException) && Object(error).statusCode !== 413) return;
  // The query can hold a token.
  const fields = { path: url?.split('?')[0], maxBodyBytes: limit };
  new Logger('Inbox').warn(logLine('request refused, its body is larger than the limit', fields));
}

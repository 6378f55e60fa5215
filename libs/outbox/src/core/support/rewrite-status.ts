import type { ServerResponse } from 'node:http';
import { wrapMethod } from './wrap-method.js';

/** A response of Express, or a reply of Fastify. */
export type PlatformResponse = ServerResponse | { readonly raw: ServerResponse };

/** Replaces the status when the headers are written, which is after every interceptor and exception filter. */
export function rewriteStatus(response: PlatformResponse, rewrite: (status: number) => number): void {
  const raw = 'raw' in response ? response.raw : response;
  wrapMethod(
    raw,
    'writeHead',
    (writeHead, self, [status, ...rest]) => writeHead.call(self, rewrite(status as number), ...rest), // Node validates the status
  );
}

import type { ServerResponse } from 'node:http';

/** A response of Express, or a reply of Fastify. */
export type PlatformResponse = ServerResponse | { readonly raw: ServerResponse };

/** Replaces the status when the headers are written, which is after every interceptor and exception filter. */
export function rewriteStatus(response: PlatformResponse, rewrite: (status: number) => number): void {
  const raw = 'raw' in response ? response.raw : response;
  const { writeHead } = raw;
  raw.writeHead = (status: number, ...rest: unknown[]) => Reflect.apply(writeHead, raw, [rewrite(status), ...rest]);
}

import { Inject, Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';

/** Allows only the dashboard's own files and API, and forbids inline code, framing and form submission. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

const HEADERS = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-frame-options': 'DENY',
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-resource-policy': 'same-origin',
} as const;

/**
 * Responds through the HTTP adapter, so that an application interceptor that wraps every response cannot break the
 * page. Guards, pipes, filters and interceptors still run.
 */
@Injectable()
export class Replies {
  private readonly sent = new WeakSet<object>();

  constructor(@Inject(HttpAdapterHost) private readonly host: HttpAdapterHost) {}

  json(response: unknown, data: unknown): void {
    this.send(response, 'application/json; charset=utf-8', JSON.stringify(data, textOfBigInt), 'no-store');
  }

  file(response: unknown, contentType: string, text: string): void {
    this.send(response, contentType, text, 'private, no-cache');
  }

  /** False when the response comes from an exception filter or interceptor. */
  hasSent(response: object): boolean {
    return this.sent.has(response);
  }

  /** Browsers act on this header only when the status is 401. */
  offerLogin(response: unknown): void {
    this.host.httpAdapter.setHeader(
      response,
      'www-authenticate',
      'Basic realm="Outbox: enter your token as the password"',
    );
  }

  private send(response: unknown, contentType: string, body: string, cacheControl: string): void {
    this.sent.add(Object(response));
    const { httpAdapter } = this.host;
    for (const [name, value] of Object.entries(HEADERS)) httpAdapter.setHeader(response, name, value);
    httpAdapter.setHeader(response, 'cache-control', cacheControl);
    httpAdapter.setHeader(response, 'content-type', contentType);
    httpAdapter.reply(response, body, 200);
  }
}

function textOfBigInt(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? value.toString() : value;
}

import { Logger } from '@nestjs/common';
import { runIsolated } from '../../core/support/background.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';
import { codeOf } from './credentials.js';
import type { ConnectionPhase, ExchangeResult } from './exchange.js';

/** One request of HttpTransport, or the failure that kept it from being sent. */
export interface HttpAttempt {
  /** The status of the response, if one was received. */
  readonly status?: number;
  /**
   * Why there is no complete response. It is absent if there is one, whatever its status.
   *
   * - `address`: the URL is invalid, its host name was not resolved, or the SSRF guard refuses it.
   * - `connection`: no connection to the receiver could be opened.
   * - `tls`: the TLS handshake with the receiver failed.
   * - `timeout`: the receiver did not accept the connection, or did not finish its response, in time.
   * - `incomplete`: the connection ended without a complete, valid response.
   * - `sender`: the proxy cannot be reached or responded 407, or the `headers` or `secret` function failed.
   */
  readonly failure?: 'address' | 'connection' | 'tls' | 'timeout' | 'incomplete' | 'sender';
  /** Whole milliseconds, including DNS, connecting, and the `headers` and `secret` functions. */
  readonly durationMs: number;
  /** By lowercase name, including secret values. Empty if the attempt failed before they were known. */
  readonly requestHeaders: Readonly<Record<string, string>>;
  /** The first 16,384 bytes of the response body, or fewer if `maxResponseBytes` is lower. Set whenever `status` is. */
  readonly responseStart?: Uint8Array;
}

const TIMEOUT_CODES: readonly string[] = ['ETIMEDOUT', 'UND_ERR_CONNECT_TIMEOUT'];

type AttemptListener = (event: OutgoingEvent, attempt: HttpAttempt) => void;

/** The result never throws. It logs the first error, without its message, which could quote a header. */
export function ignoringErrors(onAttempt: AttemptListener): AttemptListener {
  let hasWarned = false;
  return (event, attempt) => {
    runIsolated(async () => onAttempt(event, attempt)).catch((error: unknown) => {
      if (hasWarned) return;
      hasWarned = true;
      new Logger('HttpTransport').warn(`the "onAttempt" function failed (${codeOf(error)}). This is logged only once.`);
    });
  };
}

/** @param phase what kept the request from being sent, if anything did. */
export function classifyFailure(
  { wasSent, ending }: ExchangeResult,
  phase: ConnectionPhase | undefined,
): HttpAttempt['failure'] {
  if (ending.kind === 'complete' || ending.kind === 'too-long') return undefined;
  if (phase === 'lookup') return 'address';
  if (phase === 'proxy') return 'sender';
  const code = ending.kind === 'failed' ? String(Object(ending.error).code) : '';
  if (ending.kind === 'timeout' || TIMEOUT_CODES.includes(code)) return 'timeout';
  // In TLS 1.3, the alert that rejects a client certificate follows the request.
  if (phase === 'tls' || code.startsWith('ERR_SSL_')) return 'tls';
  return wasSent ? 'incomplete' : 'connection';
}

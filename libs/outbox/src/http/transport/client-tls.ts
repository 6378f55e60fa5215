import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { ConfigurationError } from '../../core/support/errors.js';
import type { ExchangeResult } from './exchange.js';

/** A client certificate (`cert` and `key`, or `pfx`) and trusted authorities (`ca`), as in `node:tls`. */
export type HttpTlsOptions = Pick<SecureContextOptions, 'cert' | 'key' | 'pfx' | 'passphrase' | 'ca'>;

/** @throws ConfigurationError, which never contains a key or passphrase. */
export function requireSecureContext(tls: HttpTlsOptions): SecureContext {
  if (Boolean(tls.cert) !== Boolean(tls.key))
    throw new ConfigurationError('HttpTransport: "tls.cert" and "tls.key" must be set together.');
  // Node ignores a `ca` that it cannot read.
  if ([tls.ca ?? []].flat().some((pem) => !pem.includes('CERTIFICATE-----'))) {
    throw new ConfigurationError('HttpTransport: "tls.ca" must contain certificates in PEM format, not a file path.');
  }
  try {
    return createSecureContext(tls);
  } catch (error) {
    throw new ConfigurationError(
      `HttpTransport: "tls" cannot be loaded (${Object(error).code ?? 'invalid PFX'}). Pass file contents, not paths, and check the passphrase and that the key matches the certificate.`,
    );
  }
}

/**
 * In TLS 1.3 a server checks the client's certificate after the request is sent. It then sends an alert or just closes the
 * connection. nginx completes the handshake and responds with an error page.
 */
export function mayBeCertificateRejection({ wasSent, head, ending }: ExchangeResult): boolean {
  if (head === undefined) return wasSent && ending.kind === 'failed';
  const isPage = String(head.headers['content-type']).startsWith('text/html');
  return head.status === 495 || head.status === 496 || (head.status === 400 && isPage);
}

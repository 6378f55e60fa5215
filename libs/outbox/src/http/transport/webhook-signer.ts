import { createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import { ConfigurationError } from '../../core/support/errors.js';
import { decodeWebhookSecret } from '../../formats/webhook-secret.js';

/**
 * Signs as Standard Webhooks 1.0.0, symmetric (`v1`), with every secret. It uses Node's HMAC, because the package
 * `standardwebhooks` computes HMACs in JavaScript and blocks the event loop six times as long.
 */
export class WebhookSigner {
  readonly #keys: readonly KeyObject[];

  /** @throws ConfigurationError, which never contains the secret, unless each is a symmetric secret in base64. */
  constructor(secrets: string | readonly string[]) {
    const list = typeof secrets === 'string' ? [secrets] : secrets;
    if (list.length === 0) {
      throw new ConfigurationError('HttpTransport: "secret" is an empty list. Provide a secret or omit the option.');
    }
    this.#keys = list.map((secret, index) => requireKey(secret, index));
  }

  /**
   * The signature headers for this body and this attempt. A string is signed as UTF-8.
   *
   * @param atMs Wall clock in milliseconds; the header carries whole seconds.
   */
  sign(id: string, atMs: number, body: string | Buffer): Record<'webhook-timestamp' | 'webhook-signature', string> {
    const timestamp = Math.floor(atMs / 1000).toString();
    const head = `${id}.${timestamp}.`;
    const signatures = this.#keys.map(
      (key) => `v1,${createHmac('sha256', key).update(head).update(body).digest('base64')}`,
    );
    return { 'webhook-timestamp': timestamp, 'webhook-signature': signatures.join(' ') };
  }
}

function requireKey(secret: string, index: number): KeyObject {
  const name = `HttpTransport: secret ${index + 1}`;
  if (/^wh[ps]k_/.test(secret)) {
    throw new ConfigurationError(
      `${name} is an asymmetric key, which is not supported for sending. Use a symmetric secret ("whsec_").`,
    );
  }
  return createSecretKey(decodeWebhookSecret(secret, name));
}

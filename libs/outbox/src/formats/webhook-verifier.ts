import { InboxRefusedError } from '../core/support/errors/inbox-errors.js';
import { wallClockMs } from '../core/support/runtime/clock.js';
import { toWebhookKey, type WebhookKey } from './webhook-key.js';

export interface WebhookVerifierOptions {
  readonly secrets: readonly string[];
  readonly requireSignature: boolean;
  readonly signatureToleranceSeconds: number;
}

/** Accepts a message only if its exact bytes were signed recently with one of the configured keys. */
export class WebhookVerifier {
  readonly #keys: readonly WebhookKey[];
  readonly #options: WebhookVerifierOptions;

  /** @throws ConfigurationError, which never contains the secret, unless each is a secret or a public key in base64. */
  constructor(options: WebhookVerifierOptions, owner = 'InboxModule') {
    this.#keys = options.secrets.map((secret, index) => toWebhookKey(secret, `${owner}: secret ${index + 1}`));
    this.#options = options;
  }

  /**
   * Verifies as Standard Webhooks 1.0.0, symmetric (`v1`) or asymmetric (`v1a`). A signature is verified even if
   * it is not required.
   *
   * @returns the id that was signed; undefined if the message is accepted without verification.
   * @throws InboxRefusedError (401)
   */
  verify(headers: Readonly<Record<string, string | undefined>>, body: string | Buffer): string | undefined {
    const id = headers['webhook-id'];
    const timestamp = headers['webhook-timestamp'];
    const signatures = headers['webhook-signature'];
    if ((this.#keys.length === 0 || signatures === undefined) && !this.#options.requireSignature) return undefined;
    if (!id || !timestamp || !signatures) {
      throw unsigned('a signed message must have the headers webhook-id, webhook-timestamp and webhook-signature');
    }
    // A dot would let the parts of the signed text be cut elsewhere.
    if (id.includes('.') || !/^\d{1,12}$/.test(timestamp)) {
      throw unsigned('webhook-id must not contain a dot, and webhook-timestamp must be Unix seconds');
    }
    const signedAtMs = Number(timestamp) * 1000;
    if (Math.abs(wallClockMs() - signedAtMs) > this.#options.signatureToleranceSeconds * 1000) {
      throw unsigned('webhook-timestamp is too far from the time of this server');
    }
    const head = `${id}.${Number(timestamp)}.`;
    if (this.#keys.some((key) => key.matches(signatures.split(' '), head, body))) return id;
    throw unsigned('no signature matches the body');
  }
}

function unsigned(reason: string): InboxRefusedError {
  return new InboxRefusedError(`the signature was not accepted: ${reason}.`, 401);
}

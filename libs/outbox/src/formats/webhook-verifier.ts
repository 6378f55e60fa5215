import { createHmac, createPublicKey, timingSafeEqual, verify } from 'node:crypto';
import { Logger } from '@nestjs/common';
import { ConfigurationError, InboxRefusedError } from '../core/support/errors.js';
import { wallClockMs } from '../core/support/timing.js';
import { decodeWebhookSecret } from './webhook-secret.js';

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
    // Dots separate the signed fields, so a dot in the id would make the signed text ambiguous.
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

const PUBLIC_KEY_PREFIX = 'whpk_';
const PRIVATE_KEY_PREFIX = 'whsk_';
const PUBLIC_KEY_BYTES = 32;
const MIN_SAFE_SECRET_BYTES = 16;
/** Each Ed25519 signature costs a pass over the body, and anyone can send a long list of them. */
const MAX_ASYMMETRIC_SIGNATURES = 16;

interface WebhookKey {
  /** Whether one of the signatures, each written as `version,base64`, was made with this key over `head` and `body`. */
  matches(signatures: readonly string[], head: string, body: string | Buffer): boolean;
}

/**
 * @param name identifies the secret in messages, which never contain the secret itself.
 * @throws ConfigurationError unless it is a symmetric secret or a public key.
 */
function toWebhookKey(secret: unknown, name: string): WebhookKey {
  const text = typeof secret === 'string' ? secret.trim() : '';
  if (text.startsWith(PRIVATE_KEY_PREFIX)) {
    throw new ConfigurationError(
      `${name} is a private key ("${PRIVATE_KEY_PREFIX}"). Use the sender's public key ("${PUBLIC_KEY_PREFIX}").`,
    );
  }
  return text.startsWith(PUBLIC_KEY_PREFIX) ? publicKey(text, name) : symmetricKey(text, name);
}

/** Verifies `v1` signatures: HMAC-SHA256. */
function symmetricKey(secret: string, name: string): WebhookKey {
  const key = decodeWebhookSecret(secret, name);
  if (key.length < MIN_SAFE_SECRET_BYTES) {
    new Logger('Inbox').warn(
      `${name} has only ${key.length} bytes, so it may be guessed. Use at least 24 random bytes if the sender allows it.`,
    );
  }
  return {
    matches(signatures, head, body) {
      const expected = Buffer.from(`v1,${createHmac('sha256', key).update(head).update(body).digest('base64')}`);
      return signatures
        .map((signature) => Buffer.from(signature))
        .some((given) => given.length === expected.length && timingSafeEqual(given, expected));
    },
  };
}

/** Verifies `v1a` signatures: Ed25519. */
function publicKey(secret: string, name: string): WebhookKey {
  const bytes = Buffer.from(secret.slice(PUBLIC_KEY_PREFIX.length), 'base64');
  if (bytes.length !== PUBLIC_KEY_BYTES) {
    throw new ConfigurationError(
      `${name} is not an Ed25519 public key: "${PUBLIC_KEY_PREFIX}" must be followed by ${PUBLIC_KEY_BYTES} bytes in base64.`,
    );
  }
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x: bytes.toString('base64url') } });
  return {
    matches(signatures, head, body) {
      const content = Buffer.concat([Buffer.from(head), Buffer.from(body)]);
      return signatures
        .filter((signature) => signature.startsWith('v1a,'))
        .slice(0, MAX_ASYMMETRIC_SIGNATURES)
        .some((signature) => verify(null, content, key, Buffer.from(signature.slice('v1a,'.length), 'base64')));
    },
  };
}

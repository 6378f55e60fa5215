import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { ConfigurationError } from '../index.js';

const CIPHER = 'aes-256-gcm';
const KEY_IN_BASE64 = /^[\w+/-]{43}=?$/;

export interface SealedHeaders {
  readonly names: readonly string[];
  readonly sealed: string;
}

/** Seals secrets with the application's keys. A sealed secret opens only for the endpoint that it was sealed for. */
export class KeyRing {
  readonly #current: Buffer;
  readonly #all: readonly Buffer[];

  /** @throws ConfigurationError unless there is a key, and each has 32 bytes. */
  constructor(keys: unknown) {
    const [first, ...others]: unknown[] = Array.isArray(keys) ? keys : [];
    this.#current = decodeKey(first);
    this.#all = [this.#current, ...others.map(decodeKey)];
  }

  /** @returns the nonce, the ciphertext and the tag in base64, separated by dots. */
  seal(secret: string, endpointId: string): string {
    const nonce = randomBytes(12);
    const cipher = createCipheriv(CIPHER, this.#current, nonce).setAAD(Buffer.from(endpointId));
    const ciphertext = Buffer.concat([cipher.update(secret), cipher.final()]);
    return [nonce, ciphertext, cipher.getAuthTag()].map((part) => part.toString('base64')).join('.');
  }

  /** @returns undefined if no key opens it. */
  open(sealed: string, endpointId: string): string | undefined {
    const [nonce = '', ciphertext = '', tag = ''] = sealed.split('.');
    for (const key of this.#all) {
      try {
        const decipher = createDecipheriv(CIPHER, key, Buffer.from(nonce, 'base64'), { authTagLength: 16 });
        decipher.setAAD(Buffer.from(endpointId)).setAuthTag(Buffer.from(tag, 'base64'));
        return decipher.update(ciphertext, 'base64', 'utf8') + decipher.final('utf8');
      } catch {
        // It was sealed with another key.
      }
    }
    return undefined;
  }

  sealHeaders(headers: Readonly<Record<string, string>>, endpointId: string): SealedHeaders {
    return { names: Object.keys(headers), sealed: this.seal(JSON.stringify(headers), `headers of ${endpointId}`) };
  }

  /** @returns undefined if no key opens them. */
  openHeaders({ sealed }: SealedHeaders, endpointId: string): Record<string, string> | undefined {
    const json = this.open(sealed, `headers of ${endpointId}`);
    return json === undefined ? undefined : JSON.parse(json);
  }
}

function decodeKey(key: unknown): Buffer {
  if (typeof key === 'string' && KEY_IN_BASE64.test(key.trim())) return Buffer.from(key, 'base64');
  throw new ConfigurationError(
    'WebhooksModule: "keys" must be a list of keys of 32 bytes in base64, none of them undefined. Create one with: openssl rand -base64 32.',
  );
}

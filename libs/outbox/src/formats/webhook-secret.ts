import { ConfigurationError } from '../core/support/errors.js';

/** Padding is optional. As in the reference libraries, one last character that completes no byte is ignored. */
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2,3}|[^=])?={0,2}$/;

/** The text of a missing value in a template string, which an attacker could guess. */
const MISSING_VALUES = ['undefined', 'null', 'NaN'];

/**
 * The HMAC key of a Standard Webhooks secret. It can have any length, because the other party may have issued it.
 *
 * @param name identifies the secret in the error, which never contains the secret itself.
 * @throws ConfigurationError if the secret is missing, empty or not base64.
 */
export function decodeWebhookSecret(secret: unknown, name: string): Buffer {
  const base64 = typeof secret === 'string' ? secret.trim().replace(/^whsec_/, '') : '';
  if (MISSING_VALUES.includes(base64)) {
    throw new ConfigurationError(`${name} is the text of an unset variable. Check the application's configuration.`);
  }
  const key = Buffer.from(base64, 'base64');
  if (key.length > 0 && BASE64.test(base64)) return key;
  throw new ConfigurationError(
    `${name} is empty or not base64, with or without the prefix "whsec_". Copy it exactly as it was issued, and encode it as base64 if it is used as plain text. To issue one yourself: openssl rand -base64 32.`,
  );
}

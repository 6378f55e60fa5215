import { ConfigurationError } from '../index.js';

/** A missing tenant must not become the text "undefined", which all such callers would share. */
export function checkTenant(tenant: unknown): string {
  const isText = typeof tenant === 'string' && /^[^\p{Cc}\p{Cs}]{1,255}$/u.test(tenant);
  if (isText || Number.isSafeInteger(tenant)) return String(tenant);
  throw new ConfigurationError('The tenant of a webhook must be an integer, or a string of 1 to 255 characters.');
}

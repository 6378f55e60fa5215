import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import { plainText } from './typed-text.js';

/** Reads the id of a failure group. @throws ConfigurationError for other text, such as the error message. */
export function parseCause(given: string): string {
  const cause = plainText(given).toLowerCase();
  if (/^[\da-f]{12}$/.test(cause)) return cause;
  throw new ConfigurationError(
    `${JSON.stringify(given)} is not a cause id. Use the 12 characters that "outbox failures" prints.`,
  );
}

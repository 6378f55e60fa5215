import { isUriReference } from '../event/cloud-event-rules.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';

/** What `source` says of an event when nobody says better. */
const DEFAULT_SOURCE = '/nestjs-transactional-outbox';

/**
 * Checking the source at startup spares a dead letter per event later.
 *
 * @throws ConfigurationError
 */
export function requireSource(transport: string, source: string = DEFAULT_SOURCE): string {
  if (isUriReference(source)) return source;
  throw new ConfigurationError(`${transport}: "source" must be a URI reference, for example "/orders".`);
}

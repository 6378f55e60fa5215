import type { RouteOptions } from '../config/module-options.js';
import type { EventHeaders } from '../event/envelope.js';
import { InvalidEventError } from '../support/errors/event-errors.js';
import { runCallback } from './run-callback.js';

/**
 * Returns the destinations of the routes that accept an event.
 *
 * @throws InvalidEventError unless each `when` returns a boolean, so that a missing `return` cannot drop events.
 */
export function matchRoutes(routes: readonly RouteOptions[], event: object, headers: EventHeaders): string[] {
  const matching = routes.filter((route) => {
    if (route.when === undefined) return true;
    const name = `The "when" function of the route from ${event.constructor.name} to ${JSON.stringify(route.to)}`;
    const result = runCallback(name, () => route.when?.(event, headers));
    if (typeof result === 'boolean') return result;
    throw new InvalidEventError(`${name} returned ${typeof result}, so nothing was stored. Return true or false.`);
  });
  return [...new Set(matching.flatMap(({ to }) => to))];
}

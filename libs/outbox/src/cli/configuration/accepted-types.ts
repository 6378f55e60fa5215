import { DiscoveryService, ModulesContainer } from '@nestjs/core';
import type { OutboxRootOptions } from '../../core/config/module-options.js';
import { isListener } from '../../core/config/resolve-destination.js';
import type { DeclaredListener } from '../../core/config/resolve-routing.js';
import { findEventDefinition, requireEventDefinition } from '../../core/event/definition.js';
import { ListenerExplorer } from '../../core/listeners/listener-explorer.js';
import { ConfigurationError } from '../../core/support/errors.js';
import type { Session } from '../session.js';

/**
 * Those of the event types that the destination does not accept, according to the configuration. A transport accepts all.
 *
 * @returns undefined if only the application can tell, because it discovers its listeners.
 */
export function findUnacceptedTypes(
  { config, outboxOptions }: Session,
  destination: string,
  types: readonly string[],
): readonly string[] | undefined {
  if (config?.outbox === undefined || outboxOptions === undefined) return undefined;
  const configured = outboxOptions.destinations.get(destination);
  if (configured !== undefined && !isListener(configured)) return [];
  const listed = listedListeners(config.outbox).filter(({ consumer }) => consumer === destination);
  if (listed.length === 0 && outboxOptions.hasUnknownListeners) return undefined;
  const accepted = [
    ...outboxOptions.routes.typesTo(destination),
    ...listed.flatMap(({ events }) => events.map((event) => requireEventDefinition(event).type)),
  ];
  return accepted.length === 0 ? undefined : types.filter((type) => !accepted.includes(type));
}

/**
 * The aggregate types of the event classes in the configuration's routes and listeners.
 *
 * @returns undefined if only the application can tell, because it discovers its listeners.
 */
export function findAggregateTypes({ config, outboxOptions }: Session): ReadonlySet<string> | undefined {
  if (config?.outbox === undefined || outboxOptions === undefined) return undefined;
  const listed = listedListeners(config.outbox);
  if (listed.length === 0 && outboxOptions.hasUnknownListeners) return undefined;
  const ofListeners = listed.flatMap(({ events }) =>
    events.flatMap((event) => findEventDefinition(event)?.aggregateType ?? []),
  );
  return new Set([...outboxOptions.aggregateTypes, ...ofListeners]);
}

/** The listeners of `listeners.classes`, which an application without modules still has. */
function listedListeners(options: OutboxRootOptions): readonly DeclaredListener[] {
  try {
    return new ListenerExplorer(new DiscoveryService(new ModulesContainer()), options, []).listeners;
  } catch (error) {
    if (error instanceof ConfigurationError) return []; // the application reports it, and no command depends on it
    throw error;
  }
}

import type { ResolvedOptions } from '../config/resolved-options.js';
import { requireEventDefinition } from '../event/event-definition.js';

/** What to add for an event type that no route names. */
export function adviseOnRoute(type: string, { unroutedListeners }: ResolvedOptions): string {
  const listener = unroutedListeners.find(({ events }) =>
    events.some((event) => requireEventDefinition(event).type === type),
  );
  if (listener === undefined) return 'Add it to "routes" of OutboxModule, or add its listener to "providers".';
  return `${listener.where} listens to it, but OutboxModule has no "listeners" option. Add listeners: { transport: new InProcessTransport() }.`;
}

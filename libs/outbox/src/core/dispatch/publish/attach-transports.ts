import type { ModuleRef } from '@nestjs/core';
import type { ResolvedOptions } from '../../config/resolved-options.js';
import { runIsolated } from '../../support/runtime/detached.js';
import type { UnfinishedWork } from '../../support/runtime/unfinished-work.js';
import type { TransportHost } from '../../transport/transport.js';

/**
 * Shows the application to the transports that want to see it.
 *
 * @throws what a transport throws to stop the start.
 */
export function attachTransports(
  { destinations, routes, remoteDestinations }: ResolvedOptions,
  modules: ModuleRef,
  unfinished: UnfinishedWork,
): void {
  for (const { name, transport } of destinations.values()) {
    if (remoteDestinations.has(name)) continue;
    const host: TransportHost = {
      destination: name,
      types: routes.typesTo(name),
      findAll: <T>(token: symbol) => findAll<T>(modules, token),
      waitAtShutdown: (work) => unfinished.add(work),
    };
    runIsolated(() => transport.attach?.(host));
  }
}

function findAll<T>(modules: ModuleRef, token: symbol): readonly T[] {
  try {
    return modules.get<T, T>(token, { strict: false, each: true });
  } catch {
    return []; // Nest throws when nobody provides it
  }
}

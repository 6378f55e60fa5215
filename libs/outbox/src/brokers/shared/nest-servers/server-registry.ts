import type { ModulesContainer } from '@nestjs/core';
import { type Observable, ReplaySubject } from 'rxjs';
import { wrapMethod } from '../../../core/support/wrap-method.js';

/** The members of `NestMicroservice` that are used here. Nest 11 renamed `server` to `serverInstance`. */
interface Microservice {
  readonly container: { getModules(): ModulesContainer };
  readonly server?: unknown;
  readonly serverInstance?: unknown;
  createServer(config: unknown): void;
}

/** Keyed by application, so two applications in one process stay separate. */
const REGISTRIES = new WeakMap<ModulesContainer, ReplaySubject<unknown>>();
const WRAPPED = new WeakSet<Microservice>();

/** Emits the application's existing microservice servers synchronously, then each new one before it listens. */
export async function microserviceServers<Server>(modules: ModulesContainer): Promise<Observable<Server>> {
  if (typeof modules.getRpcTargetRegistry === 'function') return modules.getRpcTargetRegistry<Server>();
  const registry = REGISTRIES.get(modules) ?? new ReplaySubject<unknown>();
  REGISTRIES.set(modules, registry);
  await recordNewServers();
  return registry as Observable<Server>; // As with Nest's registry, the caller declares the members that it uses.
}

/** Records servers as they are created, because Nest 10 and early versions of Nest 11 have no server registry. */
async function recordNewServers(): Promise<void> {
  const prototype = await loadPrototype();
  if (prototype === undefined || WRAPPED.has(prototype)) return;
  WRAPPED.add(prototype);
  wrapMethod(prototype, 'createServer', (createServer, self, args) => {
    const result = createServer.apply(self, args);
    REGISTRIES.get(self.container.getModules())?.next(self.serverInstance ?? self.server);
    return result;
  });
}

async function loadPrototype(): Promise<Microservice | undefined> {
  try {
    // A literal name, so that a bundler includes the application's copy.
    const { NestMicroservice } = await import('@nestjs/microservices');
    return NestMicroservice.prototype as unknown as Microservice; // The members are private.
  } catch {
    // Without this optional package the application cannot create a server.
    return undefined;
  }
}

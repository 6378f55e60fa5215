import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { type Observable, ReplaySubject } from 'rxjs';
import type { HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import type { BrokerAdapter } from './broker-adapter.js';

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

/** Nest 10 and early versions of Nest 11 have no registry. This fills one at the point where later versions do. */
async function recordNewServers(): Promise<void> {
  const prototype = await loadPrototype();
  if (prototype === undefined || WRAPPED.has(prototype)) return;
  WRAPPED.add(prototype);
  const { createServer } = prototype;
  prototype.createServer = function (config) {
    createServer.call(this, config);
    REGISTRIES.get(this.container.getModules())?.next(this.serverInstance ?? this.server);
  };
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

/** The member of Nest's `Server` that is used here. */
interface MicroserviceServer {
  readonly transportId?: unknown;
}

/**
 * Rejects servers that acknowledge a message before it is processed, because a crash would lose it. For a server that
 * is connected after startup, the problem is logged instead.
 *
 * @throws ConfigurationError
 */
export async function refuseUnsafeServers(
  modules: ModulesContainer,
  handlers: readonly HandlerMethod[],
  adapters: readonly BrokerAdapter[],
): Promise<void> {
  if (handlers.every(({ subscription }) => subscription === undefined)) return;
  const servers = await microserviceServers<MicroserviceServer>(modules);
  const problems: string[] = [];
  let isStarting = true;
  servers.subscribe((server) => {
    if (!hasHandlerOn(handlers, server)) return;
    for (const problem of adapters.flatMap((adapter) => adapter.findUnsafeSetting?.(server) ?? [])) {
      if (isStarting) problems.push(problem);
      else new Logger('Inbox').error(problem);
    }
  });
  isStarting = false;
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
}

function hasHandlerOn(handlers: readonly HandlerMethod[], { transportId }: MicroserviceServer): boolean {
  return handlers.some(
    ({ subscription }) =>
      subscription !== undefined &&
      (subscription.transportId === undefined || subscription.transportId === transportId),
  );
}

import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import type { HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import { ConfigurationError } from '../../../core/support/errors/startup-errors.js';
import type { BrokerAdapter } from './broker-adapter.js';
import { microserviceServers } from './microservice-servers.js';

/** The member of Nest's `Server` that is used here. */
interface MicroserviceServer {
  readonly transportId?: unknown;
}

/**
 * Refuses servers that acknowledge a message before it is processed: what a crash interrupts would be lost. A server that
 * is connected only after the start is complained of in the log.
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
    if (!gets(handlers, server)) return;
    for (const problem of adapters.flatMap((adapter) => adapter.findUnsafeSetting?.(server) ?? [])) {
      if (isStarting) problems.push(problem);
      else new Logger('Inbox').error(problem);
    }
  });
  isStarting = false;
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
}

function gets(handlers: readonly HandlerMethod[], { transportId }: MicroserviceServer): boolean {
  return handlers.some(
    ({ subscription }) =>
      subscription !== undefined &&
      (subscription.transportId === undefined || subscription.transportId === transportId),
  );
}

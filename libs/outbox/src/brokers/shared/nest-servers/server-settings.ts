import type { ModulesContainer } from '@nestjs/core';
import type { HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import type { BrokerAdapter } from '../broker-message.js';
import { microserviceServers } from './server-registry.js';

interface Server {
  readonly transportId?: unknown;
}

/**
 * Rejects servers that acknowledge a message before it is processed, because a crash would lose it. A server that
 * is connected after startup is rejected when it listens.
 *
 * @throws ConfigurationError
 */
export async function refuseUnsafeServers(
  modules: ModulesContainer,
  handlers: InboxHandlers,
  adapters: readonly BrokerAdapter[],
): Promise<void> {
  if (handlers.all.every(({ method }) => method.subscription === undefined)) return;
  const servers = await microserviceServers<Server>(modules);
  const problems: string[] = [];
  servers.subscribe((server) => problems.push(...findUnsafeSettings(server, handlers, adapters))).unsubscribe();
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
}

export function findUnsafeSettings(
  server: Server,
  handlers: InboxHandlers,
  adapters: readonly BrokerAdapter[],
): string[] {
  if (!handlers.guardedMethods.some((method) => isHandlerOf(server, method))) return [];
  return adapters
    .flatMap((adapter) => adapter.findUnsafeSetting?.(server) ?? [])
    .map((setting) => [setting, ...adviceForOtherHandlers(server, handlers, adapters)].join(' '));
}

/** Names the handlers that must settle their own messages, if the server has any. Whether they do is not known. */
export function adviceForOtherHandlers(
  server: Server,
  { methods }: InboxHandlers,
  adapters: readonly BrokerAdapter[],
): string[] {
  const others = methods.filter((one) => one.isOfController && !one.isGuarded && isHandlerOf(server, one));
  if (others.length === 0) return [];
  return adapters
    .flatMap((adapter) => adapter.adviseOtherHandlers?.(server) ?? [])
    .map((advice) => `These handlers do not use the inbox: ${others.map(({ where }) => where).join(', ')}. ${advice}`);
}

function isHandlerOf({ transportId }: Server, { subscription }: HandlerMethod): boolean {
  return subscription !== undefined && [undefined, transportId].includes(subscription.transportId);
}

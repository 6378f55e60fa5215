import type { INestApplication } from '@nestjs/common';
import { type AbstractHttpAdapter, MetadataScanner, ModulesContainer } from '@nestjs/core';
import { methodOf } from '../../core/inbox/inbound-message.js';
import { findConsumer } from '../../core/inbox/nest/inbox.decorator.js';
import { hasInboxInterceptor } from '../../core/inbox/nest/inbox.interceptor.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { wrapMethod } from '../../core/support/wrap-method.js';
import { expressRoutes } from './express-routes.js';
import { fastifyRoutes } from './fastify-routes.js';
import { adviseRawBody, isSupportedPlatform } from './platforms.js';

/** Token under which each inbox provides its `maxBodyBytes`. */
export const MAX_BODY_BYTES = Symbol('InboxModule:max-body-bytes');

const ENABLED = new WeakSet<object>();

/**
 * Gives the HTTP routes of the inbox their own body parser, on Express, Fastify or NodeAdapter. It keeps and
 * decompresses a body of any content type, up to `maxBodyBytes`. Other routes keep their parsers and limits.
 *
 * @throws ConfigurationError after `app.init()` or `app.listen()`, and on other platforms.
 */
export function enableInboxRoutes(app: INestApplication): void {
  if (Reflect.get(app, 'isInitialized') === true) {
    throw new ConfigurationError(
      'enableInboxRoutes() was called after the routes were registered. Call it before app.listen() and app.init().',
    );
  }
  const adapter = app.getHttpAdapter() as AbstractHttpAdapter; // the base class of all adapters
  const platform = adapter.getType();
  const moduleLimit = largestLimit(app);
  if (!isSupportedPlatform(platform)) {
    throw new ConfigurationError(
      `enableInboxRoutes() supports Express, Fastify and NodeAdapter, not "${platform}". Remove the call. ${adviseRawBody(moduleLimit)}`,
    );
  }
  if (hasInboxParser(adapter)) return;
  ENABLED.add(adapter.getInstance());
  const addRoute = platform === 'fastify' ? fastifyRoutes(adapter) : expressRoutes(adapter, app);
  const controllers = [...app.get(ModulesContainer).values()].flatMap((module) => [...module.controllers.keys()]);
  // Nest calls these adapter methods with the full path (prefix and version) and a handler with the route's metadata.
  for (const method of ['post', 'put', 'patch', 'all'] as const) {
    wrapMethod(adapter, method, (original, self, args) => {
      const [path, handler] = args;
      const register = (): unknown => original.apply(self, args);
      if (typeof handler !== 'function') return register();
      const limit = hasInboxInterceptor(handler) ? (routeLimit(handler, controllers) ?? moduleLimit) : undefined;
      return addRoute(register, { method, path, handler, limit });
    });
  }
}

export function hasInboxParser(adapter: AbstractHttpAdapter): boolean {
  return ENABLED.has(adapter.getInstance());
}

/**
 * Finds a route's `maxBodyBytes`. Nest's handler lacks the metadata of its class, so this takes the largest limit of
 * the controllers that have the method. InboxGuard enforces the exact limit.
 */
function routeLimit(handler: object, controllers: readonly unknown[]): number | undefined {
  const own = findConsumer(handler);
  if (own !== undefined) return own.maxBodyBytes;
  const method = methodOf(handler);
  const limits = controllers
    .filter((controller) => typeof controller === 'function')
    .filter(({ prototype }) =>
      new MetadataScanner().getAllMethodNames(prototype).some((name) => prototype[name] === method),
    )
    .flatMap((controller) => findConsumer(controller)?.maxBodyBytes ?? []);
  return limits.length === 0 ? undefined : Math.max(...limits);
}

/** The largest `maxBodyBytes` of all inboxes. InboxGuard enforces the smaller limits. */
function largestLimit(app: INestApplication): number {
  const modules = [...app.get(ModulesContainer).values()];
  return Math.max(1, ...modules.map(({ providers }) => Number(providers.get(MAX_BODY_BYTES)?.instance ?? 0)));
}

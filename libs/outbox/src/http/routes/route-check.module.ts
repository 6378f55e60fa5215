import { Module, type NestModule } from '@nestjs/common';
import { ApplicationConfig, DiscoveryModule, DiscoveryService, HttpAdapterHost, ModulesContainer } from '@nestjs/core';
import { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import { refuseHiddenRoutes } from './hidden-routes.js';
import { HttpAdapter } from './http-adapter.js';

/** Examines the inbox's routes in `configure()`, the last hook before Nest registers them. All inboxes share this module. */
@Module({ imports: [DiscoveryModule] })
export class InboxRouteCheckModule implements NestModule {
  constructor(
    private readonly discovery: DiscoveryService,
    private readonly modules: ModulesContainer,
    private readonly config: ApplicationConfig,
    private readonly host: HttpAdapterHost,
  ) {}

  /** @throws ConfigurationError if a route has lost its guard, or another route gets its requests. */
  async configure(): Promise<void> {
    if (this.discovery === undefined) return; // Nest's preview mode runs no constructor.
    await Promise.resolve(); // lets Nest call this hook of the other modules first
    const instances = this.discovery.getProviders().map(({ instance }): unknown => instance);
    const handlers = instances.find((instance) => instance instanceof InboxHandlers);
    const routes = handlers?.guardedMethods.filter((method) => method.isRoute && method.isOfController) ?? [];
    if (routes.length === 0) return;
    for (const route of routes) handlers?.check.refuseIfReplaced(route);
    const rivals = refuseHiddenRoutes(routes, { modules: this.modules, config: this.config, host: this.host });
    for (const instance of instances) if (instance instanceof HttpAdapter) instance.rivals = rivals;
  }
}

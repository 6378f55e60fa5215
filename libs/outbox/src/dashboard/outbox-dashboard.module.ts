import { type DynamicModule, type InjectionToken, Module, type Provider } from '@nestjs/common';
import { ApplicationConfig } from '@nestjs/core';
import { outboxToken } from '../core/config/tokens.js';
import { InboxBacklogService } from '../operations/health/inbox-health.service.js';
import { OPERATOR_SERVICES } from '../operations/operations.js';
import { ParkedMessageService } from '../operations/parked-messages/parked-message.service.js';
import { DashboardFigures } from './dashboard-figures.js';
import { DashboardHistory } from './dashboard-history.js';
import {
  type OutboxDashboardOptions,
  type ResolvedDashboardOptions,
  resolveDashboardOptions,
} from './dashboard-options.js';
import { type DashboardServices, OPTIONS, SERVICES } from './dashboard-services.js';
import { Operator, Replies } from './http/api-controller.js';
import { controllersAt, PrepareRequestGuard, SameOriginGuard } from './http/controllers.js';
import { PageFiles } from './page-files.js';
import { ReplayRun } from './replay-run.js';

/**
 * Serves the operations dashboard from the application, on Express, Fastify or NodeAdapter. It requires an OutboxModule,
 * and shows the inbox if there is one. The page makes no external requests.
 */
@Module({})
// biome-ignore lint/complexity/noStaticOnlyClass: Nest knows a module by its class.
export class OutboxDashboardModule {
  /** @throws ConfigurationError without a guard, and for invalid options. */
  static forRoot(options: OutboxDashboardOptions): DynamicModule {
    const resolved = resolveDashboardOptions(options);
    const controllers = controllersAt(resolved.path, options.guards, options.decorators ?? []);
    return {
      module: OutboxDashboardModule,
      imports: [...(options.imports ?? [])],
      controllers,
      providers: [
        { provide: OPTIONS, useValue: resolved },
        servicesOf(options),
        {
          provide: DashboardFigures,
          useFactory: (services: DashboardServices, { laggingAfterMs, stalledAfterMs }: ResolvedDashboardOptions) =>
            new DashboardFigures(services, { laggingAfterMs, stalledAfterMs }),
          inject: [SERVICES, OPTIONS],
        },
        {
          provide: DashboardHistory,
          useFactory: (figures: DashboardFigures) => new DashboardHistory(figures, resolved.sampleEveryMs),
          inject: [DashboardFigures],
        },
        {
          provide: ReplayRun,
          useFactory: ({ replays }: DashboardServices) => new ReplayRun(replays),
          inject: [SERVICES],
        },
        {
          provide: PrepareRequestGuard,
          useFactory: (config: ApplicationConfig, replies: Replies) => {
            const guard = new PrepareRequestGuard(controllers, replies, options.login);
            config.getGlobalGuards().unshift(guard);
            return guard;
          },
          inject: [ApplicationConfig, Replies],
        },
        PageFiles,
        Operator,
        Replies,
        SameOriginGuard,
      ],
    };
  }
}

function servicesOf({ dataSource, inboxDataSource = dataSource, dedupeWindowMs }: OutboxDashboardOptions): Provider {
  const optional = (token: InjectionToken) => ({ token, optional: true });
  return {
    provide: SERVICES,
    useFactory: (
      backlog: InboxBacklogService | undefined,
      parked: ParkedMessageService | undefined,
      ...services: unknown[]
    ) => ({
      ...Object.fromEntries(Object.keys(OPERATOR_SERVICES).map((name, index) => [name, services[index]])),
      inbox: backlog === undefined || parked === undefined ? undefined : { backlog, parked },
      dedupeWindowMs,
    }),
    inject: [
      optional(outboxToken(InboxBacklogService, inboxDataSource)),
      optional(outboxToken(ParkedMessageService, inboxDataSource)),
      ...Object.values(OPERATOR_SERVICES).map((service) => outboxToken(service, dataSource)),
    ],
  };
}

import type { InjectionToken, OnApplicationBootstrap } from '@nestjs/common';
import { RESPONSE_PASSTHROUGH_METADATA, ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import type { DiscoveryService } from '@nestjs/core';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { outboxToken } from '../config/tokens.js';
import { requireEventDefinition } from '../event/definition.js';
import { ConfigurationError } from '../support/errors.js';
import { type EmitsEventSpec, specsOf } from './emits-event.decorator.js';
import { OutboxService } from './outbox.service.js';
import { adviseOnRoute } from './prepare-event.js';

/** Checks the methods with `@EmitsEvent` at startup. An event without a route is an error, and so is an early response. */
export class EmitsEventExplorer implements OnApplicationBootstrap {
  constructor(
    private readonly discovery: DiscoveryService,
    private readonly options: ResolvedOptions,
    private readonly dataSource: InjectionToken | undefined,
  ) {}

  /** Runs after the checks of the listeners, whose errors name the cause of a missing route. */
  onApplicationBootstrap(): void {
    const controllers = this.discovery.getControllers();
    for (const { metatype } of [...this.discovery.getProviders(), ...controllers]) {
      for (const spec of this.specsOfOutbox(metatype)) this.requireRoute(spec);
    }
    for (const { metatype } of controllers) this.specsOfOutbox(metatype).forEach(refuseEarlyResponse);
  }

  private specsOfOutbox(metatype: unknown): EmitsEventSpec[] {
    if (typeof metatype !== 'function' || typeof metatype.prototype !== 'object' || metatype.prototype === null)
      return [];
    const token = outboxToken(OutboxService, this.dataSource);
    return specsOf(metatype.prototype).filter(
      ({ options }) => outboxToken(OutboxService, options.dataSource) === token,
    );
  }

  private requireRoute(spec: EmitsEventSpec): void {
    const { type } = requireEventDefinition(spec.eventClass);
    if (this.options.routes.destinationsOf(type)) return;
    throw new ConfigurationError(
      `${spec.className}.${spec.method}() emits "${type}" (${spec.eventClass.name}), but no route names it. ${adviseOnRoute(this.options)}`,
    );
  }
}

function refuseEarlyResponse({ owner, className, method }: EmitsEventSpec): void {
  const parameters = Object.keys(Reflect.getMetadata(ROUTE_ARGS_METADATA, owner, method) ?? {});
  const takesResponse = parameters.some((key) =>
    [RouteParamtypes.RESPONSE, RouteParamtypes.NEXT].includes(Number.parseInt(key, 10)),
  );
  if (!takesResponse || Reflect.getMetadata(RESPONSE_PASSTHROUGH_METADATA, owner, method)) return;
  throw new ConfigurationError(
    `${className}.${method}() has @EmitsEvent and responds through @Res() or @Next(), so a client could get a success although the commit then fails. Move @EmitsEvent to a service method, and respond after it.`,
  );
}

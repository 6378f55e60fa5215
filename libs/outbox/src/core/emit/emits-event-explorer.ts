import { type InjectionToken, Logger, type OnModuleInit } from '@nestjs/common';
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

/** Checks the methods with `@EmitsEvent` at startup. An event without a route is an error. */
export class EmitsEventExplorer implements OnModuleInit {
  constructor(
    private readonly discovery: DiscoveryService,
    private readonly options: ResolvedOptions,
    private readonly dataSource: InjectionToken | undefined,
  ) {}

  onModuleInit(): void {
    const controllers = this.discovery.getControllers();
    for (const { metatype } of [...this.discovery.getProviders(), ...controllers]) {
      for (const spec of this.specsOfOutbox(metatype)) this.requireRoute(spec);
    }
    const warnings = controllers.flatMap(({ metatype }) =>
      this.specsOfOutbox(metatype)
        .filter(({ method }) => respondsItself(Object(metatype), method))
        .map(earlyResponseWarning),
    );
    for (const warning of new Set(warnings)) new Logger('Outbox').warn(warning);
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
      `${spec.className}.${spec.method}() emits "${type}" (${spec.eventClass.name}), but no route names it. ${adviseOnRoute(type, this.options)}`,
    );
  }
}

function respondsItself(controller: object, method: string): boolean {
  const parameters = Object.keys(Reflect.getMetadata(ROUTE_ARGS_METADATA, controller, method) ?? {});
  const takesResponse = parameters.some((key) => key.startsWith(`${RouteParamtypes.RESPONSE}:`));
  return takesResponse && !Reflect.getMetadata(RESPONSE_PASSTHROUGH_METADATA, controller, method);
}

function earlyResponseWarning({ className, method }: EmitsEventSpec): string {
  return `${className}.${method}() has @EmitsEvent and responds through @Res(), so the response is sent before the commit. A client can get a success although nothing is stored. Return the body instead, with @Res({ passthrough: true }), or move the decorator to a service method and respond after it.`;
}

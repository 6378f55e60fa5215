import type { InjectionToken, OnModuleInit } from '@nestjs/common';
import type { DiscoveryService } from '@nestjs/core';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { outboxToken } from '../config/tokens.js';
import { requireEventDefinition } from '../event/event-definition.js';
import { ConfigurationError } from '../support/errors.js';
import { specsOf } from './emits-event.decorator.js';
import { OutboxService } from './outbox.service.js';
import { adviseOnRoute } from './prepare-event.js';

/** Fails startup if a method with `@EmitsEvent` emits an event that has no route. */
export class EmitsEventExplorer implements OnModuleInit {
  constructor(
    private readonly discovery: DiscoveryService,
    private readonly options: ResolvedOptions,
    private readonly dataSource: InjectionToken | undefined,
  ) {}

  onModuleInit(): void {
    const token = outboxToken(OutboxService, this.dataSource);
    for (const { metatype } of [...this.discovery.getProviders(), ...this.discovery.getControllers()]) {
      if (typeof metatype !== 'function' || typeof metatype.prototype !== 'object' || metatype.prototype === null)
        continue;
      for (const spec of specsOf(metatype.prototype)) {
        const { type } = requireEventDefinition(spec.eventClass);
        if (outboxToken(OutboxService, spec.options.dataSource) !== token || this.options.routes.destinationsOf(type))
          continue;
        throw new ConfigurationError(
          `${spec.className}.${spec.method}() emits "${type}" (${spec.eventClass.name}), but no route names it. ${adviseOnRoute(type, this.options)}`,
        );
      }
    }
  }
}

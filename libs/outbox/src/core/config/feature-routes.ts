import type { DynamicModule, InjectionToken } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import { warnAboutUnknownOptions } from '../support/errors/unknown-options.js';
import type { OutboxFeatureOptions, RouteOptions } from './module-options.js';
import { FEATURE_OPTION_NAMES } from './option-names.js';
import { nameOfToken, outboxToken } from './tokens.js';

const FEATURE = Symbol('OutboxModule:feature');
const FEATURE_CHECK = Symbol('OutboxModule:feature-check');

/** Token of the route lists that an outbox collected at startup. */
export const FEATURE_ROUTES = Symbol('OutboxModule:feature-routes');

export type FeatureRoutes = readonly (readonly RouteOptions[])[];

/** A module that holds routes as a value, which is readable before any provider is instantiated. */
export function featureModule(options: OutboxFeatureOptions): DynamicModule {
  warnAboutUnknownOptions('OutboxModule.forFeature()', options, FEATURE_OPTION_NAMES);
  if (!Array.isArray(options?.routes)) {
    throw new ConfigurationError('OutboxModule.forFeature() needs a list of routes: { routes: [{ events, to }] }.');
  }
  const { routes, dataSource = DataSource } = options;
  const requireCollected = (modules: ModulesContainer): void => {
    const collected = instancesOf<FeatureRoutes | null | undefined>(modules, outboxToken(FEATURE_ROUTES, dataSource));
    if (collected.length === 0) {
      throw new ConfigurationError(
        `OutboxModule.forFeature() found no outbox for ${nameOfToken(dataSource)}. Import OutboxModule.forRoot() in the root module, or OutboxTestingModule in a unit test.`,
      );
    }
    const present = collectFeatureRoutes(modules, dataSource).length;
    if (collected.some((lists) => Array.isArray(lists) && lists.length < present)) {
      throw new ConfigurationError(
        'OutboxModule.forFeature() was loaded after startup, when routes are fixed. Import it in a module that is not loaded lazily.',
      );
    }
  };
  return {
    // A class per call: Nest 10 merges dynamic modules whose metadata serializes to the same text.
    module: class OutboxFeatureModule {},
    providers: [
      { provide: outboxToken(FEATURE, dataSource), useValue: routes },
      { provide: FEATURE_CHECK, useFactory: requireCollected, inject: [ModulesContainer] },
    ],
  };
}

export function collectFeatureRoutes(modules: ModulesContainer, dataSource: InjectionToken): FeatureRoutes {
  return instancesOf(modules, outboxToken(FEATURE, dataSource));
}

function instancesOf<T>(modules: ModulesContainer, token: InjectionToken): T[] {
  const wrappers = [...modules.values()].flatMap(({ providers }) => providers.get(token) ?? []);
  return wrappers.map(({ instance }) => instance as T); // the token determines the type
}

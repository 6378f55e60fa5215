import { type DynamicModule, type InjectionToken } from '@nestjs/common';
import { type ModuleRef, ModulesContainer } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { ConfigurationError } from '../support/errors.js';
import { checkOptions } from '../support/options.js';
import type { OutboxFeatureOptions, OutboxRootOptions } from './module-options.js';
import { DESTINATION_NAMES, FEATURE_OPTION_NAMES } from './option-names.js';
import { nameOfToken, outboxToken } from './tokens.js';

const FEATURE = Symbol('OutboxModule:feature');
const FEATURE_CHECK = Symbol('OutboxModule:feature-check');

export const FEATURE_ROUTES = Symbol('OutboxModule:feature-routes');

export type FeatureRoutes = readonly Omit<OutboxFeatureOptions, 'dataSource'>[];

/** Provides the routes with `useValue`, so that they can be read before any provider is instantiated. */
export function featureModule(options: OutboxFeatureOptions): DynamicModule {
  checkOptions('OutboxModule.forFeature()', options, FEATURE_OPTION_NAMES);
  if (!Array.isArray(options?.routes)) {
    throw new ConfigurationError('OutboxModule.forFeature() needs a list of routes: { routes: [{ events, to }] }.');
  }
  const { routes, destinations, dataSource = DataSource } = options;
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
      { provide: outboxToken(FEATURE, dataSource), useValue: { routes, destinations } },
      { provide: FEATURE_CHECK, useFactory: requireCollected, inject: [ModulesContainer] },
    ],
  };
}

export function collectFeatureRoutes(modules: ModulesContainer, dataSource: InjectionToken): FeatureRoutes {
  return instancesOf(modules, outboxToken(FEATURE, dataSource));
}

/** Adds the destinations of the features. @throws ConfigurationError if a name is used twice. */
export function withFeatureDestinations(
  configured: OutboxRootOptions['destinations'],
  features: FeatureRoutes,
  modules: ModuleRef,
): OutboxRootOptions['destinations'] {
  const all = { ...configured };
  for (const [name, create] of features.flatMap(({ destinations }) => Object.entries(destinations ?? {}))) {
    if (create === undefined) continue;
    if (typeof create !== 'function') {
      throw new ConfigurationError(
        `OutboxModule.forFeature(): "destinations.${name}" must be a function. Write it as () => ({ transport }).`,
      );
    }
    if (Object.hasOwn(all, name)) {
      throw new ConfigurationError(
        `The destination "${name}" is defined twice. Rename one, or import its module once.`,
      );
    }
    all[name] = create(modules);
    checkOptions(`The destination "${name}"`, all[name], DESTINATION_NAMES);
  }
  return all;
}

function instancesOf<T>(modules: ModulesContainer, token: InjectionToken): T[] {
  const wrappers = [...modules.values()].flatMap(({ providers }) => providers.get(token) ?? []);
  return wrappers.map(({ instance }) => instance as T); // the token determines the type
}

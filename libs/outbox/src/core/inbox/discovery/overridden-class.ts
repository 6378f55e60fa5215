import { MODULE_METADATA } from '@nestjs/common/constants.js';
import type { DiscoveryService } from '@nestjs/core';

export type ProviderWrapper = ReturnType<DiscoveryService['getProviders']>[number];

type Module = NonNullable<ProviderWrapper['host']>;

/** For each module: the `useClass` of its providers, by token. */
const declared = new WeakMap<Module, ReadonlyMap<unknown, unknown>>();

/**
 * The `useClass` of a provider that `overrideProvider()` has replaced. Nest overwrites the class in the provider, so it is
 * read from the module's metadata.
 */
export function overriddenClassOf({ host, token, metatype }: ProviderWrapper): unknown {
  if (host === undefined) return undefined;
  const classes = declared.get(host) ?? declaredClassesOf(host);
  declared.set(host, classes);
  const type = classes.get(token);
  return type === metatype || type === token ? undefined : type;
}

function declaredClassesOf(module: Module): ReadonlyMap<unknown, unknown> {
  const { PROVIDERS } = MODULE_METADATA;
  // Only Nest's container has the metadata of a dynamic module, and a module keeps it in a private field.
  const dynamic: unknown = Reflect.get(module, 'container')?.getDynamicMetadataByToken?.(module.token, PROVIDERS);
  const entries: unknown[] = [Reflect.getMetadata(PROVIDERS, module.metatype) ?? [], dynamic ?? []].flat();
  // As in Nest, the last entry of a token wins.
  return new Map(entries.map((entry) => [Object(entry).provide ?? entry, Object(entry).useClass]));
}

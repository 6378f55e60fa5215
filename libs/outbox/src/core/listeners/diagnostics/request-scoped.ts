import { Scope } from '@nestjs/common';
import { REQUEST } from '@nestjs/core';
import { nameOfToken } from '../../config/tokens.js';
import type { ProviderWrapper } from '../../inbox/discovery/overridden-class.js';

export const REQUEST_SCOPE_RECIPE = 'See "Request-scoped providers" in docs/guides/context.md of this package.';

/** Names the dependency for which Nest creates a listener only in a request, and the fix. */
export function explainRequestScope(provider: ProviderWrapper): string {
  const chain = chainToRequest(provider, new Set([provider])) ?? [];
  const [direct] = chain;
  const cause =
    direct === undefined ? 'its class is request-scoped' : `it depends on the request (${chain.join(' -> ')})`;
  const remedy =
    direct === undefined || direct === 'REQUEST'
      ? "Move the method to a singleton provider, and read what it needs from the event's headers."
      : `Inject ModuleRef instead of ${direct}, and resolve that for each event.`;
  return `${cause}. ${remedy} ${REQUEST_SCOPE_RECIPE}`;
}

/** The names of the dependencies that lead to a request-scoped provider. Undefined if all paths are circular. */
function chainToRequest(provider: ProviderWrapper, visited: Set<ProviderWrapper>): string[] | undefined {
  const dependencies = [
    ...(provider.getCtorMetadata() ?? []),
    ...(provider.getPropertiesMetadata() ?? []).map(({ wrapper }) => wrapper),
    ...(provider.getEnhancersMetadata() ?? []),
  ];
  for (const dependency of dependencies) {
    if (dependency === undefined || visited.has(dependency) || dependency.isDependencyTreeStatic()) continue;
    const rest = dependency.token === REQUEST ? [] : chainToRequest(dependency, visited.add(dependency));
    if (rest !== undefined) return [nameOfToken(dependency.token), ...rest];
  }
  return provider.scope === Scope.REQUEST ? [] : undefined;
}

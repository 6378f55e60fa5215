import { AsyncResource } from 'node:async_hooks';

const RESOURCE_TYPE = 'OutboxBackgroundWork';
/** The symbols under which an AsyncResource keeps its AsyncLocalStorage values: until Node 22, and from Node 24. */
const CONTEXT_SYMBOLS: readonly unknown[] = ['kResourceStore', 'context_frame'];

const EMPTY_CONTEXT: AsyncResource = createEmptyContext();

/**
 * Runs `work` without the value of any AsyncLocalStorage. Background work starts here: it would otherwise keep the tenant,
 * user and transaction of whichever request started or woke it.
 */
export function runDetached<T>(work: () => T): T {
  return EMPTY_CONTEXT.runInAsyncScope(() => withoutClsHooked(() => runIsolated(work)));
}

/**
 * Runs `work` in a copy of the current context, so that `enterWith()` inside it does not affect the caller. Background work
 * calls the application's code through this, because the caller goes on to other events.
 */
export function runIsolated<T>(work: () => T): T {
  return new AsyncResource(RESOURCE_TYPE).runInAsyncScope(work);
}

export function isolated<Args extends unknown[], Result>(
  callback: (...args: Args) => Result,
): (...args: Args) => Result {
  return (...args) => runIsolated(() => callback(...args));
}

/** cls-hooked, the default storage of typeorm-transactional, keeps its context in a field of each of its namespaces. */
function withoutClsHooked<T>(work: () => T): T {
  const registered: Record<string, { active: unknown } | null> | undefined = Reflect.get(process, 'namespaces');
  const namespaces = Object.values(registered ?? {}).filter((namespace) => namespace !== null);
  const contexts = namespaces.map(({ active }) => active);
  for (const namespace of namespaces) namespace.active = null;
  try {
    return work();
  } finally {
    for (const [index, namespace] of namespaces.entries()) namespace.active = contexts[index];
  }
}

/**
 * Node has no API for an empty context. That of this module's import is empty unless the import happens inside a request,
 * so its values are removed. If Node renames the symbols, only that case is affected.
 */
function createEmptyContext(): AsyncResource {
  const resource = new AsyncResource(RESOURCE_TYPE);
  for (const symbol of Object.getOwnPropertySymbols(resource)) {
    if (CONTEXT_SYMBOLS.includes(symbol.description)) Reflect.set(resource, symbol, undefined);
  }
  return resource;
}

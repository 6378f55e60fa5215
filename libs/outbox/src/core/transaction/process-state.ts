import { ConfigurationError } from '../support/errors.js';

/** The version in package.json, which a bundled application does not have. A test compares the two. */
export const VERSION = '0.12.0';

const PREFIX = 'nestjs-transactional-outbox/';

/**
 * Returns the one value of this name in the process. TypeORM's classes belong to the process, so the state of their
 * hooks does too: if this version is installed twice or loaded again by a test runner, all copies share one set of hooks
 * and one ambient transaction.
 *
 * @throws ConfigurationError if another version is loaded.
 */
export function processWide<T>(name: string, create: () => T): T {
  if (!Reflect.has(globalThis, Symbol.for(PREFIX + VERSION))) excludeOtherVersions();
  const key = Symbol.for(`${PREFIX}${VERSION}/${name}`);
  if (!Reflect.has(globalThis, key)) Reflect.set(globalThis, key, create());
  return Reflect.get(globalThis, key);
}

/**
 * Makes the second version fail, whichever that is. A check in the modules would not be enough, because `afterCommit()`
 * and `outsideTransaction()` need none, and would not see the other version's transaction.
 */
function excludeOtherVersions(): void {
  const keys = Object.getOwnPropertySymbols(globalThis);
  if (keys.some(({ description }) => description?.startsWith(PREFIX))) {
    throw new ConfigurationError(
      'this process loads two versions of nestjs-transactional-outbox, which cannot share transactions. Install one version; "npm ls nestjs-transactional-outbox" lists the copies.',
    );
  }
  Reflect.set(globalThis, Symbol.for(PREFIX + VERSION), true);
}

/** The DataSources that a module was given. All others behave as TypeORM made them. */
export const enlisted = processWide('enlisted', () => new WeakSet<object>());

const hooked = processWide('hooked', () => new WeakSet<object>());

export function hasHooks(target: object): boolean {
  return hooked.has(target);
}

/** Marks the object as hooked. Returns true only the first time, when the caller must install the hooks. */
export function markHookedOnce(target: object): boolean {
  if (hooked.has(target)) return false;
  hooked.add(target);
  return true;
}

const STATE_1 = Symbol.for('nestjs-transactional-outbox/ambient/1');
const EARLIER_ENLISTED = [2, 3].map((version) => Symbol.for(`nestjs-transactional-outbox/enlisted/${version}`));

/**
 * Returns the one value of this name in the process. TypeORM's classes belong to the process, so the state of their
 * hooks does too: if the library is installed twice or loaded again by a test runner, all copies share one set of hooks
 * and one ambient transaction. Another version in the key makes a released copy on the same DataSource an error, so keep
 * shared objects usable by it: add only optional members and parameters.
 */
export function processWide<T>(name: string, create: () => T): T {
  const key = Symbol.for(`nestjs-transactional-outbox/${name}/4`);
  if (!Reflect.has(globalThis, key)) Reflect.set(globalThis, key, create());
  return Reflect.get(globalThis, key);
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

/** Compatibility: true if a copy of an earlier release, whose transactions this one cannot join, also uses the DataSource. */
export function isEnlistedByEarlierRelease(dataSource: object): boolean {
  const earlier: (WeakSet<object> | undefined)[] = [
    Reflect.get(globalThis, STATE_1)?.enlisted,
    ...EARLIER_ENLISTED.map((key) => Reflect.get(globalThis, key)),
  ];
  return earlier.some((dataSources) => dataSources?.has(dataSource));
}

/** Starts the error of a test that turns out to use an internal. Such a test is counted as out of scope. */
export const INTERNAL_USE = 'This test uses an internal';

/** Returns an object with these members, whose other methods throw. */
export function onlyWith(name: string, members: object): object {
  return new Proxy(members, {
    get(target, key) {
      if (key in target || typeof key === 'symbol' || key === 'then') return Reflect.get(target, key);
      return () => {
        throw new Error(`${INTERNAL_USE}: ${name}.${key}()`);
      };
    },
  });
}

/** A method of another package. Its arguments and its result are passed on without being inspected. */
export type Method<Self> = (this: Self, ...args: unknown[]) => unknown;

/** Replaces one call. To leave the call unchanged, it returns `original.apply(self, args)`. */
export type Around<Self> = (original: Method<Self>, self: Self, args: unknown[]) => unknown;

/**
 * Wraps a method of another package, on one object or on a prototype. `around` receives the caller's `this` and
 * arguments, and the method that the caller would have reached without the wrapper:
 *
 * - An inherited method is looked up for each call, so a later patch of the prototype runs.
 * - A copy that `Object.assign` has made carries the wrapper, but reaches the method of its own class.
 *
 * @returns the wrapper.
 */
export function wrapMethod<Self extends object>(target: Self, name: string, around: Around<Self>): Method<Self> {
  const methods = target as Record<string, Method<Self>>; // the name is that of a method
  const own = Object.hasOwn(target, name) ? methods[name] : undefined;
  function wrapper(this: Self, ...args: unknown[]): unknown {
    return around(own ?? inheritedMethod(target, this, name), this, args);
  }
  // Packages check the signatures of the methods that they patch.
  if (own !== undefined) Object.defineProperties(wrapper, { name: { value: own.name }, length: { value: own.length } });
  methods[name] = wrapper;
  return wrapper;
}

function inheritedMethod<Self extends object>(target: Self, self: Self, name: string): Method<Self> {
  const isCopy = self !== target && Object.hasOwn(Object(self), name);
  return (isCopy ? self.constructor?.prototype?.[name] : undefined) ?? Object.getPrototypeOf(target)[name];
}

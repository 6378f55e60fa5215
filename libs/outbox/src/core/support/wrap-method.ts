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
 * - Instrumentation that has wrapped the method earlier can still remove its own wrapper. This one then stays.
 *
 * @returns the wrapper.
 */
export function wrapMethod<Self extends object>(target: Self, name: string, around: Around<Self>): Method<Self> {
  const methods = target as Record<string, Method<Self>>; // the name is that of a method
  function wrapperOf(own: Method<Self> | undefined): Method<Self> {
    function wrapper(this: Self, ...args: unknown[]): unknown {
      return around(own ?? inheritedMethod(target, this, name), this, args);
    }
    if (own === undefined) return wrapper;
    copySignature(own, wrapper);
    if (!isInstrumented(own)) return wrapper;
    const uninstrumented = wrapperOf(own.__original);
    const unwrap = (): void => {
      if (methods[name] === wrapper) methods[name] = uninstrumented;
    };
    return Object.assign(wrapper, { __wrapped: true, __original: uninstrumented, __unwrap: unwrap });
  }
  // Take the value that the assignment replaces. A proxy may return a function that calls it, and would then call the wrapper.
  const replaced = Object.getOwnPropertyDescriptor(target, name);
  const outermost = wrapperOf(replaced && (replaced.value ?? methods[name]));
  methods[name] = outermost;
  return outermost;
}

/** Packages check the signatures of the methods that they patch. */
function copySignature<Self>({ name, length }: Method<Self>, wrapper: Method<Self>): void {
  // Redefining them is slow, and most wrappers of a query runner wrap another wrapper.
  if (wrapper.name === name && wrapper.length === length) return;
  Object.defineProperties(wrapper, { name: { value: name }, length: { value: length } });
}

/** OpenTelemetry marks its wrappers as the package shimmer does, and looks for the marks only on the outermost function. */
function isInstrumented<Self>(method: Method<Self>): method is Method<Self> & { readonly __original: Method<Self> } {
  return Reflect.get(method, '__wrapped') === true && typeof Reflect.get(method, '__original') === 'function';
}

function inheritedMethod<Self extends object>(target: Self, self: Self, name: string): Method<Self> {
  const isCopy = self !== target && Object.hasOwn(Object(self), name);
  return (isCopy ? self.constructor?.prototype?.[name] : undefined) ?? Object.getPrototypeOf(target)[name];
}

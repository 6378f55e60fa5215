import { ConfigurationError } from '../../support/errors.js';
import { type Method, wrapMethod } from '../../support/wrap-method.js';

/**
 * Replaces a method of one object of another library. Every adapter wraps through this function, so a version that lacks
 * the method fails at startup instead of losing a guarantee.
 *
 * @param wrap runs for each call. It receives the method that the caller would have reached, bound to the caller's `this`.
 * @throws ConfigurationError if the object has no such method.
 */
export function wrapRequiredMethod<Target extends object, Name extends keyof Target & string>(
  target: Target,
  name: Name,
  wrap: (original: NonNullable<Target[Name]>) => Target[Name],
): void {
  if (typeof target[name] !== 'function') {
    throw new ConfigurationError(
      `The inbox needs the method ${target.constructor.name}.${name}(), which the installed version does not have. Use a version that the page "Compatibility" lists.`,
    );
  }
  wrapMethod(target, name, (original, self, args) => {
    // Both functions have the signature of the method, which was checked above.
    const replacement = wrap(original.bind(self) as NonNullable<Target[Name]>) as Method<Target>;
    return replacement.apply(self, args);
  });
}

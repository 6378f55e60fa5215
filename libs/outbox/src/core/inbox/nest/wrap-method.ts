import { ConfigurationError } from '../../support/errors.js';

/**
 * Replaces a method of one object of another library. Every adapter wraps through this function, so a version that lacks
 * the method fails at startup instead of losing a guarantee.
 *
 * @param wrap receives the original method, bound to the object.
 * @throws ConfigurationError if the object has no such method.
 */
export function wrapMethod<Target extends object, Name extends keyof Target & string>(
  target: Target,
  name: Name,
  wrap: (original: NonNullable<Target[Name]>) => Target[Name],
): void {
  const method = target[name];
  if (typeof method !== 'function') {
    throw new ConfigurationError(
      `The inbox needs the method ${target.constructor.name}.${name}(), which the installed version does not have. Use a version that the page "Compatibility" lists.`,
    );
  }
  target[name] = wrap(method.bind(target));
}

/** What bundlers add to a name even without minifying: `_ServerKafka`, `ServerKafka2` and `ServerKafka$1`. */
const ADDED_BY_BUNDLERS = /^_|\$?\d+$/g;

/** The name that a class or function had before it was bundled. */
export function declaredName(name: string): string {
  return name.replace(ADDED_BY_BUNDLERS, '');
}

/** Whether `name` is `declared`, with or without a bundler's additions. `declared` may itself end in a digit. */
export function isBundledName(name: string, declared: string): boolean {
  return name.includes(declared) && /^_? (\$?\d+)?$/.test(name.replace(declared, ' '));
}

/** Recognizes a class of a package that the library does not import. False for its subclasses. */
export function isClassNamed(type: unknown, name: string): boolean {
  if (typeof type !== 'function' || typeof type.name !== 'string') return false;
  // An application may call its own subclass `ServerKafka2`.
  return type.name === name || (declaredName(type.name) === name && !isOrExtends(Object.getPrototypeOf(type), name));
}

function isOrExtends(type: unknown, name: string): boolean {
  return typeof type === 'function' && (isClassNamed(type, name) || isOrExtends(Object.getPrototypeOf(type), name));
}

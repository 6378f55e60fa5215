import type { EventClass } from './event-definition.js';

/** Creates instances of a class for a payload to be copied into. */
export interface BlankFactory {
  /** False if `new` without arguments works, as class-transformer expects. */
  readonly requiresArguments: boolean;
  create(): object;
}

const FACTORIES = new WeakMap<EventClass, BlankFactory>();

/**
 * Prefers the constructor, which sets the defaults of fields: without arguments, then with an empty object to
 * destructure. If neither gives a writable instance, the constructor is skipped. Each class is examined once.
 */
export function blankFactoryOf(type: EventClass): BlankFactory {
  const known = FACTORIES.get(type);
  if (known !== undefined) return known;
  const constructing: BlankFactory[] = [
    { requiresArguments: false, create: () => new type() },
    { requiresArguments: true, create: () => new type({}) },
  ];
  const factory = constructing.find(isUsable) ?? {
    requiresArguments: true,
    create: () => Object.create(type.prototype),
  };
  FACTORIES.set(type, factory);
  return factory;
}

function isUsable(factory: BlankFactory): boolean {
  try {
    return !Object.isFrozen(factory.create());
  } catch {
    return false; // The constructor needs other arguments.
  }
}

import { ConfigurationError } from '../../support/errors/startup-errors.js';

const MARKS = Symbol('nestjs-transactional-outbox:sensitive');

/** The member names that lead to a value. An array on the way stands for each of its items. */
export type FieldPath = readonly string[];

/**
 * Masks a property in the dashboard, the CLI, and the library's logs and stored errors. Receivers get the real value.
 * It also works in a class that is nested in an event.
 *
 * @param members masks only these members of the property's value, such as `'street'` or `'geo.lat'`.
 * @throws ConfigurationError at class definition for an empty member name.
 */
export function Sensitive(...members: readonly string[]): PropertyDecorator {
  return (prototype, property) => {
    if (members.some((member) => typeof member !== 'string' || member.split('.').includes(''))) {
      throw new ConfigurationError(
        `@Sensitive() on ${prototype.constructor.name}.${String(property)} takes member names, such as 'street' or 'geo.lat'.`,
      );
    }
    const below = members.length === 0 ? [[]] : members.map((member) => member.split('.'));
    const paths = below.map((path) => [String(property), ...path]);
    // On the prototype, so that subclasses inherit it and an unmarked object costs one property read.
    Object.defineProperty(prototype, MARKS, { value: [...marksOf(prototype), ...paths], configurable: true });
  };
}

/** The marks of an instance or a prototype, without those of nested classes. */
export function marksOf(holder: object): readonly FieldPath[] {
  return Reflect.get(holder, MARKS) ?? [];
}

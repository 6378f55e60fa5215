import { ConfigurationError } from '../../support/errors.js';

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

/** Deeper than any payload that is accepted, and shallow enough for the stack. */
const MAX_DEPTH = 1000;
/** The paths are stored in a header. A dictionary of marked objects would add one for each of its keys. */
const MAX_JSON_CHARACTERS = 2048;

/** Collects the `@Sensitive` paths of these instances, including those of nested instances. */
export function sensitivePaths(...instances: readonly unknown[]): FieldPath[] {
  const found = new Map<string, FieldPath>();
  const ancestors: object[] = [];

  function visit(value: object, at: FieldPath): void {
    if (ancestors.includes(value) || ancestors.length >= MAX_DEPTH) return;
    for (const mark of marksOf(value)) {
      const path = [...at, ...mark];
      found.set(JSON.stringify(path), path);
    }
    ancestors.push(value);
    for (const [name, member] of Object.entries(value)) {
      if (isComposite(member)) visit(member, Array.isArray(value) ? at : [...at, name]);
    }
    ancestors.pop();
  }

  for (const instance of instances) if (isComposite(instance)) visit(instance, []);
  return shortened([...found.values()]);
}

/** Replaces the longest paths with their parents until all fit. That masks more, and never less. */
function shortened(paths: FieldPath[]): FieldPath[] {
  const depth = paths.reduce((longest, { length }) => Math.max(longest, length), 0);
  if (depth <= 1 || JSON.stringify(paths).length <= MAX_JSON_CHARACTERS) return paths;
  const parents = paths.map((path) => path.slice(0, depth - 1));
  return shortened([...new Map(parents.map((path) => [JSON.stringify(path), path])).values()]);
}

function isComposite(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

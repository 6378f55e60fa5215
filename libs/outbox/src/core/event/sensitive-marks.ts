// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';

// A mark of `@Sensitive()` is kept in two places. Subclasses and mixins get it from the prototype. Nest's mapped types, such
// as `PickType()`, copy only decorators, so it is also registered with class-transformer, as a transform that changes nothing.

const MARKS = Symbol('nestjs-transactional-outbox:sensitive');

/** The member names that lead to a value. An array on the way stands for each of its items. */
export type FieldPath = readonly string[];

/** By prototype, so that checking an object is one lookup. A new mark empties it, because subclasses inherit marks. */
let knownPaths = new WeakMap<object, readonly FieldPath[]>();

export function addMarks(prototype: object, propertyName: string, sensitivePaths: readonly FieldPath[]): void {
  Object.defineProperty(prototype, MARKS, {
    value: [...declaredMarksOf(prototype), ...sensitivePaths],
    configurable: true,
  });
  defaultMetadataStorage.addTransformMetadata({
    target: prototype.constructor,
    propertyName,
    transformFn: ({ value }: { readonly value: unknown }) => value,
    options: { toPlainOnly: true },
    sensitivePaths,
  });
  knownPaths = new WeakMap();
}

/** The `@Sensitive` paths of a class and its ancestors, without the paths of nested classes. */
export function marksOf(prototype: object | null): readonly FieldPath[] {
  if (prototype === null) return [];
  let paths = knownPaths.get(prototype);
  if (paths === undefined) {
    paths = [...new Set([...declaredMarksOf(prototype), ...registeredMarksOf(prototype)])];
    knownPaths.set(prototype, paths);
  }
  return paths;
}

/** Like `marksOf`, without the paths that a mapped type has copied from another class. */
export function declaredMarksOf(prototype: object): readonly FieldPath[] {
  return Reflect.get(prototype, MARKS) ?? [];
}

/** The name that `@Expose({ name })` gives a property, or else its own. */
export function exposedNameOf(prototype: object | null, property: string): string {
  const exposed = classesOf(prototype).map((type) => defaultMetadataStorage._exposeMetadatas.get(type)?.get(property));
  return exposed.findLast(Boolean)?.options?.name ?? property;
}

function registeredMarksOf(prototype: object): FieldPath[] {
  return classesOf(prototype)
    .flatMap((type) => [...(defaultMetadataStorage._transformMetadatas.get(type)?.values() ?? [])].flat())
    .flatMap((transform) => transform.sensitivePaths ?? []);
}

/** The base class comes first. class-transformer's own search fails on prototypes that are not those of a class. */
function classesOf(prototype: object | null): unknown[] {
  if (prototype === null) return [];
  return [
    ...classesOf(Object.getPrototypeOf(prototype)),
    Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value,
  ];
}

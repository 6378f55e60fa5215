// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';

// Keeps the marks of `@Sensitive()` among class-transformer's metadata, because Nest's mapped types, such as `PickType()`,
// copy that and do not inherit from their class. A mark is a transform that returns its value.

/** The member names that lead to a value. An array on the way stands for each of its items. */
export type FieldPath = readonly string[];

interface Mark {
  /** The class that has the mark. A mapped type replaces it in its copy. */
  readonly target: unknown;
  readonly declaredOn: unknown;
  readonly sensitivePaths: readonly FieldPath[];
}

/** By prototype, so that checking an object is one lookup. A new mark empties it, because subclasses inherit marks. */
let knownPaths = new WeakMap<object, readonly FieldPath[]>();

export function addMarks(
  { constructor: target }: object,
  propertyName: string,
  sensitivePaths: readonly FieldPath[],
): void {
  const mark: Mark = { target, declaredOn: target, sensitivePaths };
  const transformFn = ({ value }: { readonly value: unknown }): unknown => value;
  defaultMetadataStorage.addTransformMetadata({ ...mark, propertyName, transformFn, options: { toPlainOnly: true } });
  knownPaths = new WeakMap();
}

/** The `@Sensitive` paths of a class and its ancestors, without the paths of nested classes. */
export function marksOf(prototype: object | null): readonly FieldPath[] {
  if (prototype === null) return [];
  let paths = knownPaths.get(prototype);
  if (paths === undefined) {
    paths = findMarks(prototype).flatMap(({ sensitivePaths }) => sensitivePaths);
    knownPaths.set(prototype, paths);
  }
  return paths;
}

/** Like `marksOf`, without the paths that a mapped type has copied from another class. */
export function declaredMarksOf(prototype: object): FieldPath[] {
  return findMarks(prototype).flatMap((mark) => (mark.target === mark.declaredOn ? mark.sensitivePaths : []));
}

/** The name that `@Expose({ name })` gives a property, or else its own. */
export function exposedNameOf(prototype: object | null, property: string): string {
  const exposed = classesOf(prototype).map((type) => defaultMetadataStorage._exposeMetadatas.get(type)?.get(property));
  return exposed.findLast(Boolean)?.options?.name ?? property;
}

function findMarks(prototype: object): Mark[] {
  return classesOf(prototype)
    .flatMap((type) => [...(defaultMetadataStorage._transformMetadatas.get(type)?.values() ?? [])].flat())
    .filter((transform) => 'sensitivePaths' in transform);
}

/** The base class comes first. class-transformer's own search fails on prototypes that are not those of a class. */
function classesOf(prototype: object | null): unknown[] {
  if (prototype === null) return [];
  return [
    ...classesOf(Object.getPrototypeOf(prototype)),
    Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value,
  ];
}

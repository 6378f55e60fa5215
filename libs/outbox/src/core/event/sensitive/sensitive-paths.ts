import { type FieldPath, marksOf } from './sensitive.decorator.js';

/** Deeper than any payload that is accepted, and shallow enough for the stack. */
const MAX_DEPTH = 1000;
/** The paths are stored in a header. A dictionary of marked objects would add one for each of its keys. */
const MAX_JSON_CHARACTERS = 2048;

/** Where these forms of one event have sensitive values, by the marks of their classes and of nested instances. */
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

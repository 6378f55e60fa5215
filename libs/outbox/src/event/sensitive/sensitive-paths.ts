import { type FieldPath, marksOf } from './sensitive.decorator.js';

/** Deeper than any payload that is accepted, and shallow enough for the stack. */
const MAX_DEPTH = 1000;

/** Where these forms of one event have sensitive values, by the marks of their classes and of nested instances. */
export function sensitivePaths(...instances: readonly unknown[]): FieldPath[] {
  const found: FieldPath[] = [];
  const ancestors: object[] = [];

  function visit(value: object, at: FieldPath): void {
    if (ancestors.includes(value) || ancestors.length >= MAX_DEPTH) return;
    for (const mark of marksOf(value)) {
      const path = [...at, ...mark];
      if (!found.some((known) => isSamePath(known, path))) found.push(path);
    }
    ancestors.push(value);
    for (const [name, member] of Object.entries(value)) {
      if (isComposite(member)) visit(member, Array.isArray(value) ? at : [...at, name]);
    }
    ancestors.pop();
  }

  for (const instance of instances) if (isComposite(instance)) visit(instance, []);
  return found;
}

function isComposite(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

function isSamePath(one: FieldPath, other: FieldPath): boolean {
  return one.length === other.length && one.every((name, index) => name === other[index]);
}

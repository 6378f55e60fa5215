import { isObject } from '../json-object.js';
import type { FieldPath } from './sensitive.decorator.js';

export const MASK = '[sensitive]';

/** A copy of a JSON value with MASK at these paths. A text where a path expects an object is masked too. */
export function maskFields(value: unknown, paths: readonly FieldPath[]): unknown {
  if (paths.length === 0) return value;
  if (paths.some((path) => path.length === 0)) return MASK;
  if (Array.isArray(value)) return value.map((item) => maskFields(item, paths));
  if (!isObject(value)) return value === null ? null : MASK;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [name, maskFields(member, below(paths, name))]),
  );
}

/** The strings and numbers at and below these paths, as text. */
export function sensitiveValues(event: unknown, paths: readonly FieldPath[]): string[] {
  const values: string[] = [];
  const seen = new Set<unknown>();
  const pending: [unknown, readonly FieldPath[]][] = [[event, paths]];
  for (const [value, left] of pending) {
    if (left.length === 0) continue;
    if (typeof value === 'string' || typeof value === 'number') values.push(String(value));
    if (typeof value !== 'object' || value === null) continue;
    const isWhole = left.some((path) => path.length === 0);
    // An event that is not validated yet may be circular.
    if (isWhole && seen.has(value)) continue;
    if (isWhole) seen.add(value);
    const keepsPaths = isWhole || Array.isArray(value);
    for (const [name, member] of Object.entries(value)) pending.push([member, keepsPaths ? left : below(left, name)]);
  }
  return values;
}

function below(paths: readonly FieldPath[], name: string): FieldPath[] {
  return paths.filter(([first]) => first === name).map((path) => path.slice(1));
}

import { types } from 'node:util';
import { pathOf, type SchemaIssue, type SchemaResult } from '../event-schema.js';
import { copyJson, isPlainObject, memberAt } from '../json.js';
import { parseTimestamp } from './instantiate.js';
import { type Side, shapeOf } from './schema-shape.js';

type Path = readonly PropertyKey[];

export interface SchemaRun extends SchemaResult {
  /** Such a schema may query the database or call a service, so it gets a Date only where it has asked for one. */
  readonly isAsync: boolean;
}

/** Returns the JSON with a Date for each timestamp at which the schema's shape has one. It does not run the schema. */
export function withDeclaredDates(schema: unknown, json: unknown, side: Side): unknown {
  const shape = shapeOf(schema, side);
  if (shape.kind === 'date') return parseTimestamp(json) ?? json;
  if (shape.kind === 'array' && Array.isArray(json))
    return json.map((item) => withDeclaredDates(shape.items, item, side));
  if (shape.kind !== 'object' || !isPlainObject(json)) return json;
  const copy = { ...json };
  for (const key of Object.keys(copy)) copy[key] = withDeclaredDates(memberAt(shape.members, key), copy[key], side);
  return copy;
}

/**
 * Validates a value, and supplies the Dates that the schema's shape does not show, as in a union:
 *
 * 1. While issues say that a Date was expected in place of a timestamp, it validates again with those Dates.
 * 2. A custom rule does not say so. If a timestamp is still refused, it tries a Date once, and keeps that result only if the
 *    Date is in the output.
 *
 * @param validate must not change its argument.
 */
export async function validateWithDates<Run extends SchemaRun>(
  json: unknown,
  validate: (input: unknown) => Promise<Run>,
): Promise<Run> {
  const result = await validate(json);
  if (!result.issues) return result;
  const expected = result.issues.flatMap((issue) => expectedDates(issue, json));
  if (expected.length > 0) return validateWithDates(withDates(json, expected), validate);

  const refused = result.issues.map(pathOf).filter((path) => timestampAt(json, path));
  if (refused.length === 0 || result.isAsync) return result;
  // A transform that expects a string can throw on a Date.
  const trial = await validate(withDates(json, refused)).catch(() => result);
  return !trial.issues && refused.every((path) => types.isDate(valueAt(trial.value, path))) ? trial : result;
}

/** The members that zod and valibot add to an issue. */
interface DetailedIssue extends SchemaIssue {
  readonly expected?: unknown;
  /** zod 4: the issues of each branch of a union, with paths from the union. */
  readonly errors?: readonly (readonly DetailedIssue[])[];
  /** zod 3: the same, with paths from the root. */
  readonly unionErrors?: readonly { readonly issues: readonly DetailedIssue[] }[];
  /** valibot: the issues of all branches of a union, with paths from the union. */
  readonly issues?: readonly DetailedIssue[];
}

function expectedDates(issue: DetailedIssue, json: unknown, parent: Path = []): Path[] {
  const path = [...parent, ...pathOf(issue)];
  const branches = branchesOf(issue);
  if (branches.length === 0) return /\bdate\b/i.test(String(issue.expected)) && timestampAt(json, path) ? [path] : [];
  const base = issue.unionErrors === undefined ? path : [];
  const found = branches.map((branch) => branch.map((one) => expectedDates(one, json, base)));
  // Take the branch of the union that has the fewest other issues.
  const otherIssues = (branch: Path[][]): number => branch.filter((paths) => paths.length === 0).length;
  const [closest = []] = found.sort((one, other) => otherIssues(one) - otherIssues(other));
  return closest.flat();
}

function branchesOf({ errors, unionErrors, issues }: DetailedIssue): readonly (readonly DetailedIssue[])[] {
  const branches = errors ?? unionErrors?.map((branch) => branch.issues) ?? [issues];
  // Another library can use these names for something else.
  return Array.isArray(branches) ? branches.filter(Array.isArray) : [];
}

function withDates(json: unknown, paths: readonly Path[]): unknown {
  const copy = copyJson(json);
  for (const path of paths) {
    const key = path.at(-1);
    if (key === undefined) return parseTimestamp(json);
    Reflect.set(Object(valueAt(copy, path.slice(0, -1))), key, timestampAt(json, path));
  }
  return copy;
}

function timestampAt(json: unknown, path: Path): Date | undefined {
  return parseTimestamp(valueAt(json, path));
}

function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (isContainer(value) ? Reflect.get(value, key) : undefined), root);
}

function isContainer(value: unknown): value is object {
  return Array.isArray(value) || isPlainObject(value);
}

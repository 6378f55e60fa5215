import { types } from 'node:util';
import { isStandardSchema, pathOf, type SchemaIssue, type SchemaResult } from './event-schema.js';
import { parseTimestamp } from './instantiate.js';
import { copyJson, isPlainObject } from './json.js';

// JSON has a timestamp string where an event had a Date. The Standard Schema interface does not say where a schema expects
// a Date, so these functions find that out from its results.

type Path = readonly PropertyKey[];

/**
 * Validates a JSON value, with a Date for each timestamp that the schema takes as one. It can call `validate` several times:
 *
 * 1. While issues say that a Date was expected, it supplies those Dates.
 * 2. A custom rule or a fallback does not say so. If a timestamp is still refused or replaced, it tries a Date once, and
 *    keeps that result only if the Date is in the output.
 *
 * @param validate must not change its argument.
 */
export async function validateWithDates<Result extends SchemaResult>(
  json: unknown,
  validate: (input: unknown) => Promise<Result>,
): Promise<Result> {
  const result = await validate(json);
  const expected = result.issues?.flatMap((issue) => expectedDates(issue, json)) ?? [];
  if (expected.length > 0) return validateWithDates(withDates(json, expected), validate);

  const lost =
    result.issues?.map(pathOf).filter((path) => timestampAt(json, path)) ?? replacedTimestamps(json, result.value);
  if (lost.length === 0) return result;
  // A transform that expects a string can throw on a Date.
  const trial = await validate(withDates(json, lost)).catch(() => result);
  const hasArrived = (path: Path): boolean => isSameDate(valueAt(trial.value, path), timestampAt(json, path));
  return !trial.issues && lost.every(hasArrived) ? trial : result;
}

/**
 * Restores the Dates in the JSON of a schema's output, and changes nothing else. A schema may refuse its own output, so this
 * asks the smallest parts of it that zod and valibot expose.
 */
export async function restoreOutputDates(schema: unknown, json: unknown): Promise<unknown> {
  const timestamps = timestampPaths(json);
  if (timestamps.length === 0 || !isStandardSchema(schema)) return json;
  const { shape, entries, element, item, wrapped, unwrap }: SchemaParts = Object(schema);
  const members = shape ?? entries;
  if (isPlainObject(json) && isPlainObject(members)) {
    const restored = Object.entries(json).map(async ([key, value]) => [
      key,
      await restoreOutputDates(members[key], value),
    ]);
    return Object.fromEntries(await Promise.all(restored));
  }
  const items = element ?? item;
  if (Array.isArray(json) && items) return Promise.all(json.map((value) => restoreOutputDates(items, value)));

  const validate = async (input: unknown): Promise<SchemaResult> => schema['~standard'].validate(copyJson(input));
  // A transform can throw on its own output.
  const result = await validateWithDates(json, validate).catch(() => undefined);
  if (result === undefined || result.issues) return restoreOutputDates(wrapped ?? unwrap?.call(schema), json);
  return withDates(
    json,
    timestamps.filter((path) => types.isDate(valueAt(result.value, path))),
  );
}

/** The parts of an object, an array and an optional schema, by their names in zod and in valibot. */
interface SchemaParts {
  readonly shape?: unknown;
  readonly entries?: unknown;
  readonly element?: unknown;
  readonly item?: unknown;
  readonly unwrap?: () => unknown;
  readonly wrapped?: unknown;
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

/** The timestamps whose key is in the output, but with no value or with another Date. */
function replacedTimestamps(json: unknown, output: unknown): Path[] {
  return timestampPaths(json).filter((path) => {
    const value = valueAt(output, path);
    if (types.isDate(value)) return !isSameDate(value, timestampAt(json, path));
    const key = path.at(-1);
    return value == null && (key === undefined || key in Object(valueAt(output, path.slice(0, -1))));
  });
}

function timestampPaths(json: unknown): Path[] {
  if (!isContainer(json)) return parseTimestamp(json) === undefined ? [] : [[]];
  return Object.entries(json).flatMap(([key, member]) => timestampPaths(member).map((below) => [key, ...below]));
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

export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (isContainer(value) ? Reflect.get(value, key) : undefined), root);
}

function isContainer(value: unknown): value is object {
  return Array.isArray(value) || isPlainObject(value);
}

function isSameDate(value: unknown, date: Date | undefined): boolean {
  return types.isDate(value) && value.getTime() === date?.getTime();
}

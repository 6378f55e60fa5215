import { declaresField } from './declared-fields.js';
import type { EventClass } from './definition.js';
import type { SchemaIssue, StandardSchema } from './event-schema.js';
import { parseTimestamp } from './instantiate.js';
import { copyJson, isPlainObject } from './json.js';
import { marksOf, maskText, sensitiveValues } from './sensitive.js';

/** The members that zod and valibot add to an issue. */
interface DetailedIssue extends SchemaIssue {
  readonly expected?: unknown;
  /** zod: the keys that a strict object does not know. */
  readonly keys?: readonly string[];
  /** zod 4: the issues of each branch of a union, with paths from the union. */
  readonly errors?: readonly (readonly DetailedIssue[])[];
  /** zod 3: the same, with paths from the root. */
  readonly unionErrors?: readonly { readonly issues: readonly DetailedIssue[] }[];
  /** valibot: the issues of all branches of a union, with paths from the union. */
  readonly issues?: readonly DetailedIssue[];
}

/** A timestamp string in a place where the schema expects a Date. */
interface ExpectedDate {
  readonly holder: object;
  readonly key: PropertyKey;
  readonly date: Date;
}

interface AppliedSchema {
  readonly output: object;
  /** A line for each issue, without sensitive values. Undefined if the payload is valid. */
  readonly problems?: readonly string[];
}

/**
 * Validates the JSON of an event, which it does not change.
 *
 * A Standard Schema cannot be inspected, so only its issues show two things that are no fault of the payload: it expects a
 * Date where JSON has a timestamp, or it is strict and rejects a field that the class adds. The schema then runs again,
 * with the Date and without the field. Each repetition removes a string or a key, so the loop ends.
 *
 * @param onInput receives the copy of the payload that each run gets.
 */
export async function applySchema(
  schema: StandardSchema,
  payload: unknown,
  eventClass: EventClass,
  onInput?: (input: unknown) => void,
): Promise<AppliedSchema> {
  let adapted = payload;
  for (;;) {
    const input = copyJson(adapted);
    onInput?.(input);
    const { value, issues } = await schema['~standard'].validate(input);
    if (!issues) return { output: Object(value) };

    const next: object = Object(copyJson({ ...Object(adapted) }));
    const dates = issues.flatMap((issue) => expectedDates(issue, next));
    const fields = issues.flatMap(unknownKeys).filter((key) => key in next && declaresField(eventClass, key));
    if (dates.length + fields.length === 0) return { output: {}, problems: describe(issues, payload, eventClass) };
    for (const { holder, key, date } of dates) Reflect.set(holder, key, date);
    for (const key of fields) Reflect.deleteProperty(next, key);
    adapted = next;
  }
}

function expectedDates(issue: DetailedIssue, payload: object, parent: readonly PropertyKey[] = []): ExpectedDate[] {
  const path = [...parent, ...pathOf(issue)];
  const branches = branchesOf(issue);
  if (branches.length > 0) {
    const base = issue.unionErrors === undefined ? path : [];
    const found = branches.map((branch) => branch.map((one) => expectedDates(one, payload, base)));
    // Take the branch of the union that has the fewest other issues.
    const otherIssues = (branch: ExpectedDate[][]): number => branch.filter((dates) => dates.length === 0).length;
    const [closest = []] = found.sort((one, other) => otherIssues(one) - otherIssues(other));
    return closest.flat();
  }
  const key = path.pop();
  if (key === undefined || !expectsDate(issue)) return [];
  const holder = path.reduce<unknown>(memberOf, payload);
  const date = parseTimestamp(memberOf(holder, key));
  return date === undefined ? [] : [{ holder: Object(holder), key, date }];
}

/** Enters only arrays and plain objects. Any other object, which an upcast can return, is not a copy. */
function memberOf(value: unknown, key: PropertyKey): unknown {
  return Array.isArray(value) || isPlainObject(value) ? Reflect.get(value, key) : undefined;
}

/** An issue that has no `expected`, such as that of an `instanceof` rule, names the class in its message. */
function expectsDate({ expected, message }: DetailedIssue): boolean {
  return typeof expected === 'string' ? /\bdate\b/i.test(expected) : /\bDate/.test(message);
}

/** The keys at the top of the payload that a strict schema has rejected. */
function unknownKeys(issue: DetailedIssue): readonly string[] {
  const path = pathOf(issue);
  if (path.length > 0) return path.length === 1 && issue.expected === 'never' ? path.map(String) : [];
  return Array.isArray(issue.keys) ? issue.keys : [];
}

function branchesOf({ errors, unionErrors, issues }: DetailedIssue): readonly (readonly DetailedIssue[])[] {
  const branches = errors ?? unionErrors?.map((branch) => branch.issues) ?? [issues];
  // Another library can use these names for something else.
  return Array.isArray(branches) ? branches.filter(Array.isArray) : [];
}

function pathOf({ path = [] }: SchemaIssue): PropertyKey[] {
  return Array.from(path, (step) => (typeof step === 'object' ? step.key : step));
}

function describe(issues: readonly SchemaIssue[], payload: unknown, eventClass: EventClass): string[] {
  const sensitive = marksOf(eventClass.prototype);
  const values = sensitiveValues(payload, sensitive);
  return issues.map((issue) => {
    const keys = pathOf(issue);
    const names = keys.filter((key) => typeof key !== 'number');
    // A message can quote a transformed value, which masking would not recognize.
    const mark = sensitive.find((marked) => marked.every((name, index) => name === names[index]));
    if (mark !== undefined) return `${mark.join('.')}: the sensitive value is missing or invalid`;
    return maskText(keys.length === 0 ? issue.message : `${keys.map(String).join('.')}: ${issue.message}`, values);
  });
}

import type { EventClass } from '../definition.js';
import { pathOf, type SchemaIssue, type StandardSchema } from '../event-schema.js';
import { copyJson, isComposite, isPlainObject, type JsonObject } from '../json.js';
import { maskText, sensitiveValues } from '../sensitive.js';
import { marksOf } from '../sensitive-marks.js';
import { storesPlainFields } from './declared-fields.js';
import { type SchemaRun, validateWithDates, withDeclaredDates } from './schema-dates.js';

const MOST_PROBLEMS = 100;

/** The copy of a payload that a schema was given. */
interface TrackedInput {
  readonly input: JsonObject;
  /** The paths of its keys that have not been read so far. */
  unread(): string[];
}

interface TrackedKey {
  /** The path of its object. Each segment ends with a dot. */
  readonly parent: string;
  readonly key: string;
  isRead: boolean;
}

export interface AppliedSchema extends TrackedInput {
  readonly output: object;
  /** A line for each of the first 100 issues, without sensitive values. Undefined if the payload is valid. */
  readonly problems: readonly string[] | undefined;
  /** The keys of the payload that belong to the class and not to the schema. */
  readonly added: readonly string[];
}

interface SchemaOptions {
  readonly isField: (eventClass: EventClass, key: string) => boolean;
  readonly trackedDepth?: number;
}

/**
 * Validates the JSON of an event, which it does not change. If a strict schema rejects a field that the class adds, it runs
 * again without that field.
 *
 * @param options.isField whether the class has this key as a field.
 * @param options.trackedDepth how many levels of keys `unread` covers.
 */
export async function applySchema(
  schema: StandardSchema,
  payload: unknown,
  eventClass: EventClass,
  { isField, trackedDepth = 1 }: SchemaOptions,
): Promise<AppliedSchema> {
  const declared = Object.keys(Object(payload)).filter((key) => isField(eventClass, key));
  const withheld: string[] = [];

  async function validate(json: unknown): Promise<SchemaRun & TrackedInput> {
    const input: JsonObject = Object(copyJson(withheld.length > 0 ? { ...Object(json) } : json));
    for (const key of withheld) Reflect.deleteProperty(input, key);
    const untracked = isPlainObject(input) ? withheld : declared;
    const keys = untracked.map((key): TrackedKey => ({ parent: '', key, isRead: false }));
    const unread = (): string[] => keys.filter(({ isRead }) => !isRead).map(({ parent, key }) => parent + key);
    const result = schema['~standard'].validate(trackReads(input, '', keys, trackedDepth));
    const { value, issues } = await result;
    const rejected =
      issues?.flatMap(unknownKeys).filter((key) => declared.includes(key) && !withheld.includes(key)) ?? [];
    withheld.push(...rejected);
    return rejected.length > 0 ? validate(json) : { value, issues, input, unread, isAsync: 'then' in result };
  }

  const { value, issues, input, unread } = await validateWithDates(
    withDeclaredDates(schema, payload, 'input'),
    validate,
  );
  const output: object = issues ? {} : Object(value);
  // A key that the schema has read and dropped is the schema's, unless stored events can have it as a field of the class.
  const isAdded = (key: string): boolean => unread().includes(key) || storesPlainFields(eventClass);
  const added = declared.filter((key) => !(key in output) && isAdded(key));
  return {
    output,
    added,
    input,
    unread,
    problems: issues ? describeIssues(issues, payload, eventClass) : undefined,
  };
}

/** The top-level keys that a strict schema has rejected. zod lists them, and valibot expects `never` at each. */
function unknownKeys(issue: SchemaIssue & { readonly keys?: unknown; readonly expected?: unknown }): string[] {
  const path = pathOf(issue);
  if (path.length > 0) return path.length === 1 && issue.expected === 'never' ? path.map(String) : [];
  return Array.isArray(issue.keys) ? issue.keys : [];
}

/** Adds each key to `keys`, and replaces it with an accessor that marks it as read. */
function trackReads(value: unknown, parent: string, keys: TrackedKey[], depth: number): unknown {
  if (depth === 0) return value;
  if (Array.isArray(value)) return value.map((item, index) => trackReads(item, `${parent}${index}.`, keys, depth - 1));
  // A Date, or an instance that an upcast has returned, is not a copy.
  if (!isPlainObject(value)) return value;
  for (const key of Object.keys(value)) {
    let current = value[key];
    if (isComposite(current)) current = trackReads(current, `${parent}${key}.`, keys, depth - 1);
    const tracked = { parent, key, isRead: false };
    keys.push(tracked);
    Object.defineProperty(value, key, {
      get() {
        tracked.isRead = true;
        return current;
      },
      set(replacement) {
        current = replacement;
      },
    });
  }
  return value;
}

export function describeIssues(issues: readonly SchemaIssue[], payload: unknown, eventClass: EventClass): string[] {
  const sensitive = marksOf(eventClass.prototype);
  const values = sensitiveValues(payload, sensitive);
  return issues.slice(0, MOST_PROBLEMS).map((issue) => {
    const keys = pathOf(issue);
    const names = keys.filter((key) => typeof key !== 'number');
    // A message can quote a transformed value, which masking would not recognize.
    const mark = sensitive.find((marked) => marked.every((name, index) => name === names[index]));
    if (mark !== undefined) return `${mark.join('.')}: the sensitive value is missing or invalid`;
    return maskText(keys.length === 0 ? issue.message : `${keys.map(String).join('.')}: ${issue.message}`, values);
  });
}

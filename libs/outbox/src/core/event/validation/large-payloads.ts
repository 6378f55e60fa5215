import { pathOf, type SchemaIssue, type StandardSchema } from '../event-schema.js';
import { copyJson, isComposite } from '../json.js';
import { validateWithDates, withDeclaredDates } from './schema-dates.js';

/** A schema can report several issues for each value, and each issue takes several hundred bytes. */
const VALUES_PER_PART = 5000;
/** Fewer issues can come from the cut itself, for example in a tuple. */
const CONCLUSIVE_ISSUES = 500;
/** An object with more keys is taken for a dictionary. */
const MOST_FIELDS = 100;

type Entry = [key: string | number, member: unknown];

/** A payload that is cut down to some members of one of its lists or objects. */
interface Part {
  readonly json: unknown;
  /** The keys that the outermost members have in the whole payload. */
  readonly keys: readonly Entry[0][];
  /** Set if the only member is cut down too. */
  readonly inner?: Part;
}

/** Counts objects, lists, and everything in them. */
export function countValues(json: unknown): number {
  if (!isComposite(json)) return 1;
  let count = 1;
  for (const member of Array.isArray(json) ? json : Object.values(json)) count += countValues(member);
  return count;
}

/**
 * Validates a large payload in parts, because a Standard Schema cannot stop early, and all of its issues may not fit in memory.
 *
 * @returns the issues of the first part that has very many. Undefined if the whole payload must decide.
 */
export async function findManyIssues(schema: StandardSchema, payload: object): Promise<SchemaIssue[] | undefined> {
  if (countValues(payload) <= VALUES_PER_PART) return undefined;
  const validate = async (json: unknown) => {
    const result = schema['~standard'].validate(copyJson(json));
    return { ...(await result), isAsync: 'then' in result };
  };
  for (const part of partsOf(payload)) {
    // A transform can throw because it lacks the rest of the payload.
    const run = await validateWithDates(withDeclaredDates(schema, part.json, 'input'), validate).catch(() => undefined);
    const issues = (run?.issues ?? []).flatMap((issue) => {
      const path = isOfCustomRule(issue) ? undefined : locate(part, pathOf(issue));
      return path === undefined ? [] : { message: issue.message, path };
    });
    if (issues.length > CONCLUSIVE_ISSUES) return issues;
  }
  return undefined;
}

function* partsOf(container: object): Generator<Part> {
  const isList = Array.isArray(container);
  const entries: Entry[] = isList ? [] : Object.entries(container);
  // A union can need these fields to choose its branch.
  const fields = entries.length > MOST_FIELDS ? [] : entries.filter(([, member]) => !isComposite(member));
  const partOf = (group: readonly Entry[]): Part => ({
    json: isList ? group.map(([, item]) => item) : Object.fromEntries([...fields, ...group]),
    keys: group.map(([key]) => key),
  });
  let group: Entry[] = [];
  let size = 0;
  for (const [key, member] of isList ? container.entries() : entries) {
    const count = countValues(member);
    if (count > VALUES_PER_PART) {
      for (const inner of partsOf(member)) yield { ...partOf([[key, inner.json]]), inner };
      continue;
    }
    group.push([key, member]);
    size += count;
    if (size < VALUES_PER_PART) continue;
    yield partOf(group);
    [group, size] = [[], 0];
  }
  if (group.length > 0) yield partOf(group);
}

/** The path in the whole payload. Undefined for an issue about something that the part leaves out. */
function locate({ json, keys, inner }: Part, [step, ...rest]: readonly PropertyKey[]): PropertyKey[] | undefined {
  const key = Array.isArray(json) ? keys[Number(step)] : keys.find((one) => one === step);
  const tail = inner === undefined ? rest : locate(inner, rest);
  return key === undefined || tail === undefined ? undefined : [key, ...tail];
}

/** A rule of the application may compare values of different parts. zod marks it with `code`, and valibot with `type`. */
function isOfCustomRule({ code, type }: SchemaIssue & { readonly code?: unknown; readonly type?: unknown }): boolean {
  return code === 'custom' || /check|^raw_|^custom$/.test(String(type));
}

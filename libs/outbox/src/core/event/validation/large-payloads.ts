import type { SchemaIssue, StandardSchema } from '../event-schema.js';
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
  readonly container: object;
  /** Whether the container is a list or a dictionary, whose members are alike. */
  readonly isCollection: boolean;
  /** The members that can be left out. */
  readonly keys: readonly Entry[0][];
}

/** The members to leave out of each list or object. */
type Omissions = Map<object, Set<Entry[0]>>;

/** Counts objects, lists, and everything in them. */
export function countValues(json: unknown): number {
  if (!isComposite(json)) return 1;
  let count = 1;
  for (const member of Array.isArray(json) ? json : Object.values(json)) count += countValues(member);
  return count;
}

/** Whether objects and lists are nested deeper than this, counted as an emit does. */
export function exceedsDepth(json: unknown, levels: number): boolean {
  return isComposite(json) && (levels === 0 || Object.values(json).some((member) => exceedsDepth(member, levels - 1)));
}

/**
 * Validates a large payload in parts, because a Standard Schema cannot stop early, and all of its issues may not fit in memory.
 *
 * A part lacks its context, so it only raises a suspicion. The payload without the later suspect parts must confirm it.
 *
 * @returns very many issues of the payload. Undefined if the whole payload must decide.
 */
export async function findManyIssues(schema: StandardSchema, payload: object): Promise<SchemaIssue[] | undefined> {
  if (countValues(payload) <= VALUES_PER_PART) return undefined;
  const omissions: Omissions = new Map();
  for (const { json, container, isCollection, keys } of partsOf(payload)) {
    const omitted = omissions.get(container) ?? new Set();
    const followsSuspect = isCollection && omissions.has(container);
    if (!followsSuspect && (await manyIssuesOf(schema, json)) === undefined) continue;
    if (omissions.size > 0) for (const key of keys) omitted.add(key);
    omissions.set(container, omitted);
  }
  return omissions.size === 0 ? undefined : manyIssuesOf(schema, without(omissions, payload));
}

async function manyIssuesOf(schema: StandardSchema, json: unknown): Promise<SchemaIssue[] | undefined> {
  const validate = async (input: unknown) => {
    const result = schema['~standard'].validate(copyJson(input));
    return { ...(await result), isAsync: 'then' in result };
  };
  // A transform can throw because it lacks the rest of the payload.
  const run = await validateWithDates(withDeclaredDates(schema, json, 'input'), validate).catch(() => undefined);
  const issues = run?.issues?.filter((issue) => !isOfCustomRule(issue)) ?? [];
  return issues.length > CONCLUSIVE_ISSUES ? issues : undefined;
}

function* partsOf(container: object): Generator<Part> {
  const isList = Array.isArray(container);
  const entries: Entry[] = isList ? [] : Object.entries(container);
  const isCollection = isList || entries.length > MOST_FIELDS;
  // A union can need these fields to choose its branch.
  const fields = isCollection ? [] : entries.filter(([, member]) => !isComposite(member));
  const partOf = (group: readonly Entry[]): Part => ({
    json: isList ? group.map(([, item]) => item) : Object.fromEntries([...fields, ...group]),
    container,
    isCollection,
    keys: group.filter(([, member]) => isCollection || isComposite(member)).map(([key]) => key),
  });
  let group: Entry[] = [];
  let size = 0;
  for (const [key, member] of isList ? container.entries() : entries) {
    const count = countValues(member);
    if (count > VALUES_PER_PART) {
      for (const inner of partsOf(member)) yield { ...inner, json: partOf([[key, inner.json]]).json };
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

function without(omissions: Omissions, json: unknown): unknown {
  if (!isComposite(json)) return json;
  const omitted = omissions.get(json);
  if (Array.isArray(json))
    return json.filter((_, index) => !omitted?.has(index)).map((item) => without(omissions, item));
  const kept = Object.entries(json).filter(([key]) => !omitted?.has(key));
  return Object.fromEntries(kept.map(([key, member]) => [key, without(omissions, member)]));
}

/** A rule of the application may compare values of different parts. zod marks it with `code`, and valibot with `type`. */
function isOfCustomRule({ code, type }: SchemaIssue & { readonly code?: unknown; readonly type?: unknown }): boolean {
  return code === 'custom' || /check|^raw_|^custom$/.test(String(type));
}

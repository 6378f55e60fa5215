import { isDeepStrictEqual } from 'node:util';
import { isComposite, isObject, isPlainObject, type JsonObject, jsonOf } from '../event/json.js';

/** Paths, written as in a Violation, at which a handler's instance differs from the emitted event. */
export interface Differences {
  readonly changed: Set<string>;
  /** Changes of a getter, or inside an object with `toJSON()`. They are logged, and have no effect on the validation. */
  readonly indirect: Set<string>;
  /** Whether a plain object became an instance, whose rules have not been run yet. */
  hasNewInstances: boolean;
}

interface Getter {
  readonly key: string;
  /** It only returns a `#private` field. An emit calls no other getter, because that could load a lazy relation. */
  readonly isSafeToCall: boolean;
}

/** The body of such a getter, as written or as compiled for a target before ES2022. */
const RETURNS_PRIVATE_FIELD = /^[^{]*\{\s*return (this\.#[\w$]+|[\w$.]*private\w*get\(this,[^()]*\));?\s*\}$/i;

const GETTERS = new WeakMap<object, readonly Getter[]>();

/** The paths that change in an event whose fields are all primitive. It calls no constructor, which may have effects. */
export function findFlatChanges(event: object, json: string): readonly string[] {
  if (!('toJSON' in event) && !gettersOf(event).some(({ isSafeToCall }) => isSafeToCall)) return [];
  const received: object = Object.setPrototypeOf(Object(JSON.parse(json)), Object.getPrototypeOf(event));
  const { changed, indirect } = compareReceived(event, received);
  return [...changed, ...indirect];
}

export function compareReceived(event: object, received: object): Differences {
  const differences: Differences = { changed: new Set(), indirect: new Set(), hasNewInstances: false };
  compare(event, received, '', differences);
  return differences;
}

/** @param stored the JSON of `sent`, inside an object with `toJSON()`. A field that is omitted there is no change. */
function compare(sent: unknown, received: unknown, path: string, differences: Differences, stored?: unknown): void {
  const { changed, indirect } = differences;
  if (sent === undefined || sent === received || (typeof sent === 'string' && sent.toWellFormed() === received)) return;
  if (!isComposite(sent) || !isComposite(received)) changed.add(path);
  else if (typeof sent.toJSON === 'function') {
    const json = jsonOf(() => sent);
    const receivedJson = jsonOf(() => received);
    if (isPlainObject(received) || JSON.stringify(json) !== JSON.stringify(receivedJson)) changed.add(path);
    try {
      if (isObject(json)) compareFields(sent, received, path, { ...differences, changed: indirect }, stored ?? json);
    } catch {
      indirect.add(path); // A getter has thrown.
    }
  } else {
    differences.hasNewInstances ||= isPlainObject(sent) && !isPlainObject(received);
    compareFields(sent, received, path, differences, stored);
    const lost = gettersOf(sent).find((getter) => losesGetter(sent, received, getter));
    if (lost !== undefined) indirect.add(`${path}${lost.key}.`);
  }
}

function compareFields(
  sent: JsonObject,
  received: JsonObject,
  path: string,
  differences: Differences,
  stored: unknown,
): void {
  const kept: JsonObject | undefined = stored === undefined ? undefined : Object(stored);
  for (const key of Object.keys(sent)) {
    if (key in Object.prototype || (kept !== undefined && !(key in kept))) continue;
    compare(sent[key], received[key], `${path}${key}.`, differences, kept?.[key]);
  }
}

/** An instance without public fields is stored as `{}`, so nothing that its getters read can arrive. */
function losesGetter(sent: JsonObject, received: JsonObject, { key, isSafeToCall }: Getter): boolean {
  if (!(key in received)) return true;
  if (!isSafeToCall) return Object.keys(sent).length === 0;
  const [before, after] = [sent, received].map((instance) => jsonOf(() => instance[key]));
  return !isDeepStrictEqual(before, after);
}

/** The getters of an instance's class and its base classes. */
function gettersOf(value: object): readonly Getter[] {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return [];
  const known = GETTERS.get(prototype);
  if (known !== undefined) return known;
  const own = Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(([key, { get }]) =>
    get === undefined ? [] : { key, isSafeToCall: RETURNS_PRIVATE_FIELD.test(String(get)) },
  );
  const getters = [...own, ...gettersOf(prototype).filter(({ key }) => !Object.hasOwn(prototype, key))];
  GETTERS.set(prototype, getters);
  return getters;
}

import { isDeepStrictEqual } from 'node:util';
import { Logger } from '@nestjs/common';
import { logLine } from '../../support/log-text.js';
import type { EventDefinition } from '../definition.js';
import { isComposite, type JsonObject } from '../json.js';
import { marksOf } from '../sensitive-marks.js';
import { spellingOf } from '../spelling.js';

/** Limits the paths that are remembered per class, because a dictionary can have new keys in every event. */
const MOST_PATHS = 100;

/** A warning that is logged once for each property of an event class. */
export class PropertyWarning {
  private readonly logged = new WeakMap<EventDefinition, readonly string[]>();

  constructor(private readonly phrase: string) {}

  logOnce(definition: EventDefinition, paths: readonly string[]): void {
    const logged = this.logged.get(definition) ?? [];
    const fresh = [...new Set(paths.map((path) => shownPath(definition, path)))]
      .filter((path) => !logged.includes(path))
      .slice(0, MOST_PATHS - logged.length);
    if (fresh.length === 0) return;
    this.logged.set(definition, [...logged, ...fresh]);
    new Logger('Outbox').warn(logLine(this.phrase, { event: definition.eventClass.name, property: fresh.join(', ') }));
  }
}

/** Ends a path at a sensitive property, because the keys of a record can be personal data. */
export function shownPath({ eventClass }: EventDefinition, path: string): string {
  const withoutIndexes = path.replaceAll(/\.(\d+|\*)(?=\.)/g, '');
  const marks = marksOf(eventClass.prototype).map((names) => names.join('.'));
  const mark = marks.find((prefix) => withoutIndexes.startsWith(`${prefix}.`));
  return mark === undefined ? path : `${mark}.*`;
}

/** Input keys that are missing from the output: a transform consumed them, or a union or a copy stripped them. */
export function droppedKeys(input: unknown, output: unknown, parent = '', found: string[] = []): string[] {
  if (!isComposite(input)) return found;
  const members = membersByKey(output);
  const isList = Array.isArray(input);
  const missing: string[] = [];
  for (const key of Object.keys(input)) {
    if (!isList && !(key in members)) missing.push(key);
    else if (isComposite(input[key])) droppedKeys(input[key], members[key], `${parent}${isList ? '*' : key}.`, found);
  }
  if (missing.length > 0) for (const key of notRespelled(missing, input, members)) found.push(parent + key);
  return found;
}

/** Leaves out each key that the output has with the same value, and has only trimmed or changed in case. */
function notRespelled(keys: readonly string[], input: JsonObject, output: JsonObject): string[] {
  const added = new Map<string, unknown[]>();
  for (const key of Object.keys(output)) {
    if (!Object.hasOwn(input, key)) added.set(spellingOf(key), [...(added.get(spellingOf(key)) ?? []), output[key]]);
  }
  return keys.filter((key) => {
    const values = added.get(spellingOf(key)) ?? [];
    const index = values.findIndex((value) => isDeepStrictEqual(value, input[key]));
    // A key of the output stands for only one of the input.
    if (index !== -1) values.splice(index, 1);
    return index === -1;
  });
}

function membersByKey(output: unknown): Record<string, unknown> {
  if (output instanceof Map) return Object.fromEntries(output);
  if (output instanceof Set) return Object([...output]);
  return isComposite(output) ? output : {};
}

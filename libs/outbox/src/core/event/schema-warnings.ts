import { types } from 'node:util';
import { Logger } from '@nestjs/common';
import { logLine } from '../support/log-text.js';
import { applySchema } from './apply-schema.js';
import type { EventDefinition } from './definition.js';
import type { StandardSchema } from './event-schema.js';
import { isPlainObject } from './json.js';
import { marksOf } from './sensitive.js';

/** Limits the paths that are remembered per class, because a dictionary can have new keys in every event. */
const MOST_PATHS = 100;

/** A warning that is logged once for each property of an event class. */
export class PropertyWarning {
  private readonly seen = new WeakMap<EventDefinition, readonly string[]>();

  constructor(private readonly phrase: string) {}

  logOnce(definition: EventDefinition, paths: readonly string[]): void {
    this.log(definition, this.takeNew(definition, paths));
  }

  /** Returns the paths that it has not returned before, as `shownPath` writes them. */
  takeNew(definition: EventDefinition, paths: readonly string[]): string[] {
    const seen = this.seen.get(definition) ?? [];
    const fresh = [...new Set(paths.map((path) => shownPath(definition, path)))]
      .filter((path) => !seen.includes(path))
      .slice(0, MOST_PATHS - seen.length);
    if (fresh.length > 0) this.seen.set(definition, [...seen, ...fresh]);
    return fresh;
  }

  log({ eventClass }: EventDefinition, paths: readonly string[]): void {
    if (paths.length === 0) return;
    new Logger('Outbox').warn(logLine(this.phrase, { event: eventClass.name, property: paths.join(', ') }));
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
export function droppedKeys(input: unknown, output: unknown): string[] {
  if (typeof input !== 'object' || input === null || typeof output !== 'object' || output === null) return [];
  return Object.entries(input).flatMap(([key, member]) => {
    const name = Array.isArray(input) ? '*' : key;
    return key in output ? droppedKeys(member, Reflect.get(output, key)).map((below) => `${name}.${below}`) : name;
  });
}

const REPEATED_TRANSFORM = new PropertyWarning(
  `the schema transforms a value again for handlers. If the emitted value is already parsed, as by a request pipe, set "parsed: true" in @OutboxEvent; otherwise set "parsed: false"`,
);

/**
 * Warns if a transform, such as one from euros to cents, would give a wrong result for a value that is already parsed. The
 * payload does not show whether it is. The schema runs one more time when it first changes a property.
 */
export async function warnAboutRepeatedTransform(
  schema: StandardSchema,
  definition: EventDefinition,
  payload: unknown,
  output: object,
): Promise<void> {
  if (definition.parsed !== undefined) return;
  const changed = REPEATED_TRANSFORM.takeNew(definition, changedPaths(payload, output));
  if (changed.length === 0) return;
  const again = await applySchema(schema, asInput(payload, output), definition.eventClass).catch(() => undefined);
  // A value that the schema refuses the second time, for example as too large, is not safe to parse twice either.
  const isRefused = again === undefined || again.problems !== undefined;
  const repeated = isRefused ? changed : changedPaths(output, again.output).map((path) => shownPath(definition, path));
  REPEATED_TRANSFORM.log(
    definition,
    changed.filter((path) => repeated.includes(path)),
  );
}

/** The paths at which a value has changed but kept its type, so that the schema would accept it again. */
function changedPaths(input: unknown, output: unknown, path: readonly string[] = []): string[] {
  if (Array.isArray(input) && Array.isArray(output)) {
    if (input.length !== output.length) return [path.join('.')];
    return input.flatMap((item, index) => changedPaths(item, output[index], [...path, '*']));
  }
  if (isPlainObject(input) && isPlainObject(output)) {
    return Object.keys(input).flatMap((key) => changedPaths(input[key], output[key], [...path, key]));
  }
  const [before, after] = [toJson(input), toJson(output)];
  return haveSameScalarType(before, after) && before !== after ? [path.join('.')] : [];
}

/** The payload with the output's value wherever the type is the same. The rest would only make the schema refuse it. */
function asInput(input: unknown, output: unknown): unknown {
  if (Array.isArray(input) && Array.isArray(output)) {
    return input.length === output.length ? input.map((item, index) => asInput(item, output[index])) : output;
  }
  if (isPlainObject(input) && isPlainObject(output)) {
    return Object.fromEntries(Object.entries(input).map(([key, member]) => [key, asInput(member, output[key])]));
  }
  return haveSameScalarType(input, toJson(output)) ? toJson(output) : input;
}

function toJson(value: unknown): unknown {
  return types.isDate(value) ? value.toJSON() : value;
}

function haveSameScalarType(one: unknown, other: unknown): boolean {
  return typeof one === typeof other && typeof one !== 'object';
}

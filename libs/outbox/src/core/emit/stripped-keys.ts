import { isDeepStrictEqual } from 'node:util';
import type { StandardSchema } from '../event/event-schema.js';
import { isComposite, isPlainObject, type JsonObject, memberAt } from '../event/json.js';
import { type Shape, shapeOf } from '../event/validation/schema-shape.js';
import { changeByOption, parse } from './schema-defaults.js';

/** Returns valid JSON with only the keys that its schema declares. Of a union, the matching option counts. */
export async function withDeclaredKeys(schema: unknown, json: unknown): Promise<unknown> {
  if (!isComposite(json)) return json;
  const standard: StandardSchema = Object(schema);
  const input = shapeOf(schema, 'input');
  if (input.kind !== 'unknown') return keptBy(standard, input, json);
  // A preprocessor declares no keys. Those of the schema behind it count, unless it needs others.
  const kept = await keptBy(standard, shapeOf(schema, 'output'), json);
  if (isDeepStrictEqual(kept, json)) return json;
  return isDeepStrictEqual(await parse(standard, kept), await parse(standard, json)) ? kept : json;
}

async function keptBy(schema: StandardSchema, shape: Shape, json: JsonObject): Promise<unknown> {
  switch (shape.kind) {
    case 'lazy':
      return withDeclaredKeys(shape.resolve(json), json);
    case 'union':
      return changeByOption(schema, Object(shape.options), json, withDeclaredKeys);
    case 'array':
      return withMembers(json, Object.keys(json), () => shape.items);
    case 'collection':
      return withMembers(json, Object.keys(json), shape.memberAt);
    case 'object': {
      if (!isPlainObject(json)) return json;
      const keys = Object.keys(json).filter(
        (key) => shape.allowsOtherKeys || Object.hasOwn(Object(shape.members), key),
      );
      return withMembers(json, keys, (key) => memberAt(shape.members, key));
    }
    default:
      return json;
  }
}

async function withMembers(
  json: JsonObject,
  keys: readonly string[],
  schemaAt: (key: string) => unknown,
): Promise<unknown> {
  const entries: [string, unknown][] = [];
  for (const key of keys) entries.push([key, await withDeclaredKeys(schemaAt(key), json[key])]);
  return Array.isArray(json) ? entries.map(([, item]) => item) : Object.fromEntries(entries);
}

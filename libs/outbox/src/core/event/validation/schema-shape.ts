import { isObject, isPlainObject, memberAt } from '../json.js';

/** What a schema takes or returns, as far as that can be seen without running it. Members, items and options are schemas. */
export type Shape =
  | { readonly kind: 'date' | 'string' | 'unknown' }
  | { readonly kind: 'array'; readonly items: unknown }
  | { readonly kind: 'collection'; memberAt(key: string): unknown }
  | { readonly kind: 'lazy'; resolve(value: unknown): unknown }
  | { readonly kind: 'union'; readonly options: unknown }
  | { readonly kind: 'object'; readonly members: unknown; readonly allowsOtherKeys: boolean };

export type Side = 'input' | 'output';

const DATE: Shape = { kind: 'date' };
const STRING: Shape = { kind: 'string' };
const UNKNOWN: Shape = { kind: 'unknown' };
/** The transformations of valibot that change only the TypeScript type. */
const TYPE_ONLY = ['brand', 'flavor', 'readonly'];
const SHAPES: Record<Side, WeakMap<object, Shape>> = { input: new WeakMap(), output: new WeakMap() };

/**
 * The Standard Schema interface has no structure, so this reads the definitions of zod and valibot. The shape is unknown for
 * other libraries, and on the far side of a transform.
 */
export function shapeOf(schema: unknown, side: Side): Shape {
  if (!isObject(schema)) return UNKNOWN;
  const known = SHAPES[side].get(schema);
  if (known !== undefined) return known;
  const shape = readShape(schema, side);
  SHAPES[side].set(schema, shape);
  return shape;
}

function readShape(schema: object, side: Side): Shape {
  const zod4 = memberAt(schema, '_zod', 'def');
  if (zod4 !== undefined) return zod4Shape(zod4, side);
  const vendor = memberAt(schema, '~standard', 'vendor');
  if (vendor === 'zod') return zod3Shape(schema, side);
  return vendor === 'valibot' ? valibotShape(schema, side) : UNKNOWN;
}

/** The paths of the keys that the schema's output cannot have. */
export function keysOutsideOutput(schema: unknown, json: unknown): string[] {
  const shape = shapeOf(schema, 'output');
  const below = (key: string | number, part: unknown, value: unknown): string[] =>
    keysOutsideOutput(part, value).map((path) => `${key}.${path}`);
  if (shape.kind === 'array' && Array.isArray(json))
    return json.flatMap((item, index) => below(index, shape.items, item));
  if (shape.kind === 'union') {
    const outside = [shape.options].flat().map((option) => keysOutsideOutput(option, json));
    return outside.reduce((fewest, keys) => (keys.length < fewest.length ? keys : fewest), outside[0] ?? []);
  }
  if (shape.kind !== 'object' || !isPlainObject(json)) return [];
  return Object.entries(json).flatMap(([key, value]) => {
    const member = memberAt(shape.members, key);
    return member === undefined && !shape.allowsOtherKeys ? key : below(key, member, value);
  });
}

/** False only if the schema certainly declares nothing at this path. An array on the way stands for its items. */
export function mayHavePath(schema: unknown, path: readonly string[], side: Side): boolean {
  const [key, ...below] = path;
  if (key === undefined) return true;
  const shape = shapeOf(schema, side);
  if (shape.kind === 'array') return mayHavePath(shape.items, path, side);
  if (shape.kind === 'union') return [shape.options].flat().some((option) => mayHavePath(option, path, side));
  if (shape.kind !== 'object') return true;
  const member = memberAt(shape.members, key);
  return member === undefined ? shape.allowsOtherKeys : mayHavePath(member, below, side);
}

/** Whether the schema's output certainly has a string at this path. An array on the way stands for its items. */
export function returnsString(schema: unknown, path: readonly string[]): boolean {
  const shape = shapeOf(schema, 'output');
  if (shape.kind === 'array') return returnsString(shape.items, path);
  const [key, ...below] = path;
  if (key === undefined) return shape.kind === 'string';
  return shape.kind === 'object' && returnsString(memberAt(shape.members, key), below);
}

/** Whether the schema, or every option of a union that allows the key, has it as a member. */
export function declaresKey(schema: unknown, key: string, side: Side): boolean {
  const shape = shapeOf(schema, side);
  if (shape.kind !== 'union') return shape.kind === 'object' && memberAt(shape.members, key) !== undefined;
  const options = [shape.options].flat().filter((option) => mayHavePath(option, [key], side));
  return options.length > 0 && options.every((option) => declaresKey(option, key, side));
}

/** A tuple has items and may have a rest. A record has only the rest. */
function collection(items: unknown, rest: unknown): Shape {
  return { kind: 'collection', memberAt: (key) => (Array.isArray(items) && items[Number(key)]) || rest };
}

function lazy(getter: unknown): Shape {
  return typeof getter === 'function' ? { kind: 'lazy', resolve: (value) => getter(value) } : UNKNOWN;
}

function zod4Shape(definition: unknown, side: Side): Shape {
  const at = (...path: string[]): unknown => memberAt(definition, ...path);
  switch (at('type')) {
    case 'date':
      return DATE;
    case 'string':
      return STRING;
    case 'array':
      return { kind: 'array', items: at('element') };
    case 'object': {
      const otherKeys = at('catchall', '_zod', 'def', 'type') ?? 'never';
      return { kind: 'object', members: at('shape'), allowsOtherKeys: otherKeys !== 'never' };
    }
    case 'union':
      return { kind: 'union', options: at('options') };
    case 'record':
    case 'tuple':
      return collection(at('items'), at('valueType') ?? at('rest'));
    case 'lazy':
      return lazy(at('getter'));
    case 'pipe':
      return shapeOf(at(side === 'input' ? 'in' : 'out'), side);
    default:
      return shapeOf(at('innerType'), side);
  }
}

function zod3Shape(schema: unknown, side: Side): Shape {
  const at = (...path: string[]): unknown => memberAt(schema, '_def', ...path);
  switch (at('typeName')) {
    case 'ZodDate':
      return DATE;
    case 'ZodString':
      return STRING;
    case 'ZodArray':
      return { kind: 'array', items: at('type') };
    case 'ZodObject': {
      const allowsOtherKeys = at('unknownKeys') === 'passthrough' || at('catchall', '_def', 'typeName') !== 'ZodNever';
      return { kind: 'object', members: memberAt(schema, 'shape'), allowsOtherKeys };
    }
    case 'ZodUnion':
    case 'ZodDiscriminatedUnion':
      return { kind: 'union', options: at('options') };
    case 'ZodRecord':
    case 'ZodTuple':
      return collection(at('items'), at('valueType') ?? at('rest'));
    case 'ZodLazy':
      return lazy(at('getter'));
    case 'ZodBranded':
      return shapeOf(at('type'), side);
    case 'ZodPipeline':
      return shapeOf(at(side === 'input' ? 'in' : 'out'), side);
    case 'ZodEffects':
      return at('effect', 'type') === (side === 'input' ? 'preprocess' : 'transform')
        ? UNKNOWN
        : shapeOf(at('schema'), side);
    default:
      return shapeOf(at('innerType'), side);
  }
}

function valibotShape(schema: unknown, side: Side): Shape {
  const at = (name: string): unknown => memberAt(schema, name);
  const pipe = at('pipe');
  if (side === 'output' && Array.isArray(pipe)) {
    return shapeOf(
      pipe.findLast(({ kind, type }) => kind === 'schema' || (kind === 'transformation' && !TYPE_ONLY.includes(type))),
      side,
    );
  }
  switch (at('type')) {
    case 'date':
      return DATE;
    case 'string':
      return STRING;
    case 'array':
      return { kind: 'array', items: at('item') };
    case 'object':
    case 'strict_object':
      return { kind: 'object', members: at('entries'), allowsOtherKeys: false };
    case 'union':
    case 'variant':
      return { kind: 'union', options: at('options') };
    case 'record':
    case 'tuple':
    case 'tuple_with_rest':
      return collection(at('items'), at('value') ?? at('rest'));
    case 'lazy':
      return lazy(at('getter'));
    case 'loose_object':
    case 'object_with_rest':
      return { kind: 'object', members: at('entries'), allowsOtherKeys: true };
    default:
      return shapeOf(at('wrapped'), side);
  }
}

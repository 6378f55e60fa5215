import 'reflect-metadata';
import {
  type ClassTransformOptions,
  plainToClassFromExist,
  plainToInstance,
  TransformationType,
  Type,
} from 'class-transformer';
// @ts-expect-error The package has no declaration at this path.
import { defaultMetadataStorage } from 'class-transformer/cjs/storage.js';
// @ts-expect-error The package has no declaration at this path.
import { TransformOperationExecutor } from 'class-transformer/cjs/TransformOperationExecutor.js';
import type { EventClass } from '../definition.js';
import { copyJson, isObject, isPlainObject, type JsonObject } from '../json.js';
import { validationRulesOf } from '../validation-rules.js';

/** The members of class-transformer 0.5 that are overridden. */
interface Executor {
  transform(source: unknown, value: unknown, type: unknown, arrayType?: unknown, isMap?: boolean): unknown;
  getKeys(type: unknown, value: JsonObject, isMap?: boolean): string[];
}

const Executor: new (type: TransformationType, options: ClassTransformOptions) => Executor = TransformOperationExecutor;
const FACTORIES = new WeakMap<EventClass, BlankFactory>();
const KEYS_PER_CALL = 128;

/**
 * Applies class-transformer's decorators without its defects: it drops keys that are named like members of `Object`,
 * fails on a key `constructor` and on a constructor that requires arguments, and takes quadratic time in the number of keys.
 */
class LosslessExecutor extends Executor {
  readonly withheld: [instance: object, key: string, value: unknown][] = [];
  requiresArguments = false;

  constructor() {
    super(TransformationType.PLAIN_TO_CLASS, { exposeUnsetFields: true });
  }

  override transform(_source: unknown, value: unknown, type: unknown, arrayType?: unknown, isMap?: boolean): unknown {
    if (!isPlainObject(value)) return super.transform(undefined, value, type, arrayType, isMap);
    if (isMap) return new Map(Object.entries(value).map(([key, item]) => [key, this.transform(undefined, item, type)]));
    if (type === undefined || type === Object) return copyJson(value);
    const instance = super.transform(this.blankFor(type), value, type, arrayType, isMap);
    if (isObject(instance) && Object.keys(value).some(isBuiltInName)) {
      for (const key of this.getKeys(type, value)) {
        if (isDropped(instance, key)) this.withheld.push([instance, key, copyJson(value[key])]);
      }
    }
    return instance;
  }

  /** An emit stores a field under its own name, so that name stands in for a missing one of `@Expose({ name })`. */
  override getKeys(type: unknown, value: JsonObject, isMap?: boolean): string[] {
    const keys = this.getKeysInParts(type, value, isMap);
    if (keys.every((key) => key in value)) return keys;
    const storedKey = (key: string): string =>
      key in value ? key : (defaultMetadataStorage.findExposeMetadataByCustomName(type, key)?.propertyName ?? key);
    return [...new Set(keys.map(storedKey))];
  }

  private getKeysInParts(type: unknown, value: JsonObject, isMap?: boolean): string[] {
    if (Object.keys(value).length <= KEYS_PER_CALL) return super.getKeys(type, value, isMap);
    const entries = Object.entries(value);
    const keys: string[] = [];
    for (let start = 0; start < entries.length; start += KEYS_PER_CALL) {
      keys.push(...super.getKeys(type, Object.fromEntries(entries.slice(start, start + KEYS_PER_CALL)), isMap));
    }
    return [...new Set(keys)];
  }

  /** An empty instance, or undefined if class-transformer can create it. Skips Buffer: `new Buffer` is deprecated. */
  private blankFor(type: unknown): object | undefined {
    if (typeof type !== 'function' || type === Buffer) return undefined;
    const factory = blankFactoryOf(type as EventClass); // `@Type` names classes
    this.requiresArguments ||= factory.requiresArguments;
    return factory.requiresArguments ? factory.create() : undefined;
  }
}

function isBuiltInName(key: string): boolean {
  return key in Object.prototype;
}

/** Whether class-transformer dropped this key and it must be restored. The class's own methods are not replaced. */
function isDropped(instance: JsonObject, key: string): boolean {
  if (key === 'constructor' || key === '__proto__') return true;
  return isBuiltInName(key) && instance[key] === Reflect.get(Object.prototype, key);
}

/** False if a bundler loaded the decorators from class-transformer's ES module build, whose metadata is separate. */
function seesDecorators(): boolean {
  class Probe {}
  Type(() => String)(Probe.prototype, 'value');
  const probe = new LosslessExecutor().transform(undefined, { value: 1 }, Probe);
  return isObject(probe) && probe.value === '1';
}

const IS_EXECUTOR_USABLE = seesDecorators();

const CONVERTERS = ['_typeMetadatas', '_transformMetadatas', '_exposeMetadatas', '_excludeMetadatas'];
const HAS_CONVERTERS = new WeakMap<object, boolean>();

/** Whether the class, or a base class, has any decorator of class-transformer. */
export function hasConverters(type: object): boolean {
  const known = HAS_CONVERTERS.get(type);
  if (known !== undefined) return known;
  const base: unknown = Object.getPrototypeOf(type);
  const has =
    !IS_EXECUTOR_USABLE ||
    CONVERTERS.some((name) => defaultMetadataStorage[name].has(type)) ||
    (typeof base === 'function' && hasConverters(base));
  HAS_CONVERTERS.set(type, has);
  return has;
}

/** Whether `@Type()` or `@Transform()` may change this field on its way to a handler. */
export function mayConvert(type: object, key: string): boolean {
  if (!hasConverters(type)) return false;
  return (
    !IS_EXECUTOR_USABLE || hasTransform(type, key) || defaultMetadataStorage.findTypeMetadata(type, key) !== undefined
  );
}

export function hasTransform(type: object, key: string): boolean {
  return (
    hasConverters(type) &&
    defaultMetadataStorage.findTransformMetadatas(type, key, TransformationType.PLAIN_TO_CLASS).length > 0
  );
}

/** Whether `@Exclude()`, on the field or its class, keeps the field from a handler. */
export function isExcluded(type: object, key: string): boolean {
  return hasConverters(type) && !new LosslessExecutor().getKeys(type, { [key]: null }).includes(key);
}

/** Whether `@Expose()` limits the field to groups, of which a handler has none, or gives its name to another field. */
export function isHiddenByExpose(type: object, key: string): boolean {
  if (!hasConverters(type)) return false;
  const owner: string = defaultMetadataStorage.findExposeMetadataByCustomName(type, key)?.propertyName ?? key;
  return owner !== key || defaultMetadataStorage.findExposeMetadata(type, key)?.options?.groups?.length > 0;
}

export interface Instantiated {
  readonly instance: object;
  /** Whether the constructor of the class, or of a nested one, requires arguments. */
  readonly requiresArguments: boolean;
  /** Adds the keys that shadow members of `Object`. Call it after validation, which finds its rules by `constructor`. */
  complete(): object;
}

export function instantiate(eventClass: EventClass, payload: object): Instantiated {
  const { requiresArguments, create } = blankFactoryOf(eventClass);
  if (isAssignable(eventClass, payload)) {
    const assigned = Object.assign(create(), copyJson(payload));
    reviveDates(assigned);
    return { instance: assigned, complete: () => assigned, requiresArguments };
  }
  const executor = new LosslessExecutor();
  const transformWithoutExecutor = (): object =>
    requiresArguments ? plainToClassFromExist(create(), payload) : plainToInstance(eventClass, payload);
  const instance: object = IS_EXECUTOR_USABLE
    ? Object(executor.transform(undefined, payload, eventClass))
    : transformWithoutExecutor();
  reviveDates(instance);
  const complete = (): object => {
    for (const [target, key, value] of executor.withheld) {
      Reflect.defineProperty(target, key, { value, enumerable: true, writable: true, configurable: true });
    }
    return instance;
  };
  return { instance, complete, requiresArguments: requiresArguments || executor.requiresArguments };
}

/** Whether class-transformer would only copy the payload: no decorator applies, and no key is named like a member. */
function isAssignable(eventClass: EventClass, payload: object): boolean {
  if (hasConverters(eventClass) || !isPlainObject(payload)) return false;
  const { functions } = blankFactoryOf(eventClass);
  return Object.keys(payload).every((key) => !(key in eventClass.prototype) && !functions.includes(key));
}

interface BlankFactory {
  /** False if `new` without arguments works, as class-transformer expects. */
  readonly requiresArguments: boolean;
  /** The fields of a blank instance, and those of them that hold a function. */
  readonly fields: ReadonlySet<string>;
  readonly functions: readonly string[];
  create(): object;
}

/**
 * Prefers the constructor, which sets the defaults of fields: without arguments, then with an empty object to
 * destructure. If neither gives a writable instance, the constructor is skipped. Each class is examined once.
 */
export function blankFactoryOf(type: EventClass): BlankFactory {
  const known = FACTORIES.get(type);
  if (known !== undefined) return known;
  const factory = usableFactory({ requiresArguments: false, create: () => new type() }) ??
    usableFactory({ requiresArguments: true, create: () => new type({}) }) ?? {
      requiresArguments: true,
      create: () => Object.create(type.prototype),
      fields: new Set(),
      functions: [],
    };
  FACTORIES.set(type, factory);
  return factory;
}

function usableFactory(way: Pick<BlankFactory, 'requiresArguments' | 'create'>): BlankFactory | undefined {
  try {
    const blank = way.create();
    const fields = Object.keys(blank);
    const functions = fields.filter((key) => typeof Object.getOwnPropertyDescriptor(blank, key)?.value === 'function');
    return Object.isFrozen(blank) ? undefined : { ...way, fields: new Set(fields), functions };
  } catch {
    return undefined; // The constructor needs other arguments.
  }
}

const TIMESTAMP = /^((?:\d{4}|[+-]\d{6})-\d\d-(\d\d))[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d))$/i;
const DATE_RULES = ['isDate', 'minDate', 'maxDate'];
const PRESENCE_RULES = ['conditionalValidation', 'whitelistValidation', 'isOptional', 'isDefined', 'isNotEmpty'];

/** The names of the class-validator rules, by prototype and property. */
const RULES = new WeakMap<object, ReadonlyMap<string, readonly string[]>>();

/** Reads an ISO 8601 timestamp. Undefined without a UTC offset, and for a day that does not exist. */
export function parseTimestamp(text: unknown): Date | undefined {
  const match = typeof text === 'string' ? TIMESTAMP.exec(text) : null;
  if (match === null) return undefined;
  const [, date, day, time = ''] = match;
  const parsed = new Date(`${date}T${time.toUpperCase()}`);
  const exists = !Number.isNaN(parsed.getTime()) && new Date(`${date}T00:00Z`).getUTCDate() === Number(day);
  return exists ? parsed : undefined;
}

/** Turns timestamps into Dates wherever the class of an instance, or of a nested instance, declares one. */
export function reviveDates(value: unknown, seen: Set<unknown> = new Set()): void {
  if (typeof value !== 'object' || isPlainObject(value) || ArrayBuffer.isView(value) || seen.has(value)) return;
  seen.add(value);
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) {
    for (const item of value.values()) reviveDates(item, seen);
  } else if (isObject(value)) reviveMembers(value, seen);
}

function reviveMembers(instance: JsonObject, seen: Set<unknown>): void {
  for (const [property, member] of Object.entries(instance)) {
    if (hasTimestamp(member) && declaresDate(Object.getPrototypeOf(instance), property)) {
      Reflect.set(instance, property, toDates(member));
    } else reviveDates(member, seen);
  }
}

function hasTimestamp(value: unknown): boolean {
  return Array.isArray(value) ? value.some(hasTimestamp) : typeof value === 'string' && TIMESTAMP.test(value);
}

function toDates(value: unknown): unknown {
  return Array.isArray(value) ? value.map(toDates) : (parseTimestamp(value) ?? value);
}

/** The TypeScript type counts only without value rules: the common `@IsDateString() at: Date` needs a string. */
function declaresDate(prototype: object, property: string): boolean {
  const rules = rulesOf(prototype).get(property) ?? [];
  if (rules.some((rule) => DATE_RULES.includes(rule))) return true;
  return Reflect.getMetadata('design:type', prototype, property)?.name === 'Date' && !hasValueRule(prototype, property);
}

/** Whether the property's type, or that of its items, is declared as a string. */
export function declaresString(instance: object, property: string): boolean {
  if (Reflect.getMetadata('design:type', instance, property) === String) return true;
  const declared = defaultMetadataStorage.findTypeMetadata(instance.constructor, property);
  // A function with a parameter chooses the type for each value.
  return declared?.typeFunction?.length === 0 && declared.typeFunction() === String;
}

/** Whether a class-validator rule of the property checks more than its presence. */
export function hasValueRule(prototype: object, property: string): boolean {
  return (rulesOf(prototype).get(property) ?? []).some((rule) => !PRESENCE_RULES.includes(rule));
}

/** Whether the class has any class-validator rule. */
export function hasRules(prototype: object): boolean {
  return rulesOf(prototype).size > 0;
}

export function rulesOf(prototype: object): ReadonlyMap<string, readonly string[]> {
  const known = RULES.get(prototype);
  if (known !== undefined) return known;
  const rules = new Map<string, string[]>();
  for (const rule of validationRulesOf(prototype.constructor)) {
    rules.set(rule.propertyName, [...(rules.get(rule.propertyName) ?? []), rule.name ?? rule.type]);
  }
  RULES.set(prototype, rules);
  return rules;
}

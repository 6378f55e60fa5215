import 'reflect-metadata';
import {
  type ClassTransformOptions,
  plainToClassFromExist,
  plainToInstance,
  TransformationType,
  Type,
} from 'class-transformer';
// @ts-expect-error The package has no declaration at this path.
import { TransformOperationExecutor } from 'class-transformer/cjs/TransformOperationExecutor.js';
import { reviveDates } from './declared-dates.js';
import type { EventClass } from './event-definition.js';
import { copyJson, isObject, isPlainObject, type JsonObject } from './json-object.js';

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

  override getKeys(type: unknown, value: JsonObject, isMap?: boolean): string[] {
    if (Object.keys(value).length <= KEYS_PER_CALL) return super.getKeys(type, value, isMap);
    const entries = Object.entries(value);
    const keys: string[] = [];
    for (let start = 0; start < entries.length; start += KEYS_PER_CALL) {
      keys.push(...super.getKeys(type, Object.fromEntries(entries.slice(start, start + KEYS_PER_CALL)), isMap));
    }
    return [...new Set(keys)];
  }

  /** Undefined where class-transformer creates the value itself. It uses `Buffer.from`, because `new Buffer` is deprecated. */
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

/** A method that the class defines is never replaced. */
function isDropped(instance: JsonObject, key: string): boolean {
  if (key === 'constructor' || key === '__proto__') return true;
  return isBuiltInName(key) && instance[key] === Reflect.get(Object.prototype, key);
}

/** False if a bundler gave the decorators the package's ES module build, which stores its metadata separately. */
function seesDecorators(): boolean {
  class Probe {}
  Type(() => String)(Probe.prototype, 'value');
  const probe = new LosslessExecutor().transform(undefined, { value: 1 }, Probe);
  return isObject(probe) && probe.value === '1';
}

const IS_EXECUTOR_USABLE = seesDecorators();

export interface Instantiated {
  readonly instance: object;
  /** Whether the constructor of the class, or of a nested one, requires arguments. */
  readonly requiresArguments: boolean;
  /** Adds the keys that shadow members of `Object`. Call it after validation, which finds its rules by `constructor`. */
  complete(): object;
}

export function instantiate(eventClass: EventClass, payload: object): Instantiated {
  const executor = new LosslessExecutor();
  const { requiresArguments, create } = blankFactoryOf(eventClass);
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

interface BlankFactory {
  /** False if `new` without arguments works, as class-transformer expects. */
  readonly requiresArguments: boolean;
  create(): object;
}

/**
 * Prefers the constructor, which sets the defaults of fields: without arguments, then with an empty object to
 * destructure. If neither gives a writable instance, the constructor is skipped. Each class is examined once.
 */
export function blankFactoryOf(type: EventClass): BlankFactory {
  const known = FACTORIES.get(type);
  if (known !== undefined) return known;
  const constructing: BlankFactory[] = [
    { requiresArguments: false, create: () => new type() },
    { requiresArguments: true, create: () => new type({}) },
  ];
  const factory = constructing.find(isUsable) ?? {
    requiresArguments: true,
    create: () => Object.create(type.prototype),
  };
  FACTORIES.set(type, factory);
  return factory;
}

function isUsable(factory: BlankFactory): boolean {
  try {
    return !Object.isFrozen(factory.create());
  } catch {
    return false; // The constructor needs other arguments.
  }
}

import { isDeepStrictEqual, types } from 'node:util';
import { type EventClass, type EventDefinition, fieldSourceOf } from '../event/definition.js';
import { isComposite, isObject, isPlainObject, type JsonObject, jsonOf } from '../event/json.js';
import { isFieldOf } from '../event/validation/declared-fields.js';
import { hasTransform, isExcluded, isHiddenByExpose, mayConvert } from '../event/validation/instantiate.js';
import { validationRulesOf } from '../event/validation-rules.js';
import { InvalidEventError, UnexpectedStateError } from '../support/errors.js';
import { changedPaths } from './repeated-transform.js';

/** One value as it is emitted, stored, and given to a listener. */
interface Journey<Value = unknown> {
  readonly sent: Value;
  readonly stored: unknown;
  readonly received: Value;
}

const PRIVATE_GETTERS = new WeakMap<object, readonly string[]>();

/** Whether an event whose fields are all primitive needs `refuseLostValues`. */
export function mayLoseValues(event: object): boolean {
  if ('toJSON' in event || privateGettersOf(event).length > 0) return true;
  return Object.keys(event).some((key) => mayConvert(event.constructor, key));
}

/**
 * Compares the fields of the event's class, and of the classes in them. A plain object keeps its JSON form, because it has no
 * place for a decorator. What `toJSON()` or `@Exclude()` leaves out is left out on purpose.
 *
 * @throws InvalidEventError for the first field whose value a listener would not get.
 */
export function refuseLostValues(definition: EventDefinition, { sent, stored, received }: Journey<object>): void {
  // An entity that was copied into the event brings keys that the listener knows nothing of.
  const source: JsonObject = Object(fieldSourceOf(sent));
  const isField = (key: string): boolean => isFieldOf(definition.eventClass, key) ?? !(key in source);
  const event = { sent: Object(sent), stored, received: Object(received) };
  new ValueCheck(definition).compareMembers(event, definition.eventClass.name, isField);
}

class ValueCheck {
  constructor(private readonly definition: EventDefinition) {}

  compareMembers(journey: Journey<JsonObject>, path: string, isField: (key: string) => boolean): void {
    const { sent, received } = journey;
    const stored: JsonObject = Object(journey.stored);
    const type: object = Object.getPrototypeOf(received).constructor;
    for (const key of Object.keys(sent)) {
      if (!Object.hasOwn(stored, key) || key in Object.prototype || !isField(key)) continue;
      const member = { sent: sent[key], stored: stored[key], received: received[key] };
      const isSameJson = (): boolean =>
        isDeepStrictEqual(
          jsonOf(() => member.received),
          member.stored,
        );
      if (isHiddenByExpose(type, key) && !isSameJson()) {
        const step = 'Remove the @Expose() that limits it to groups, or gives its name to another field';
        throw lost(`${path}.${key}`, 'another value', step);
      }
      if (isExcluded(type, key)) continue;
      const isEmpty = [member.stored].flat().some((item) => isObject(item) && Object.keys(item).length === 0);
      if (isEmpty && [member.sent].flat().some(hasOnlyPrivateState)) {
        const step = `If it has #private fields, use TypeScript's "private", or add toJSON() and restore it with @Transform(). If it is meant to be empty, add a toJSON() that returns its fields`;
        throw lost(`${path}.${key}`, 'an empty object', step);
      }
      const isTransformed = hasTransform(type, key) && (member.received == null || isRestored(member));
      if (isTransformed) this.refuseRepeatedTransform(member, `${path}.${key}`);
      else this.compare(member, `${path}.${key}`);
    }
    if (isPlainObject(sent)) return;
    const getter = privateGettersOf(received).find((key) => differs(journey, (value) => value[key]));
    if (getter !== undefined) throw lostPrivateField(`${path}.${getter}`);
  }

  private compare(journey: Journey, path: string): void {
    const { sent, stored, received } = journey;
    if (received === undefined || received instanceof Map || received instanceof Set) return;
    if (!isComposite(sent)) this.refuseRepeatedTransform(journey, path);
    else if (Array.isArray(sent) && Array.isArray(stored) && Array.isArray(received)) {
      for (const [index, item] of sent.entries()) {
        this.compare({ sent: item, stored: stored[index], received: received[index] }, `${path}[${index}]`);
      }
    } else if (isRestored(journey)) {
      if (isComposite(received)) this.compareObjects({ sent, stored, received }, path);
    } else {
      const form = isComposite(received) ? 'a plain object' : `a ${typeof received}`;
      const step = types.isDate(sent)
        ? 'Declare it with @Type(() => Date), or emit a string'
        : `Declare it with ${'toJSON' in sent ? '@Transform()' : `@Type(() => ${sent.constructor.name})`}, or emit plain values`;
      throw lost(path, form, step);
    }
  }

  private compareObjects(journey: Journey<JsonObject>, path: string): void {
    const { sent, stored, received } = journey;
    if (isPlainObject(received) || types.isDate(received) || ArrayBuffer.isView(received)) return;
    const type: EventClass = Object.getPrototypeOf(received).constructor;
    const isSameClass = sent instanceof type;
    if (isSameClass && hasBehavior(sent, type.prototype)) {
      const step = `Name ${sent.constructor.name} in the "discriminator" option of @Type()`;
      throw lost(path, `its base class ${type.name}`, step);
    }
    this.compareMembers(journey, path, (key) => isSameClass || isFieldOf(type, key) !== false);
    const isWhole = isSameClass && 'toJSON' in sent && Object.keys(sent).every((key) => key in Object(stored));
    if (isWhole && differs(journey, (value) => value)) throw lostPrivateField(path);
  }

  private refuseRepeatedTransform({ stored, received }: Journey, path: string): void {
    const isRemoved = received == null && (typeof stored === 'string' ? stored.trim() !== '' : stored != null);
    if (this.definition.parsed === false || (!isRemoved && changedPaths(stored, received).length === 0)) return;
    throw lost(
      path,
      'another value',
      'Remove the decorator that converts it, or set "parsed: false" in @OutboxEvent if no request pipe has converted it yet',
    );
  }
}

function isRestored({ sent, received }: Journey): boolean {
  return (isComposite(received) && !isPlainObject(received)) || !needsClass(sent);
}

/** An instance may arrive as a plain object if neither it nor an instance in it has a method or a getter. */
function needsClass(value: unknown): boolean {
  if (!isComposite(value) || isPlainObject(value)) return false;
  if ('toJSON' in value || (!Array.isArray(value) && hasBehavior(value))) return true;
  return Object.values(value).some(needsClass);
}

/** A class with rules may have fields that are all optional, and that the compiler has removed. */
function hasOnlyPrivateState(value: unknown): boolean {
  if (!isObject(value) || 'toJSON' in value || !hasBehavior(value)) return false;
  return Object.keys(value).length === 0 && validationRulesOf(value.constructor).length === 0;
}

/** The sent value is read twice, because a result that depends on the time or on chance proves nothing. */
function differs({ sent, received }: Journey<JsonObject>, read: (value: JsonObject) => unknown): boolean {
  const [before, after, again] = [sent, received, sent].map((value) => jsonOf(() => settled(read(value))));
  return !isDeepStrictEqual(before, after) && isDeepStrictEqual(before, again);
}

function settled(value: unknown): unknown {
  if (types.isPromise(value)) value.catch(() => undefined); // an unhandled rejection would end the process
  return value;
}

/** The prototypes of an instance below `base`, or below that of `Object`. */
function prototypesOf(instance: object, base?: object): object[] {
  const prototype: object | null = Object.getPrototypeOf(instance);
  if (prototype === null || prototype === base || Object.getPrototypeOf(prototype) === null) return [];
  return [prototype, ...prototypesOf(prototype, base)];
}

function hasBehavior(instance: object, base?: object): boolean {
  return prototypesOf(instance, base)
    .flatMap(Object.getOwnPropertyNames)
    .some((key) => key !== 'constructor');
}

/** The getters that read a `#private` field. An emit compares no other getter, because that could load a lazy relation. */
function privateGettersOf(instance: object): readonly string[] {
  const known = PRIVATE_GETTERS.get(Object.getPrototypeOf(instance));
  if (known !== undefined) return known;
  const getters = prototypesOf(instance)
    .flatMap((prototype) => Object.entries(Object.getOwnPropertyDescriptors(prototype)))
    .flatMap(([key, { get }]) => (get !== undefined && readsPrivateField(instance, get) ? key : []));
  PRIVATE_GETTERS.set(Object.getPrototypeOf(instance), getters);
  return getters;
}

/** A `#private` field throws a TypeError on a proxy. This one stops the getter at anything but a primitive field. */
function readsPrivateField(instance: object, getter: () => unknown): boolean {
  const stop = (): never => {
    throw new UnexpectedStateError('the getter may load a relation');
  };
  const get = (_: object, key: string | symbol): unknown => {
    const value: unknown = Object.getOwnPropertyDescriptor(instance, key)?.value;
    return ['string', 'number', 'boolean'].includes(typeof value) ? value : stop();
  };
  try {
    settled(getter.call(new Proxy({}, { get, has: stop, set: stop })));
    return false;
  } catch (error) {
    return Object(error).name === 'TypeError';
  }
}

function lostPrivateField(path: string): InvalidEventError {
  const step = `Use TypeScript's "private" for it, or give the value a toJSON() and restore it with @Transform()`;
  return lost(path, 'another value, because a #private field is not stored', step);
}

function lost(path: string, form: string, step: string): InvalidEventError {
  return new InvalidEventError(`${path} would reach a listener as ${form}. ${step}. Nothing was stored.`);
}

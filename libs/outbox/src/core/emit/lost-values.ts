import { isDeepStrictEqual, types } from 'node:util';
import { membersOf, silentlyLostMember } from '../event/class-members.js';
import { aggregateIdProperty, type EventClass, type EventDefinition, fieldSourceOf } from '../event/definition.js';
import { isComposite, isInstance, isObject, type JsonObject, jsonOf } from '../event/json.js';
import { isFieldOf } from '../event/validation/declared-fields.js';
import { hasRules, hasTransform, isExcluded, isHiddenByExpose, mayConvert } from '../event/validation/instantiate.js';
import { InvalidEventError } from '../support/errors.js';
import { privateGettersOf, readGetter } from './private-getters.js';
import { changedPaths } from './repeated-transform.js';

/** One value as it is emitted, stored, and given to a listener. */
interface Journey<Value = unknown> {
  readonly sent: Value;
  readonly stored: unknown;
  readonly received: Value;
}

/** What has produced a received value: the JSON with `@Type()`, the field's `@Transform()`, or that of an outer field. */
type Maker = 'json' | 'transform' | 'outer transform';

/**
 * Compares the fields of the event's class, and of the instances in them. A plain object keeps its JSON form, because it has no
 * place for a decorator. What `toJSON()` or `@Exclude()` leaves out is left out on purpose.
 *
 * @throws InvalidEventError for the first field in which a listener would read another value, without an error.
 */
export function refuseLostValues(definition: EventDefinition, { sent, stored, received }: Journey<object>): void {
  const { eventClass } = definition;
  const event = { sent: Object(sent), stored, received: Object(received) };
  if ('toJSON' in sent) refuseLostAggregateId(eventClass, event);
  // An entity that was copied into the event brings keys that the listener knows nothing of.
  const source: JsonObject = Object(fieldSourceOf(sent));
  const isField = (key: string): boolean => isFieldOf(eventClass, key) ?? !(key in source);
  new ValueCheck(definition).compareMembers(event, eventClass.name, 'json', isField);
  if (isInstance(sent)) refuseLostGetters(event, eventClass.name);
}

function refuseLostAggregateId(eventClass: EventClass, { sent, stored, received }: Journey<JsonObject>): void {
  const key = String(aggregateIdProperty(eventClass));
  const idOf = (event: JsonObject): unknown => jsonOf(() => String(event[key]));
  // An envelope can have an id of its own, beside the event's fields.
  const isWrapped = Object.values(Object(stored)).some((member) => isObject(member) && idOf(member) === idOf(sent));
  if (idOf(sent) === idOf(received) || (key in Object(stored) && (!isWrapped || idOf(Object(stored)) === idOf(sent))))
    return;
  const step = 'Let toJSON() return the fields under their own names, or read them with @Expose({ name })';
  throw lost(`${eventClass.name}.${key}`, 'another value, because toJSON() does not return it', step);
}

class ValueCheck {
  constructor(private readonly definition: EventDefinition) {}

  compareMembers(journey: Journey<JsonObject>, path: string, maker: Maker, isField: (key: string) => boolean): void {
    const { sent, received } = journey;
    const stored: JsonObject = Object(journey.stored);
    const type: object = Object.getPrototypeOf(received)?.constructor ?? Object;
    for (const key of Object.keys(sent)) {
      if (!Object.hasOwn(stored, key) || key in Object.prototype || !isField(key)) continue;
      const member = { sent: sent[key], stored: stored[key], received: received[key] };
      if (isHiddenByExpose(type, key) && !hasStoredJson(member)) {
        const step = 'Remove the @Expose() that limits it to groups, or gives its name to another field';
        throw lost(`${path}.${key}`, 'another value', step);
      }
      if (isExcluded(type, key)) continue;
      const inherited = maker === 'json' || mayConvert(type, key) ? 'json' : 'outer transform';
      this.compare(member, `${path}.${key}`, hasTransform(type, key) ? 'transform' : inherited);
    }
  }

  private compare(journey: Journey, path: string, maker: Maker): void {
    const { sent, stored, received } = journey;
    if (sent === null || (received === undefined && maker === 'json')) return;
    if (Array.isArray(sent) && Array.isArray(stored) && Array.isArray(received) && sent.length === received.length) {
      for (const [index, item] of sent.entries()) {
        this.compare({ sent: item, stored: stored[index], received: received[index] }, `${path}[${index}]`, maker);
      }
    } else if (isInstance(sent) && received != null) this.compareInstance({ sent, stored, received }, path, maker);
    else if (maker === 'outer transform' && kindOf(sent) !== kindOf(received)) throw notRestored(path);
    else if (maker !== 'json' && isMisplaced(journey)) throw notRestored(path);
    else if (maker !== 'json' || !isComposite(sent)) this.refuseRepeatedTransform(journey, path);
    else if (isObject(sent) && isInstance(received)) this.compareOtherClass({ sent, stored, received }, path);
  }

  private compareInstance(journey: Journey & { readonly sent: JsonObject }, path: string, maker: Maker): void {
    const { sent, stored, received } = journey;
    const prototype: object = Object.getPrototypeOf(sent);
    if (isObject(stored) && Object.keys(stored).length === 0 && hasOnlyPrivateState(sent)) {
      const step = `If it has #private fields, use TypeScript's "private", or add toJSON() and restore it with @Transform(). If it is meant to be empty, add a toJSON() that returns its fields`;
      throw lost(path, 'an empty object', step);
    }
    if (types.isDate(received)) this.refuseRepeatedTransform(journey, path);
    else if (!isInstance(received)) this.compareWithPlain(journey, path, maker);
    else if (Object.prototype.isPrototypeOf.call(Object.getPrototypeOf(received), sent)) {
      if (silentlyLostMember(prototype, Object.getPrototypeOf(received)) !== undefined) {
        const step = `Name ${sent.constructor.name} in the "discriminator" option of @Type()`;
        throw lost(path, `its base class ${received.constructor.name}`, step);
      }
      this.compareSameClass({ sent, stored, received }, path, maker);
    } else if (maker === 'json') this.compareOtherClass({ sent, stored, received }, path);
  }

  /** An instance may arrive as a plain object with its fields. A listener that calls a missing method fails, and can be redriven. */
  private compareWithPlain(journey: Journey & { readonly sent: JsonObject }, path: string, maker: Maker): void {
    const { sent, stored, received } = journey;
    const form = isComposite(received) ? 'a plain object' : `a ${typeof received}`;
    if (types.isDate(sent)) throw lost(path, form, 'Declare it with @Type(() => Date), or emit a string');
    const hasOwnForm = !isObject(stored) || ('toJSON' in sent && !hasOnlyFieldsOf(sent, stored));
    if (hasOwnForm || silentlyLostMember(Object.getPrototypeOf(sent), Object.prototype) !== undefined) {
      const decorator = 'toJSON' in sent ? '@Transform()' : `@Type(() => ${sent.constructor.name})`;
      throw lost(path, form, `Declare it with ${decorator}, or emit plain values`);
    }
    if (maker !== 'json') this.refuseRepeatedTransform(journey, path);
    if (isObject(received)) this.compareMembers({ sent, stored, received }, path, 'json', () => true);
  }

  private compareSameClass(journey: Journey<JsonObject>, path: string, maker: Maker): void {
    const { sent, stored, received } = journey;
    if (ArrayBuffer.isView(received)) return;
    if ('toJSON' in sent && maker !== 'json') this.compareJson(journey, path);
    if (!isObject(stored)) return;
    this.compareMembers(journey, path, maker, () => true);
    refuseLostGetters(journey, path);
    const isWhole = maker === 'json' && 'toJSON' in sent && Object.keys(sent).every((key) => key in stored);
    if (isWhole && differs(journey, (value) => jsonOf(() => value))) throw lostPrivateField(path);
  }

  private compareOtherClass(journey: Journey<JsonObject>, path: string): void {
    if (journey.received instanceof Map || ArrayBuffer.isView(journey.received)) return;
    const type: EventClass = Object.getPrototypeOf(journey.received).constructor;
    this.compareMembers(journey, path, 'json', (key) => isFieldOf(type, key) !== false);
  }

  /** The fields of a value such as a Decimal or a moment are its own concern. Its JSON says what it means. */
  private compareJson({ stored, received }: Journey, path: string): void {
    const json = jsonOf(() => received);
    if (hasOtherKinds(stored, json)) throw notRestored(path);
    const [before, after] = asFractions([stored, json]);
    this.refuseRepeatedTransform({ sent: stored, stored: before, received: after }, path);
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

function refuseLostGetters(journey: Journey<JsonObject>, path: string): void {
  const getters = privateGettersOf(journey.sent, journey.received);
  const getter = getters.find((key) => differs(journey, (value) => jsonOf(() => readGetter(value, key))));
  if (getter !== undefined) throw lostPrivateField(`${path}.${getter}`);
}

/** The sent value is read twice, because a result that depends on the time or on chance proves nothing. */
function differs({ sent, received }: Journey<JsonObject>, observe: (value: JsonObject) => unknown): boolean {
  const before = observe(sent);
  return !isDeepStrictEqual(before, observe(received)) && isDeepStrictEqual(before, observe(sent));
}

/** Whether `toJSON()` has done no more than omit fields, at any depth, or write `null` for a missing value. */
function hasOnlyFieldsOf(sent: unknown, stored: unknown): boolean {
  if (sent == null || !isComposite(stored)) return (jsonOf(() => sent) ?? null) === stored;
  return (
    isComposite(sent) &&
    Object.keys(stored).every((key) => hasOnlyFieldsOf(Object.hasOwn(sent, key) ? sent[key] : undefined, stored[key]))
  );
}

/** Whether a transform has put a list where it expects one item, or an object where it expects one of its fields. */
function isMisplaced({ sent, stored, received }: Journey): boolean {
  if (!isInstance(received)) return false;
  if (Array.isArray(sent)) return isInstance(sent[0]) && received instanceof sent[0].constructor;
  return isObject(stored) && Object.keys(stored).some((key) => isDeepStrictEqual(received[key], stored));
}

function hasStoredJson({ stored, received }: Journey): boolean {
  const json = jsonOf(() => received);
  return isDeepStrictEqual(json, stored);
}

/** A class with rules may have fields that are all optional, and that the compiler has removed. */
function hasOnlyPrivateState(instance: object): boolean {
  const prototype: object = Object.getPrototypeOf(instance);
  const { getters, methods } = membersOf(prototype);
  if ('toJSON' in instance || getters.length + methods.size === 0) return false;
  return Object.keys(instance).length === 0 && !hasRules(prototype);
}

function hasOtherKinds(stored: unknown, json: unknown): boolean {
  if (stored === null) return false;
  if (kindOf(stored) !== kindOf(json)) return true;
  return isComposite(stored) && Object.keys(stored).some((key) => hasOtherKinds(stored[key], Object(json)[key]));
}

/** The JSON of a Decimal is its digits, which may be rounded like a number. Whole digits stay text, because they can be an id. */
function asFractions(pair: readonly unknown[]): readonly unknown[] {
  const areDigits = pair.every((json) => typeof json === 'string' && /^-?\d+(\.\d+)?(e-\d+)?$/.test(json));
  return areDigits && /[.e]/.test(pair.join()) ? pair.map(Number) : pair;
}

function kindOf(value: unknown): string {
  return value == null || Number.isNaN(value) ? 'nothing' : typeof value;
}

function notRestored(path: string): InvalidEventError {
  const step =
    'Let its @Transform() restore it from its stored JSON, which is its fields or the result of its toJSON(). An emit does not apply "toPlainOnly"';
  return lost(path, 'a value of another type', step);
}

function lostPrivateField(path: string): InvalidEventError {
  const step = `Use TypeScript's "private" for it, or give the value a toJSON() and restore it with @Transform()`;
  return lost(path, 'another value, because a #private field is not stored', step);
}

function lost(path: string, form: string, step: string): InvalidEventError {
  return new InvalidEventError(`${path} would reach a listener as ${form}. ${step}. Nothing was stored.`);
}

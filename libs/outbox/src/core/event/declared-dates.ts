import 'reflect-metadata';
import { getMetadataStorage } from 'class-validator';
import { isObject, isPlainObject, type JsonObject } from './json-object.js';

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

/** `@IsDateString() at: Date` is common and needs the string, so the TypeScript type counts only without such rules. */
function declaresDate(prototype: object, property: string): boolean {
  const rules = rulesOf(prototype).get(property) ?? [];
  if (rules.some((rule) => DATE_RULES.includes(rule))) return true;
  return (
    Reflect.getMetadata('design:type', prototype, property)?.name === 'Date' &&
    rules.every((rule) => PRESENCE_RULES.includes(rule))
  );
}

function rulesOf(prototype: object): ReadonlyMap<string, readonly string[]> {
  const known = RULES.get(prototype);
  if (known !== undefined) return known;
  const rules = new Map<string, string[]>();
  for (const rule of getMetadataStorage().getTargetValidationMetadatas(prototype.constructor, '', false, false)) {
    rules.set(rule.propertyName, [...(rules.get(rule.propertyName) ?? []), rule.name ?? rule.type]);
  }
  RULES.set(prototype, rules);
  return rules;
}

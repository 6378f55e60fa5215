import { types } from 'node:util';
import type { DatePath } from './date-marks.js';
import { isComposite, isInstance, isObject } from './json.js';
import { declaresString, hasValueRule } from './validation/instantiate.js';
import { returnsString } from './validation/schema-shape.js';
import { findViolations } from './validation/violations.js';

interface Slot {
  readonly holder: object;
  readonly key: string | number;
  readonly text: string;
  /** Whether a rule of the field checks its value. */
  readonly hasRule: boolean;
}

interface Field {
  readonly names: readonly string[];
  readonly slots: readonly Slot[];
}

/** What `Date.prototype.toJSON()` returns. */
const DATE_TEXT = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;
const ITEM_NUMBER = /(?<=\.)\d+\./g;

/** The paths of the dates that have come back as text. A plain object is not searched, because it keeps its JSON form. */
export function findDates(event: object, instance: object): DatePath[] {
  const found: DatePath[] = [];
  // A transform can rebuild a back reference.
  const visited = new Set<object>();
  function visit(sent: unknown, received: unknown, path: DatePath): void {
    if (types.isDate(sent)) {
      if (received === sent.toJSON()) found.push(path);
    } else if (isComposite(sent) && isComposite(received) && !visited.has(received)) {
      visited.add(received);
      for (const key of stepsInto(sent, received)) {
        if (isComposite(sent[key])) visit(sent[key], received[key], [...path, key]);
      }
    }
  }
  visit(event, instance, []);
  // One path serves a whole list, unless some of its items have a string that only looks like a date.
  return [...byField(found)].flatMap(([names, paths]) => {
    const shared: DatePath = JSON.parse(names);
    return slotsAt(instance, shared).length === paths.length ? [shared] : paths;
  });
}

function stepsInto(sent: object, received: object): DatePath {
  if (Array.isArray(sent)) return Array.isArray(received) && sent.length === received.length ? [...sent.keys()] : [];
  if (!isInstance(sent) && !isInstance(received)) return [];
  return Object.keys(sent).filter((key) => Object.hasOwn(received, key));
}

/** Turns the timestamps at these paths into Dates, and returns the instance. Any other value stays, and so does a field that is declared as a string. */
export function restoreDates(instance: object, paths: readonly DatePath[]): object {
  setDates(paths.flatMap((path) => slotsAt(instance, path)));
  return instance;
}

/**
 * Like `restoreDates`, for a valid instance of a class that may differ from the emitted one. A field whose rules reject a Date
 * keeps its text, and so does one that the class's schema returns as a string.
 */
export async function restoreValidDates(instance: object, paths: readonly DatePath[], schema: unknown): Promise<void> {
  const fields = [...byField(paths).values()]
    .map((field) => ({ names: namesOf(field[0] ?? []), slots: field.flatMap((path) => slotsAt(instance, path)) }))
    .filter(({ names }) => !returnsString(schema, names));
  const withRule = fields.filter(({ slots }) => slots.some(({ hasRule }) => hasRule));
  // All dates are set at once, because a rule can compare two of them.
  for (const { slots } of fields) setDates(slots);
  if (await resetRejected(instance, withRule)) return;
  // A custom rule that expects a string has thrown, which does not name its field.
  for (const { slots } of withRule) setTexts(slots);
  for (const field of withRule) {
    setDates(field.slots);
    if (!(await resetRejected(instance, [field]))) setTexts(field.slots);
  }
}

/** Gives each field whose rules reject its dates their texts again. Returns false if a rule throws. */
async function resetRejected(instance: object, fields: readonly Field[]): Promise<boolean> {
  if (fields.length === 0) return true;
  const violations = await findViolations(instance).catch(() => undefined);
  if (violations === undefined) return false;
  const invalid = violations.map(({ path }) => path.replaceAll(ITEM_NUMBER, ''));
  const rejected = fields.filter(({ names }) => invalid.some((path) => `${names.join('.')}.`.startsWith(path)));
  for (const { slots } of rejected) setTexts(slots);
  // The violations are limited, so others may have been left out.
  const others = fields.filter((field) => !rejected.includes(field));
  return rejected.length === 0 || resetRejected(instance, others);
}

function setTexts(slots: readonly Slot[]): void {
  for (const { holder, key, text } of slots) Reflect.set(holder, key, text);
}

function setDates(slots: readonly Slot[]): void {
  for (const { holder, key, text } of slots) Reflect.set(holder, key, new Date(text));
}

function namesOf(path: DatePath): string[] {
  return path.filter((step) => typeof step === 'string');
}

/** Groups the paths by their names, as JSON, without the numbers of items. */
function byField(paths: readonly DatePath[]): Map<string, DatePath[]> {
  const groups = new Map<string, DatePath[]>();
  for (const path of paths) {
    const names = JSON.stringify(namesOf(path));
    const group = groups.get(names) ?? [];
    group.push(path);
    groups.set(names, group);
  }
  return groups;
}

function slotsAt(holder: object, [key, ...below]: DatePath, isBelowRule = false): Slot[] {
  if (key === undefined || !Object.hasOwn(holder, key)) return [];
  if (isInstance(holder) && declaresString(holder, String(key))) return [];
  const value: unknown = Reflect.get(holder, key);
  const hasRule = isInstance(holder) ? hasValueRule(Object.getPrototypeOf(holder), String(key)) : isBelowRule;
  if (Array.isArray(value) && typeof below[0] !== 'number')
    return value.flatMap((_, index) => slotsAt(value, [index, ...below], hasRule));
  if (isObject(value) || Array.isArray(value)) return slotsAt(value, below, hasRule);
  const isTimestamp = below.length === 0 && typeof value === 'string' && DATE_TEXT.test(value);
  return isTimestamp ? [{ holder, key, text: value, hasRule }] : [];
}

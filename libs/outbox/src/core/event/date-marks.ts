import 'reflect-metadata';
import { types } from 'node:util';
import { isBundledName } from '../support/class-name.js';
import { isComposite, isInstance, isObject } from './json.js';

/** Field names. An array on the way stands for each of its items, unless a number selects one. */
export type DatePath = readonly (string | number)[];

/** The fields that were dates when an instance of this class was emitted, and that the class does not declare as dates. */
export interface DateMarks {
  readonly className: string;
  readonly paths: readonly DatePath[];
}

type Slot = readonly [holder: object, key: string | number, text: string];

/** What `Date.prototype.toJSON()` returns. */
const DATE_TEXT = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

/** By the headers of a claimed event. The marks are no part of the envelope, so that no transport can send them. */
const marksByHeaders = new WeakMap<object, DateMarks>();

export function rememberDates(headers: object, marks: DateMarks | undefined): void {
  if (marks !== undefined) marksByHeaders.set(headers, marks);
}

export function dateMarksOf(headers: object): DateMarks | undefined {
  return marksByHeaders.get(headers);
}

/** The marked paths of a claimed event. None if another class has emitted it, because that may mean other types. */
export function datePathsFor({ name }: { readonly name: string }, headers: object): readonly DatePath[] {
  const { className = '', paths = [] } = dateMarksOf(headers) ?? {};
  return paths.length > 0 && (isBundledName(name, className) || isBundledName(className, name)) ? paths : [];
}

/** The paths of the dates that have come back as text. A plain object is not searched, because it keeps its JSON form. */
export function findDates(event: object, instance: object): DatePath[] {
  const groups = new Map<string, DatePath[]>();
  // A transform can rebuild a back reference.
  const visited = new Set<object>();
  function visit(sent: unknown, received: unknown, path: DatePath): void {
    if (types.isDate(sent)) {
      if (received !== sent.toJSON()) return;
      const names = JSON.stringify(path.filter((step) => typeof step === 'string'));
      const group = groups.get(names) ?? [];
      group.push(path);
      groups.set(names, group);
    } else if (isComposite(sent) && isComposite(received) && !visited.has(received)) {
      visited.add(received);
      for (const key of stepsInto(sent, received)) {
        if (isComposite(sent[key])) visit(sent[key], received[key], [...path, key]);
      }
    }
  }
  visit(event, instance, []);
  // One path serves a whole list, unless some of its items have a string that only looks like a date.
  return [...groups].flatMap(([names, paths]) => {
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
  for (const path of paths) {
    for (const [holder, key, text] of slotsAt(instance, path)) {
      if (Reflect.getMetadata('design:type', holder, String(key)) !== String) Reflect.set(holder, key, new Date(text));
    }
  }
  return instance;
}

function slotsAt(holder: object, [key, ...below]: DatePath): Slot[] {
  if (key === undefined || !Object.hasOwn(holder, key)) return [];
  const value: unknown = Reflect.get(holder, key);
  if (Array.isArray(value) && typeof below[0] !== 'number')
    return value.flatMap((_, index) => slotsAt(value, [index, ...below]));
  if (isObject(value) || Array.isArray(value)) return slotsAt(value, below);
  return below.length === 0 && typeof value === 'string' && DATE_TEXT.test(value) ? [[holder, key, value]] : [];
}

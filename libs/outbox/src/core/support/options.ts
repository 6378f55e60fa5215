import { Logger } from '@nestjs/common';
import { distance } from 'fastest-levenshtein';
import { type CountsAs, isNotBoolean, warnAboutNonBoolean } from './boolean-options.js';
import { ConfigurationError } from './errors.js';

type NotOptions = ((...args: never[]) => unknown) | { readonly prototype: unknown } | string;
type ObjectsOf<Value> = Exclude<Extract<Value, object>, NotOptions>;
type MemberOf<Value> = Value extends readonly (infer Member)[] ? Member : Value[keyof Value];

/**
 * How to treat the value of an option:
 *
 * - `true`: it is not an object.
 * - a function: it is a boolean that does not reject other types. The function returns what such a value counts as.
 * - `'opaque'`: its keys are not options of this library, as in a list of names, headers or a client's configuration.
 * - names: it is an options object.
 * - `[names]`: it is a list or a record of options objects.
 */
type Treatment<Value> = [ObjectsOf<Value>] extends [never]
  ? true | CountsAs
  : 'opaque' | OptionNames<ObjectsOf<Value>> | readonly [OptionNames<MemberOf<ObjectsOf<Value>>>];

/** Every key of an options type. A list of this type does not compile if an option is missing from it. */
export type OptionNames<Options> = { readonly [Name in keyof Options & string]: Treatment<Options[Name]> };

interface NameTree {
  readonly [name: string]: true | CountsAs | 'opaque' | NameTree | readonly [NameTree];
}

function isCollection(names: NameTree | readonly [NameTree]): names is readonly [NameTree] {
  return Array.isArray(names);
}

/** Bounds the log and the memory if the keys come from data. */
const MAX_WARNINGS = 100;

/** By option name: the advice to log if that option was put in the wrong object. */
type Misplaced = Readonly<Record<string, string>>;

/** Warns once about each key that is not an option, and each boolean option with a value of another type. Never throws. */
export class UnknownOptions<Options> {
  private readonly reported = new Set<string>();
  private readonly root: NameTree;

  /** @param owner what takes the options, as the user writes it: `HttpTransport`. */
  constructor(
    private readonly owner: string,
    names: OptionNames<Options>,
    private readonly misplaced: Misplaced = {},
  ) {
    this.root = names as NameTree; // the compiler cannot resolve the mapped type of a type parameter
  }

  warnAbout(options: Options | undefined): void {
    this.visit(options, this.root, '');
  }

  private visit(options: unknown, names: NameTree, prefix: string): void {
    if (!isRecord(options)) return;
    for (const name of Object.keys(options)) {
      if (Object.hasOwn(names, name) || mayHaveOtherMembers(options) || options[name] === undefined) continue;
      this.report(name, names, prefix);
    }
    for (const name in names) {
      const nested = names[name];
      if (typeof nested === 'function' && isNotBoolean(options[name]) && this.admit(prefix + name))
        warnAboutNonBoolean(this.owner, prefix + name, nested(options[name], options));
      if (typeof nested !== 'object') continue;
      if (isCollection(nested)) this.visitEach(options[name], nested[0], `${prefix}${name}.`);
      else this.visit(options[name], nested, `${prefix}${name}.`);
    }
  }

  private visitEach(collection: unknown, names: NameTree, prefix: string): void {
    if (!isRecord(collection)) return;
    for (const [key, member] of Object.entries(collection)) this.visit(member, names, `${prefix}${key}.`);
  }

  /** Returns true for the first warning about a path. */
  private admit(path: string): boolean {
    if (this.reported.has(path) || this.reported.size >= MAX_WARNINGS) return false;
    this.reported.add(path);
    return true;
  }

  private report(name: string, beside: NameTree, prefix: string): void {
    const path = prefix + name;
    if (!this.admit(path)) return;
    const advice = this.adviceOn(name, beside, prefix);
    new Logger('Outbox').warn(`${this.owner}: ${JSON.stringify(path)} is not an option, and is ignored. ${advice}`);
  }

  private adviceOn(name: string, beside: NameTree, prefix: string): string | undefined {
    if (Object.hasOwn(this.misplaced, name)) return this.misplaced[name];
    const nearest = nearestOptions(name, beside, prefix, this.root);
    if (nearest.length === 0) return `The options at this level are: ${Object.keys(beside).join(', ')}.`;
    return `Did you mean ${nearest.map((path) => JSON.stringify(path)).join(' or ')}?`;
  }
}

/** Checks options that are read once. A method should keep an `UnknownOptions`, so that it warns only once. */
export function warnAboutUnknownOptions<Options>(
  owner: string,
  options: Options | undefined,
  names: NoInfer<OptionNames<Options>>,
  misplaced?: Misplaced,
): void {
  new UnknownOptions<Options>(owner, names, misplaced).warnAbout(options);
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

/** A class instance can have other fields, such as injected services. Compares names, because Jest has its own `Object`. */
function mayHaveOtherMembers(options: object): boolean {
  return (Object.getPrototypeOf(options)?.constructor?.name ?? 'Object') !== 'Object';
}

interface Candidate {
  readonly name: string;
  readonly path: string;
}

/**
 * The paths of the options that most resemble an unknown name; empty if none is similar.
 * In a tie, options at the same level as the unknown name win.
 */
function nearestOptions(name: string, beside: NameTree, prefix: string, root: NameTree): string[] {
  const distanceTo = (candidate: Candidate): number => distance(name.toLowerCase(), candidate.name.toLowerCase());
  const isSimilar = (candidate: Candidate): boolean =>
    distanceTo(candidate) <= Math.ceil(Math.max(name.length, candidate.name.length) / 3);
  const everywhere = candidatesIn(root, '').filter(isSimilar);
  const siblings = Object.keys(beside)
    .map((sibling) => ({ name: sibling, path: prefix + sibling }))
    .filter(isSimilar);
  const least = Math.min(...everywhere.map(distanceTo));
  const isNearest = (candidate: Candidate): boolean => distanceTo(candidate) === least;
  return (siblings.some(isNearest) ? siblings : everywhere).filter(isNearest).map(({ path }) => path);
}

function candidatesIn(names: NameTree, prefix: string): Candidate[] {
  return Object.entries(names).flatMap(([name, nested]) => {
    const own = { name, path: prefix + name };
    if (typeof nested !== 'object') return [own];
    const below = isCollection(nested)
      ? candidatesIn(nested[0], `${own.path}.*.`)
      : candidatesIn(nested, `${own.path}.`);
    return [own, ...below];
  });
}

/** Checks an option of a transport or server. @throws ConfigurationError unless it is a whole number within the bounds. */
export function requireWhole(
  transport: string,
  option: string,
  value: number,
  { min = 1, max = Number.MAX_SAFE_INTEGER }: { readonly min?: number; readonly max?: number } = {},
): number {
  if (isWholeBetween(value, min, max)) return value;
  const bounds = max === Number.MAX_SAFE_INTEGER ? `from ${min}` : `from ${min} to ${max}`;
  throw new ConfigurationError(`${transport}: "${option}" is ${value}; it must be a whole number ${bounds}.`);
}

/** Like `requireWhole`, with a default and the error message of the modules' options. */
export function wholeNumber(
  name: string,
  given: number | undefined,
  fallback: number,
  min: number,
  max: number,
): number {
  const value = given ?? fallback;
  if (!isWholeBetween(value, min, max)) {
    const shown = typeof value === 'string' ? `the string "${value}"` : String(value);
    throw new ConfigurationError(`${name} is ${shown}; it must be a whole number from ${min} to ${max}.`);
  }
  return value;
}

export function isWholeBetween(value: number, min: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= min && value <= max;
}

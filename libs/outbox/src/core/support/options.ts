import { distance } from 'fastest-levenshtein';
import { ConfigurationError } from './errors.js';

type NotOptions = ((...args: never[]) => unknown) | { readonly prototype: unknown } | string;
type ObjectsOf<Value> = Exclude<Extract<Value, object>, NotOptions>;
type MemberOf<Value> = Value extends readonly (infer Member)[] ? Member : Value[keyof Value];

/**
 * How to treat the value of an option:
 *
 * - `true`: it is not an object.
 * - `'boolean'`: it is true or false.
 * - `'opaque'`: its keys are not options of this library, as in a list of names, headers or a client's configuration.
 * - names: it is an options object.
 * - `[names]`: it is a list or a record of options objects.
 */
type Treatment<Value> = [ObjectsOf<Value>] extends [never]
  ? [NonNullable<Value>] extends [boolean]
    ? 'boolean'
    : true
  : 'opaque' | OptionNames<ObjectsOf<Value>> | readonly [OptionNames<MemberOf<ObjectsOf<Value>>>];

/** Every key of an options type. A list of this type does not compile if an option is missing from it. */
export type OptionNames<Options> = { readonly [Name in keyof Options & string]: Treatment<Options[Name]> };

interface NameTree {
  readonly [name: string]: true | 'boolean' | 'opaque' | NameTree | readonly [NameTree];
}

function isCollection(names: NameTree | readonly [NameTree]): names is readonly [NameTree] {
  return Array.isArray(names);
}

/** By option name: the advice to give if that option was put in the wrong object. */
type Misplaced = Readonly<Record<string, string>>;

interface Check {
  readonly owner: string;
  readonly root: NameTree;
  readonly misplaced: Misplaced | undefined;
}

/** The options that take a boolean as well as an object. Each rejects other values itself. */
const SWITCHES_WITH_SETTINGS: readonly string[] = ['listeners', 'background', 'ssrfGuard'];
const PERIOD = /(Ms|Seconds)$/;

/**
 * Refuses options that would be ignored or misread. `undefined` always means that an option is not set. No error shows a
 * value, because it can be a secret.
 *
 * @param owner what takes the options, as the user writes it: `HttpTransport`.
 * @throws ConfigurationError for a key that is not an option, a switch that is not a boolean, a period that is `null`, or
 *   another value in place of an options object.
 */
export function checkOptions<Options>(
  owner: string,
  options: Options | undefined,
  names: NoInfer<OptionNames<Options>>,
  misplaced?: Misplaced,
): void {
  const root = names as NameTree; // the compiler cannot resolve the mapped type of a type parameter
  if (isScalar(options)) throw new ConfigurationError(`${owner}: the options must be an object.`);
  checkObject({ owner, root, misplaced }, options, root, '');
}

function checkObject(check: Check, options: unknown, names: NameTree, prefix: string): void {
  if (!isRecord(options)) return;
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(names, name) || mayHaveOtherMembers(options) || options[name] === undefined) continue;
    throw refusal(check, prefix + name, `is not an option. ${adviceOn(check, name, names, prefix)}`);
  }
  for (const name in names) {
    const [value, nested] = [options[name], names[name]];
    if (value === undefined) continue;
    const problem = problemOfValue(name, value, nested);
    if (problem !== undefined) throw refusal(check, prefix + name, problem);
    if (typeof nested !== 'object' || !isRecord(value)) continue;
    if (!isCollection(nested)) checkObject(check, value, nested, `${prefix}${name}.`);
    else for (const key of Object.keys(value)) checkObject(check, value[key], nested[0], `${prefix}${name}.${key}.`);
  }
}

function problemOfValue(name: string, value: unknown, treatment: NameTree[string] | undefined): string | undefined {
  if (treatment === 'boolean' && typeof value !== 'boolean') {
    return "must be true or false. Convert an environment variable with value === 'true', or with value !== 'false' if the option is on by default.";
  }
  if (value === null && PERIOD.test(name)) {
    return 'is null. Set it to a number. If you mean Infinity, set that in code, because JSON turns it into null.';
  }
  if (typeof treatment !== 'object' || isCollection(treatment) || SWITCHES_WITH_SETTINGS.includes(name))
    return undefined;
  return isScalar(value) ? `must be an object. Its options are: ${Object.keys(treatment).join(', ')}.` : undefined;
}

function refusal({ owner }: Check, path: string, problem: string): ConfigurationError {
  return new ConfigurationError(`${owner}: ${JSON.stringify(path)} ${problem}`);
}

function adviceOn({ root, misplaced = {} }: Check, name: string, beside: NameTree, prefix: string): string | undefined {
  if (Object.hasOwn(misplaced, name)) return misplaced[name];
  const nearest = nearestOptions(name, beside, prefix, root);
  if (nearest.length === 0) return `Remove it. The options at this level are: ${Object.keys(beside).join(', ')}.`;
  return `Did you mean ${nearest.map((path) => JSON.stringify(path)).join(' or ')}?`;
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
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

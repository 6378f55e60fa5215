import { ConfigurationError } from '../support/errors.js';
import { wholeNumber } from '../support/options.js';

/** The whole-number options of one object. Their names, resolved types and checks all derive from this table. */
type NumberTable<Name extends string> = Readonly<Record<Name, Readonly<Record<'default' | 'min' | 'max', number>>>>;

/** Applies `wholeNumber` to each option of the table. @param prefix precedes the option's name in an error. */
export function resolveNumbers<Name extends string>(
  table: NumberTable<Name>,
  options: Partial<Record<NoInfer<Name>, number>>,
  prefix = '',
): Record<Name, number> {
  return mapNames(table, (name) => {
    const { default: fallback, min, max } = table[name];
    return wholeNumber(prefix + name, options[name], fallback, min, max);
  });
}

/** The table's entries for an OptionNames list. */
export function namesOf<Name extends string>(table: Readonly<Record<Name, unknown>>): Record<Name, true> {
  return mapNames(table, () => true);
}

function mapNames<Name extends string, Value>(
  table: Readonly<Record<Name, unknown>>,
  toValue: (name: Name) => Value,
): Record<Name, Value> {
  // Object.keys and Object.fromEntries lose the type of the keys.
  return Object.fromEntries(Object.keys(table).map((name) => [name, toValue(name as Name)])) as Record<Name, Value>;
}

/** Applies no default, because another module on the same DataSource may set the timeout. */
export function resolveDatabaseTimeout(given: number | undefined): number | undefined {
  return given === undefined ? undefined : wholeNumber('databaseTimeoutMs', given, given, 1000, 3_600_000);
}

export function optionalFunction<T>(name: string, value: T): T {
  if (value === undefined || typeof value === 'function') return value;
  throw new ConfigurationError(`"${name}" must be a function.`);
}

export function oneOf<T extends string>(name: string, value: T, allowed: readonly T[]): T {
  if (allowed.includes(value)) return value;
  throw new ConfigurationError(`"${name}" is ${JSON.stringify(value)}; it must be one of ${allowed.join(', ')}.`);
}

import { UsageError } from '../terminal.js';
import type { Variables } from './tls-variables.js';

/** `${NAME}`, or `${NAME:-default}` with an optional colon. A bare `$` is no reference, because passwords contain it. */
const REFERENCE = /\$\{(\w+)(?::?-((?:[^{}]|\{[^{}]*\})*))?\}/g;

/**
 * Expands the references in the variables of a file. A reference to an unset variable stays as typed.
 *
 * @param environment has the variables that the file lacks. Its values are final.
 */
export function expandReferences(file: Variables, environment: Variables): Variables {
  // A variable that refers to itself means that of the environment.
  const lookUp = (name: string, expanding: readonly string[]): string | undefined => {
    const text = expanding.includes(name) ? undefined : file[name];
    return text === undefined ? environment[name] : expand(text, [...expanding, name]);
  };
  const expand = (text: string, expanding: readonly string[]): string =>
    text.replace(REFERENCE, (typed: string, name: string, fallback: string | undefined) => {
      const value = lookUp(name, expanding);
      return fallback === undefined ? (value ?? typed) : value || expand(fallback, expanding);
    });
  return Object.fromEntries(Object.keys(file).map((name) => [name, lookUp(name, [])]));
}

/**
 * Do not pass a password: what looks like a reference may be a part of it.
 *
 * @throws UsageError if the text of the variable `name` refers to one that is not set.
 */
export function refuseUnsetReference(name: string, text: string, variables: Variables): void {
  for (const [, referenced = ''] of text.matchAll(REFERENCE)) {
    if (variables[referenced] === undefined) throw new UsageError(`${name} refers to ${referenced}, which is not set.`);
  }
}

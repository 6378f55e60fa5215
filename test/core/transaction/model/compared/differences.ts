import { isDeepStrictEqual } from 'node:util';
import type { Outcome } from './program.js';

/** What is wrong with the decorated run of a program, given its plain run. */
export function differencesOf(plain: Outcome, decorated: Outcome): string[] {
  const incidents = [...plain.incidents, ...decorated.incidents];
  if (incidents.length > 0) return incidents;
  if (decorated.error === undefined) {
    const isSame = plain.error === undefined && isDeepStrictEqual(decorated.stored, plain.stored);
    return isSame ? [] : ['the call committed another result than plain TypeORM'];
  }
  if (decorated.error !== plain.error && !decorated.isRefused) return ['the error does not name its cause'];
  const { entries, balance, events } = decorated.stored;
  const isEmpty = entries.every((entry) => entry.includes('outside')) && balance === 0 && events.length === 0;
  return isEmpty ? [] : ['the rejected call stored something'];
}

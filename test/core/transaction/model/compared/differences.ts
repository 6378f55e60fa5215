import { isDeepStrictEqual } from 'node:util';
import { actionsIn, type ComparedProgram, type Outcome, type SimpleAction } from './program.js';

interface Difference {
  /** Its row in the table "Differences from plain TypeORM" of docs/concepts/transactions.md. */
  readonly row: string;
  readonly error: RegExp;
  appliesTo(program: ComparedProgram): boolean;
}

/** The only reasons for which a call may be rejected although the program commits in plain TypeORM. */
export const DOCUMENTED_REJECTIONS: readonly Difference[] = [
  {
    row: 'Concurrent nested transactions',
    error: /ran at the same time|had replaced the setting/,
    appliesTo: (program) => has(program, 'stall'),
  },
  {
    row: 'A statement that is concurrent with a nested transaction',
    error: /had replaced the setting/,
    appliesTo: (program) => has(program, 'write beside other tenant'),
  },
  {
    row: 'A caught SQL error, or a caught `save()` that had started to write',
    error: /failed after it had started to write/,
    appliesTo: (program) => has(program, 'vetoed save'),
  },
  {
    row: 'Work on a second connection',
    error: /a second one/,
    appliesTo: (program) => program.pool === 'one free' && (program.caller !== 'none' || has(program, 'outside write')),
  },
  {
    row: 'Work on a second connection',
    error: /waited for a lock of the transaction/,
    appliesTo: ({ caller, body }) =>
      caller !== 'none' &&
      body.flat().some((action) => (typeof action === 'string' ? action === 'deposit' : action.locks)),
  },
];

/** What is wrong with the decorated run of a program, given its plain run. */
export function differencesOf(program: ComparedProgram, plain: Outcome, decorated: Outcome): string[] {
  const incidents = [...plain.incidents, ...decorated.incidents];
  if (incidents.length > 0) return incidents;
  const { error } = decorated;
  if (error === undefined) {
    const isSame =
      plain.error === undefined && isDeepStrictEqual(certainIn(program, decorated), certainIn(program, plain));
    return isSame ? [] : ['the call committed another result than plain TypeORM'];
  }
  const isDocumented = DOCUMENTED_REJECTIONS.some((one) => one.error.test(error) && one.appliesTo(program));
  if (plain.error === undefined && !isDocumented)
    return ['the call was rejected, and no documented difference applies'];
  if (error !== plain.error && !decorated.isRefused) return ['the error does not name its cause'];
  const { entries, balance, events } = decorated.stored;
  const isEmpty = entries.every((entry) => entry.includes('outside')) && balance === 0 && events.length === 0;
  return isEmpty ? [] : ['the rejected call stored something'];
}

/** What was stored, without the work on a second connection that may have reached the stall limit. */
function certainIn(program: ComparedProgram, { stored }: Outcome): Outcome['stored'] {
  if (!has(program, 'stall')) return stored;
  return { ...stored, entries: stored.entries.filter((entry) => !entry.includes('unawaited outside')) };
}

function has({ body }: ComparedProgram, action: SimpleAction): boolean {
  return actionsIn(body).includes(action);
}

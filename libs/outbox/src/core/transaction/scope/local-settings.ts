import { isDeepStrictEqual } from 'node:util';
import type { Savepoint } from './savepoint-stack.js';

const SET_LOCAL = /\bset\s+local\s+(time\s+zone|session\s+authorization|[\w."]+)/gi;
/** Does not match if the last argument is `false`, which changes the session. */
const SET_CONFIG = /\bset_config\s*\(\s*(?:'([\w.]+)'|\$(\d+))(?![^;()]*,\s*false\s*\))/gi;
/** What follows the name in these two forms, if the value is one literal, word or parameter. */
const SET_LOCAL_VALUE = /^\s*(?:=|to\b)?\s*(?:'(?<literal>[^'\\]*)'|(?!default\b)(?<word>\w+))\s*(?:;|$)/i;
const SET_CONFIG_VALUE = /^(?:::text)?\s*,\s*(?:'(?<literal>[^'\\]*)'|\$(?<position>\d+))(?:::text)?\s*,/i;
/** PostgreSQL restores this setting itself at RELEASE, and rejects restoring it earlier. */
const READ_ONLY = 'transaction_read_only';
/** The condition skips text that only looked like a setting, whose name PostgreSQL would reject. */
const RESTORE_SQL = 'select set_config($1, $2, true) where current_setting($1, true) is distinct from $2';
const ALIASES = new Map([
  ['time zone', 'timezone'],
  ['session authorization', 'session_authorization'],
  ['schema', 'search_path'],
]);

interface Setting {
  readonly name: string;
  /** Only for comparison. The statement and its parameters stand for a value that the server computes. */
  readonly value: unknown;
}

/** The transaction-local settings that a statement changes, in order, as far as its text shows them. */
export function settingsIn(sql: string, parameters: unknown): Setting[] {
  if (!/set_config|set\s+local/i.test(sql)) return [];
  const bound: unknown[] = Array.isArray(parameters) ? [...parameters] : [];
  const find = (namePattern: RegExp, valuePattern: RegExp) =>
    [...sql.matchAll(namePattern)].map(({ 0: text, 1: name, 2: position, index }) => ({
      index,
      name: canonicalName(String(name ?? bound[Number(position) - 1])),
      value: valueIn(valuePattern.exec(sql.slice(index + text.length)), bound) ?? [sql, bound],
    }));
  return [...find(SET_LOCAL, SET_LOCAL_VALUE), ...find(SET_CONFIG, SET_CONFIG_VALUE)]
    .filter(({ name }) => name !== READ_ONLY)
    .sort((a, b) => a.index - b.index);
}

function canonicalName(written: string): string {
  const name = written.toLowerCase().replaceAll('"', '').replace(/\s+/, ' ');
  return ALIASES.get(name) ?? name;
}

function valueIn(match: RegExpExecArray | null, bound: readonly unknown[]): unknown {
  const { literal, word, position } = match?.groups ?? {};
  const value = literal ?? word?.toLowerCase() ?? bound[Number(position) - 1];
  return value === undefined || typeof value === 'object' ? value : String(value);
}

/** A copy of version 0.3.0 in the same process shares LocalSettings, and both passes and expects only names. */
function withUnknownValues(names: readonly string[]): Setting[] {
  return names.map((name) => ({ name, value: Symbol('unknown') }));
}

type Rows = readonly { readonly value: string | null }[];

interface Change {
  readonly name: string;
  /** The savepoint whose end also ends the setting. */
  readonly owner: Savepoint;
  /** The value to restore. Absent for the root savepoint, because PostgreSQL resets settings when the transaction ends. */
  readonly previous?: Promise<Rows>;
  /** Oldest first, each with the savepoint whose rollback undoes it. */
  readonly values: { readonly value: unknown; readonly setIn: Savepoint }[];
}

/**
 * Ends the local settings of a `dataSource.transaction()` that has become a savepoint. PostgreSQL keeps them after
 * RELEASE, so the caller would go on with another tenant or role.
 */
export class LocalSettings {
  /** Oldest first. */
  private changes: Change[] = [];

  /** @param query sends a statement in the transaction, whatever the state of its scopes. */
  constructor(private readonly query: (sql: string, values: unknown[]) => Promise<Rows>) {}

  /** Saves the current values of these settings. Await it before sending the statement that changes them. */
  async note(
    names: readonly string[],
    owner: Savepoint,
    settings: readonly Setting[] = withUnknownValues(names),
    setIn: Savepoint = owner,
  ): Promise<void> {
    for (const { name, value } of settings) {
      const known = this.changes.find((change) => change.name === name && change.owner === owner);
      if (known !== undefined) {
        known.values.push({ value, setIn });
        continue;
      }
      const previous = owner.parent && this.query('select current_setting($1, true) as value', [name]);
      this.changes.push({ name, owner, previous, values: [{ value, setIn }] });
      await previous;
    }
  }

  /** Call it before the savepoint is released. A rollback restores the settings by itself. */
  async restore(owner: Savepoint): Promise<void> {
    for (const { name, previous } of this.changes.filter((change) => change.owner === owner).toReversed()) {
      await this.query(RESTORE_SQL, [name, (await previous)?.[0]?.value]);
    }
    this.changes = this.changes.filter((change) => change.owner !== owner && change.owner.undone === undefined);
  }

  /**
   * A setting that this savepoint has changed, or is about to, and that a concurrent nested transaction has given another
   * value. Every value of that transaction counts, because its latest one may not have reached the server yet.
   */
  replacedFor(
    savepoint: Savepoint,
    names: readonly string[],
    next: readonly Setting[] = withUnknownValues(names),
  ): string | undefined {
    return this.changes.find(({ name, owner, values }) => {
      if (owner.undone !== undefined || owner.contains(savepoint)) return false;
      const expected = [
        this.valueFor(savepoint, name),
        ...next.filter((one) => one.name === name).map((one) => one.value),
      ];
      if (expected.every((value) => value === undefined)) return false;
      return values.some(
        ({ value, setIn }) => setIn.undone === undefined && expected.some((own) => !isDeepStrictEqual(own, value)),
      );
    })?.name;
  }

  /** Undefined if neither this savepoint nor one around it has changed the setting. */
  private valueFor(savepoint: Savepoint, name: string): unknown {
    return this.changes
      .filter((change) => change.name === name && change.owner.contains(savepoint))
      .flatMap(({ values }) => values)
      .findLast(({ setIn }) => setIn.undone === undefined)?.value;
  }
}

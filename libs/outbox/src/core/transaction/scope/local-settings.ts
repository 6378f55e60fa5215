import { isDeepStrictEqual } from 'node:util';
import { whenSettled } from '../../support/timing.js';
import type { Savepoint } from './savepoint-stack.js';

const SET_LOCAL = /\bset\s+local\s+(time\s+zone|session\s+authorization|[\w."]+)/gi;
/** Does not match if the last argument is `false`, which changes the session. */
const SET_CONFIG = /\bset_config\s*\(\s*(?:'([\w.]+)'|\$(\d+))(?![^;()]*,\s*false\s*\))/gi;
/** PostgreSQL restores this setting itself at RELEASE, and rejects restoring it earlier. */
const READ_ONLY = 'transaction_read_only';
/** The condition skips text that only looked like a setting, whose name PostgreSQL would reject. */
export const RESTORE_SQL = 'select set_config($1, $2, true) where current_setting($1, true) is distinct from $2';
const READ_SQL = 'select current_setting(name, true) as value from unnest($1::text[]) as name';
const ALIASES = new Map([
  ['time zone', 'timezone'],
  ['session authorization', 'session_authorization'],
  ['schema', 'search_path'],
]);

/** The names of the transaction-local settings that a statement changes, as far as its text shows them. */
export function settingsIn(sql: string, parameters: unknown): string[] {
  if (!/set_config|set\s+local/i.test(sql)) return [];
  const names = [
    ...[...sql.matchAll(SET_LOCAL)].map(([, name]) => name),
    ...[...sql.matchAll(SET_CONFIG)].map(([, name, position]) => name ?? Object(parameters)[Number(position) - 1]),
  ];
  return names
    .map((name) => String(name).toLowerCase().replaceAll('"', '').replace(/\s+/, ' '))
    .map((name) => ALIASES.get(name) ?? name)
    .filter((name) => name !== READ_ONLY);
}

type Rows = readonly { readonly value: string | null }[];

interface Change {
  readonly name: string;
  /** The savepoint whose end also ends the setting. */
  readonly owner: Savepoint;
  /** The value to restore. Absent for the root savepoint, because PostgreSQL resets settings when the transaction ends. */
  readonly previous?: Promise<Rows>;
  /** The text and parameters of the latest statement that set it. */
  source: unknown;
  /** The value of `switches` when that statement last differed from the one before, or 0. */
  switchedAt: number;
}

export interface SettingStatement {
  /** The settings that it changes. */
  readonly names: readonly string[];
  /** Its text and parameters. */
  readonly source: unknown;
}

/**
 * Ends the local settings of a `dataSource.transaction()` that has become a savepoint. PostgreSQL keeps them after
 * RELEASE, so the caller would go on with another tenant or role.
 */
export class LocalSettings {
  /** Oldest first. */
  private changes: Change[] = [];
  /** How often a transaction has set one of its settings again with another statement. */
  private switches = 0;
  /** The running calls of `sendCompared()`. */
  private readonly compared = new Set<Promise<unknown>>();

  /** @param query sends a statement in the transaction, whatever the state of its scopes. */
  constructor(private readonly query: (sql: string, values: unknown[]) => Promise<Rows>) {}

  /** Saves the current values of these settings. Await it before sending the statement that changes them. */
  async note(names: readonly string[], owner: Savepoint, source: unknown = Symbol('unknown')): Promise<void> {
    for (const name of names) {
      const known = this.changes.find((change) => change.name === name && change.owner === owner);
      if (known !== undefined) {
        if (!isDeepStrictEqual(known.source, source)) known.switchedAt = ++this.switches;
        known.source = source;
        continue;
      }
      const previous = owner.parent && this.query('select current_setting($1, true) as value', [name]);
      this.changes.push({ name, owner, previous, source, switchedAt: 0 });
      await previous;
    }
  }

  /** The current values of the settings that the transaction has changed, in the order of the changes. */
  async values(): Promise<Record<string, string | null>> {
    // A transaction's characteristics cannot be set again after its first statement.
    const names = this.changes.map(({ name }) => name).filter((name) => !name.startsWith('transaction'));
    const rows = names.length === 0 ? [] : await this.query(READ_SQL, [names]);
    return Object.fromEntries(names.map((name, index) => [name, rows[index]?.value ?? null]));
  }

  /** Call it before the savepoint is released. A rollback restores the settings by itself. */
  async restore(owner: Savepoint): Promise<void> {
    // Restoring now would hide from these statements which values they have run with.
    if (this.compared.size > 0) await Promise.allSettled(this.compared);
    for (const { name, previous } of this.changes.filter((change) => change.owner === owner).toReversed()) {
      await this.query(RESTORE_SQL, [name, (await previous)?.[0]?.value]);
    }
    this.changes = this.changes.filter((change) => change.owner !== owner && change.owner.undone === undefined);
  }

  /** A setting that this savepoint has changed, or is about to, and that a concurrent nested transaction has also set. */
  replacedFor(savepoint: Savepoint, names: readonly string[]): string | undefined {
    const own = this.changes.filter(({ owner }) => owner.contains(savepoint));
    const isShared = ({ name }: Change): boolean => names.includes(name) || own.some((change) => change.name === name);
    return this.concurrentChanges(savepoint).find(isShared)?.name;
  }

  /**
   * Sends a statement only if the concurrent transactions have left every setting at the value that it had before them.
   * Only the server knows the values. It is asked again afterwards, because a change can overtake the statement.
   *
   * @param refuse is called with a setting that differs. The statement may have run, so it must prevent the commit.
   */
  sendCompared<T>(
    savepoint: Savepoint,
    statement: SettingStatement,
    send: () => Promise<T>,
    refuse: (name: string) => never,
  ): Promise<T> {
    const result = this.compareAround(savepoint, statement, send, refuse);
    this.compared.add(result);
    return whenSettled(result, () => this.compared.delete(result));
  }

  private async compareAround<T>(
    savepoint: Savepoint,
    { names, source }: SettingStatement,
    send: () => Promise<T>,
    refuse: (name: string) => never,
  ): Promise<T> {
    const { switches } = this;
    const concurrent = this.concurrentChanges(savepoint);
    // The statement may repeat what the other transaction has sent. Anything else could change that one's tenant.
    const overwritten = concurrent.find(
      (change) => names.includes(change.name) && !isDeepStrictEqual(change.source, source),
    );
    const before = overwritten ?? (await this.findDifferent(concurrent));
    if (before !== undefined) refuse(before.name);

    const result = await send();
    const changes = [...new Set([...concurrent, ...this.concurrentChanges(savepoint)])];
    // A setting that has been switched meanwhile may be back at its value by now.
    const after = (await this.findDifferent(changes)) ?? changes.find(({ switchedAt }) => switchedAt > switches);
    if (after !== undefined) refuse(after.name);
    return result;
  }

  private concurrentChanges(savepoint: Savepoint): Change[] {
    return this.changes.filter(({ owner }) => !owner.contains(savepoint) && owner.undone === undefined);
  }

  private async findDifferent(changes: readonly Change[]): Promise<Change | undefined> {
    const current = await this.query(READ_SQL, [changes.map(({ name }) => name)]);
    const previous = await Promise.all(changes.map((change) => change.previous));
    return changes.find((_, index) => current[index]?.value !== previous[index]?.[0]?.value);
  }
}

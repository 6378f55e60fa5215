import type { Savepoint } from './savepoint-stack.js';

const SET_LOCAL = /\bset\s+local\s+(time\s+zone|session\s+authorization|[\w."]+)/gi;
/** Does not match if the last argument is `false`, which changes the session. */
const SET_CONFIG = /\bset_config\s*\(\s*(?:'([\w.]+)'|\$(\d+))(?![^;()]*,\s*false\s*\))/gi;
/** PostgreSQL restores this setting itself at RELEASE, and rejects restoring it earlier. */
const READ_ONLY = 'transaction_read_only';
/** The condition skips text that only looked like a setting, whose name PostgreSQL would reject. */
const RESTORE_SQL = 'select set_config($1, $2, true) where current_setting($1, true) is distinct from $2';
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
}

interface Comparison {
  readonly name: string;
  readonly value: 'same' | 'different' | 'unreadable';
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
  async note(names: readonly string[], owner: Savepoint): Promise<void> {
    for (const name of names) {
      if (this.changes.some((change) => change.name === name && change.owner === owner)) continue;
      const previous = owner.parent && this.read(name);
      this.changes.push({ name, owner, previous });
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

  /** A setting that this savepoint has changed, or is about to, and that a concurrent nested transaction has also set. */
  replacedFor(savepoint: Savepoint, names: readonly string[]): string | undefined {
    return this.concurrentChanges(savepoint, names)[0]?.name;
  }

  /**
   * Sends a statement between two readings of those settings, because only the server knows their values. Each must still
   * have the value from before the concurrent transaction. All are sent at once, so that no other statement comes between.
   *
   * @param refuse is called with a setting that differed. The statement has run, so it must prevent the commit.
   */
  async sendCompared<T>(
    savepoint: Savepoint,
    names: readonly string[],
    send: () => Promise<T>,
    refuse: (name: string) => never,
  ): Promise<T> {
    const changes = this.concurrentChanges(savepoint, names);
    const compare = (): Promise<Comparison>[] => changes.map((change) => this.compare(change));
    const [before, result, after] = [compare(), send(), compare()];
    const [{ status }] = await Promise.allSettled([result]);
    for (const { name, value } of await Promise.all([...before, ...after])) {
      // After an SQL error nothing can be read, and that error says more.
      if (value === 'different' || (value === 'unreadable' && status === 'fulfilled')) refuse(name);
    }
    return result;
  }

  private concurrentChanges(savepoint: Savepoint, names: readonly string[]): Change[] {
    const own = this.changes.filter(({ owner }) => owner.contains(savepoint));
    const concurrent = this.changes.filter((change) => !own.includes(change) && change.owner.undone === undefined);
    return concurrent.filter(({ name }) => names.includes(name) || own.some((change) => change.name === name));
  }

  private async compare({ name, previous }: Change): Promise<Comparison> {
    try {
      const [current, expected] = await Promise.all([this.read(name), previous]);
      return { name, value: current[0]?.value === expected?.[0]?.value ? 'same' : 'different' };
    } catch {
      return { name, value: 'unreadable' };
    }
  }

  private read(name: string): Promise<Rows> {
    return this.query('select current_setting($1, true) as value', [name]);
  }
}

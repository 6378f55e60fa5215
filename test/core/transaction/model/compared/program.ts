/**
 * A method that is run twice: as plain TypeORM code, and with `@EmitsEvent`. It has one possible result in plain TypeORM.
 * Of the differences that docs/concepts/transactions.md lists, the generator includes only those that reject the call.
 */
export interface ComparedProgram {
  /** The connections that the pool can provide to the decorated run. */
  readonly pool: 'one free' | 'large';
  /** `transaction`: the caller is a `dataSource.transaction()`, which afterwards makes a deposit on another connection. */
  readonly caller: 'none' | 'transaction';
  readonly body: readonly Action[];
}

/** Longer than the default `databaseTimeoutMs`. The slow steps of one program stay below the stall limit together. */
export const SLOW_MS = 65_000;
export const MAX_SLOW_STEPS = 4;
/** Longer than the default stall limit. */
export const STALL_MS = 400_000;

/** The code of each action without a body. `manager` is that of the innermost transaction, or of the DataSource. */
export const SIMPLE_ACTIONS = {
  write: 'await manager.insert(Entry, entry);',
  deposit: 'await deposit(manager);',
  slow: 'await sleep(SLOW_MS);',
  stall: 'await sleep(STALL_MS);',
  throw: "throw new Error('planned');",
  'vetoed save': 'await entries.save(entryWhoseAfterInsertThrows).catch(ignore);',
  'outside write': 'await outsideTransaction(() => entries.insert(entry));',
  'unawaited audit': 'void entries.count().then(() => audits.save(audit));',
  'unawaited outside write': 'void outsideTransaction(() => entries.insert(entry));',
  'unawaited outside call': 'void outsideTransaction(() => outbox.transaction((own) => own.insert(Entry, entry)));',
  'unawaited outside lock': 'void outsideTransaction(() => lockAccount().then(() => entries.insert(entry)));',
  'unawaited slow transaction':
    'void dataSource.transaction((own) => sleep(SLOW_MS).then(() => own.insert(Entry, entry)));',
  'write beside same tenant': 'await Promise.all([transactionOf(tenant, untilWritten), manager.insert(Entry, entry)]);',
  'write beside other tenant':
    "await Promise.all([transactionOf('west', untilWritten), manager.insert(Entry, entry)]);",
  'concurrent emits': 'await Promise.all([slowlyValidated, other].map((event) => outbox.emit(event)));',
  'unawaited invalid emit': 'void outbox.emit(invalid); await entries.count();',
  'error under session lock': 'await withAdvisoryLock(() => dataSource.query("select 1 / 0"));',
} as const;

export type SimpleAction = keyof typeof SIMPLE_ACTIONS;

/** A `dataSource.transaction()` that sets a tenant. With `locks`, it makes a deposit around its body. */
export interface Transaction {
  readonly tenant: string;
  readonly locks: boolean;
  readonly body: readonly Action[];
}

/** A list of transactions runs concurrently. */
export type Action = SimpleAction | readonly Transaction[];

export interface Outcome {
  /** The name and the message of the error that the caller got. */
  readonly error?: string;
  /** Whether that error is one of the library. */
  readonly isRefused: boolean;
  readonly stored: {
    /** The path of each action that wrote an entry, with the tenant that it was stored for. */
    readonly entries: readonly string[];
    readonly balance: number;
    /** In the order of their sequence numbers. */
    readonly events: readonly string[];
  };
  readonly incidents: readonly string[];
}

/** The simple actions of a body, at any depth. */
export function actionsIn(body: readonly Action[]): SimpleAction[] {
  return body.flatMap((action) => (typeof action === 'string' ? action : action.flatMap((one) => actionsIn(one.body))));
}

export function printCompared({ pool, caller, body }: ComparedProgram): string {
  const method = ['await method(async () => {', ...linesOf(body), '});'];
  const inTransaction = [
    'await dataSource.transaction(async () => {',
    ...indent(method),
    '  await deposit(dataSource);',
    '});',
  ];
  return [`// pool: ${pool}`, ...(caller === 'none' ? method : inTransaction)].join('\n');
}

function linesOf(body: readonly Action[]): string[] {
  return indent(
    body.flatMap((action) => {
      if (typeof action === 'string') return SIMPLE_ACTIONS[action];
      const transactions = action.flatMap(({ tenant, locks, body }) => [
        `transactionOf('${tenant}', async (manager) => {${locks ? ' // deposits 10 under FOR UPDATE' : ''}`,
        ...linesOf(body),
        '}),',
      ]);
      return ['await Promise.all([', ...indent(transactions), ']);'];
    }),
  );
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

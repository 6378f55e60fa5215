/** What shares the process with TypeORM, and the styles of transaction that run there. */
export const STYLES_OF_SETUP = {
  'TypeORM alone': ['no transaction', 'dataSource.transaction()', 'a query runner'],
  replication: ['no transaction'],
  'typeorm-transactional, initialized first': ['runInTransaction()'],
  'typeorm-transactional, initialized last': ['runInTransaction()'],
  'nestjs-cls': ['withTransaction()'],
  '@avallone-io/rls': ['a tenant', 'a transaction of a tenant'],
} as const;

export type Setup = keyof typeof STYLES_OF_SETUP;
export type StyleName = (typeof STYLES_OF_SETUP)[Setup][number];
export type Mode = 'without the library' | 'with the library' | 'in a call';

/** The connection of the call, that of the style's own transaction, or any other. */
export type Connection = 'call' | 'style' | 'pool';

export interface ObservedError {
  readonly name: string;
  readonly message: string;
  readonly code?: string;
}

export interface Observation {
  /** What the operation returned. */
  readonly result?: unknown;
  /** What the outermost caller caught. */
  readonly error?: ObservedError;
  /** If the operation threw: whether the stack trace leads to its caller. */
  readonly stackHasCaller?: boolean;
  /** Sorted, because concurrent statements have no fixed order. */
  readonly statements: readonly { readonly connection: Connection; readonly sql: string }[];
  /** The rows that were added (+) and removed (-), as another session sees them afterwards. */
  readonly stored: readonly string[];
}

/** Each operation runs twice. To roll back, the application throws after the operation. */
export type Endings<Value> = Readonly<Record<'commit' | 'rollback', Value>>;

/** What one process has observed. */
export interface Report {
  readonly observations: Record<string, Endings<Observation>>;
  readonly warnings: { readonly key: string; readonly message: string }[];
}

export function keyOf(mode: Mode, style: StyleName, operation: string): string {
  return `${mode}; ${style}; ${operation}`;
}

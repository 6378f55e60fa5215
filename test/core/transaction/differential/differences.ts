import { expect } from 'vitest';
import type { Connection, Observation, Setup, StyleName } from './observation.js';
import type { OperationName } from './worker/operations.js';

/** What is compared in a call. Its statements differ by the commands that control the transaction. */
export interface Outcome extends Omit<Observation, 'statements'> {
  readonly connections: readonly Connection[];
}

export interface Case {
  readonly setup: Setup;
  readonly style: StyleName;
  readonly operation: OperationName;
}

interface Difference {
  /** Its row in the table "Differences from plain TypeORM" of docs/concepts/transactions.md. */
  readonly row: string;
  appliesTo(which: Case): boolean;
  /** What a call gives instead. `plain` is the outcome without the library. */
  instead(plain: Outcome, ending: 'commit' | 'rollback'): Partial<Outcome>;
}

const isOfTenant = ({ setup }: Case): boolean => setup === '@avallone-io/rls';
/** Whether the style's manager uses the call's connection. */
const managerJoins = (which: Case): boolean => which.style !== 'a query runner' && !isOfTenant(which);
const withoutCacheEntry = ({ stored }: Outcome): string[] => stored.filter((row) => row !== '+ cache new');

/** The only ways in which a call may change an operation, apart from giving it one connection and one outcome. */
export const DIFFERENCES: readonly Difference[] = [
  {
    row: 'A copy of the DataSource with its own driver',
    // ActiveRecord and the query cache belong to the original DataSource.
    appliesTo: (which) => isOfTenant(which) && !['ActiveRecord', 'queryResultCache.remove()'].includes(which.operation),
    instead: (plain) => plain,
  },
  {
    row: '`dataSource.transaction()`',
    appliesTo: (which) =>
      ['a higher isolation level', 'an isolation level in lower case'].includes(which.operation) && !isOfTenant(which),
    instead: () => ({
      result: undefined,
      error: expect.objectContaining({ name: 'ConfigurationError' }),
      stackHasCaller: true,
      connections: ['call'],
    }),
  },
  {
    row: 'A caught SQL error, or a caught `save()` that had started to write',
    appliesTo: (which) => which.operation === 'a caught SQL error' && managerJoins(which),
    instead: (_plain, ending) =>
      ending === 'commit' ? { error: expect.objectContaining({ name: 'TransactionNotCommittedError' }) } : {},
  },
  {
    row: 'A query with `cache`',
    appliesTo: (which) => which.operation === 'a cached read between two writes' && managerJoins(which),
    instead: (plain, ending) => (ending === 'commit' ? { stored: withoutCacheEntry(plain) } : {}),
  },
  {
    row: 'A query with `cache`',
    appliesTo: (which) => which.operation === 'a cached read that stores an entry' && managerJoins(which),
    instead: () => ({ result: { rows: [{ score: 10 }], entries: [] } }),
  },
  {
    row: '`now()` and `@UpdateDateColumn`',
    appliesTo: ({ operation, style }) => operation === 'now() and @UpdateDateColumn' && style === 'no transaction',
    instead: () => ({ result: [{ now: false, updated: false }] }),
  },
  {
    row: 'A read with `replication`',
    appliesTo: ({ operation, setup }) => operation === 'the server of a read' && setup === 'replication',
    instead: () => ({ result: { server: 'primary' } }),
  },
  {
    row: 'A lazy relation of an entity that another request also uses',
    appliesTo: ({ operation, style }) =>
      operation === 'a lazy relation that another request reads' && style === 'no transaction',
    instead: () => ({ result: { uncommitted: 1 } }),
  },
];

import { hasCause } from '../core/database/failure-cause.js';
import { namedParameters } from '../core/database/sql.js';
import { CONDITIONS, ConditionKey, ConditionType } from '../core/manual-changes/filters.js';

const SQL_TYPES: Readonly<Record<ConditionType, string>> = {
  text: 'text',
  time: 'timestamptz',
  eventId: 'uuid',
  eventIds: 'uuid[]',
  rowIds: 'bigint[]',
};

export interface FilterParameters<Key extends ConditionKey, Other extends string> {
  readonly placeholders: Readonly<Record<Key | Other, string>>;
  /**
   * An SQL condition that holds if each filter condition is absent or met.
   *
   * @param predicates replace the default comparisons. Null omits a condition that the statement applies elsewhere.
   */
  matches(predicates?: Partial<Record<Key, string | null>>): string;
  values(filter: Partial<Record<Key, unknown>>, others: Record<Other, unknown>): unknown[];
}

/**
 * The named parameters of a statement with a filter. The conditions come first, so statements with the same filter can
 * share an SQL fragment.
 *
 * @param otherTypes the SQL type of each further parameter.
 */
export function filterParameters<Key extends ConditionKey, Other extends string = never>(
  keys: readonly Key[],
  otherTypes: Record<Other, string>,
): FilterParameters<Key, Other> {
  const byKey = <Value>(read: (key: Key) => Value) => Object.fromEntries(keys.map((key) => [key, read(key)]));
  const types = { ...byKey((key) => SQL_TYPES[CONDITIONS[key].type]), ...otherTypes };
  const { placeholders, values } = namedParameters(types as Record<Key | Other, string>); // it has each of the keys
  return {
    placeholders,
    matches: (predicates = {}) =>
      keys
        .filter((key) => predicates[key] !== null)
        .map((key) => conditionSql(key, placeholders[key], predicates[key]))
        .join('\n  and '),
    values: (filter, others) => values({ ...byKey((key) => filter[key]), ...others } as Record<Key | Other, unknown>), // as above
  };
}

function conditionSql(key: ConditionKey, placeholder: string, predicate?: string | null): string {
  if (key === 'cause') return hasCause(placeholder);
  const { type, column, operator = '=' } = CONDITIONS[key];
  const operand = SQL_TYPES[type].endsWith('[]') ? `any (${placeholder})` : placeholder;
  return `(${placeholder} is null or ${predicate ?? `${column} ${operator} ${operand}`})`;
}

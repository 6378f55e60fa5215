import { QUOTED } from '../database/table-names.js';
import type { SchemaComponent, SchemaStep } from './component.js';

const CREATE_INDEX = new RegExp(`^create (unique )?index (${QUOTED}) on (${QUOTED}\\.${QUOTED}) (.*)`, 's');
const CREATE_TABLE = new RegExp(`^create table (${QUOTED}\\.${QUOTED})`);

/** An index that a step creates. Names are quoted and qualified. */
export interface IndexBuild {
  readonly schema: string;
  readonly index: string;
  readonly table: string;
  readonly isUnique: boolean;
  /** The part of `statement` that follows the table. */
  readonly definition: string;
  /** The step's `create index` statement. */
  readonly statement: string;
}

export function indexesCreatedBy({ schema }: SchemaComponent, { up }: SchemaStep): IndexBuild[] {
  return up.flatMap((statement) => {
    const [, unique, name, table, definition = ''] = CREATE_INDEX.exec(statement) ?? [];
    if (table === undefined) return [];
    return [{ schema, index: `${schema}.${name}`, table, isUnique: unique !== undefined, definition, statement }];
  });
}

/** The indexes of a step whose build time depends on existing rows. A unique index cannot be left for later. */
export function indexBuildsOf(component: SchemaComponent, step: SchemaStep): IndexBuild[] {
  const created = tablesCreatedBy(step.up);
  return indexesCreatedBy(component, step).filter(({ table, isUnique }) => !isUnique && !created.includes(table));
}

export function statementsWithout(step: SchemaStep, builds: readonly IndexBuild[]): string[] {
  return step.up.filter((statement) => !builds.some((build) => build.statement === statement));
}

/** The qualified names that the statements use, except the tables that they create. Not every name is a table. */
export function namesUsedBy({ schema }: SchemaComponent, statements: readonly string[]): string[] {
  const qualified = new RegExp(`${schema.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')}\\.${QUOTED}`, 'g');
  const created = tablesCreatedBy(statements);
  const names = new Set(statements.flatMap((statement) => statement.match(qualified) ?? []));
  return [...names].filter((name) => !created.includes(name));
}

export function tablesCreatedBy(statements: readonly string[]): string[] {
  return statements.flatMap((statement) => CREATE_TABLE.exec(statement)?.[1] ?? []);
}

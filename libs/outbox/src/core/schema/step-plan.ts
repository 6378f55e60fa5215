import type { SchemaComponent, SchemaStep } from './component.js';

const QUOTED = '"(?:[^"]|"")*"';
const CREATE_INDEX = new RegExp(`^create index (${QUOTED}) on (${QUOTED}\\.${QUOTED}) `);
const CREATE_TABLE = new RegExp(`^create table (${QUOTED}\\.${QUOTED})`);

/** An index that a step adds to a table of an earlier step. Names are quoted and qualified. */
export interface IndexBuild {
  readonly schema: string;
  readonly index: string;
  readonly table: string;
  /** The step's `create index` statement. */
  readonly statement: string;
}

/** The indexes of a step whose build time depends on existing rows. */
export function indexBuildsOf({ schema }: SchemaComponent, { up }: SchemaStep): IndexBuild[] {
  const created = tablesCreatedBy(up);
  return up.flatMap((statement) => {
    const [, name, table] = CREATE_INDEX.exec(statement) ?? [];
    if (table === undefined || created.includes(table)) return [];
    return [{ schema, index: `${schema}.${name}`, table, statement }];
  });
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

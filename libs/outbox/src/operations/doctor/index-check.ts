import { isInaccessible } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type { SchemaComponent } from '../../core/schema/component.js';
import type { FoundIndex } from '../../core/schema/find-index.js';
import { type IndexBuild, indexesCreatedBy } from '../../core/schema/step-plan.js';
import type { DatabaseInspection } from './database-inspection.js';
import { type Check, ok, problem } from './finding.js';
import { namesInWords } from './in-words.js';

interface WantedIndex extends IndexBuild {
  readonly component: SchemaComponent;
  /** The schema version that adds it. */
  readonly version: number;
}

/** Most missing indexes cause no error, only full table scans. */
export const indexesCheck: Check = {
  name: 'indexes',
  runsAtStartup: true,
  async inspect({ database, outbox, inbox, versionOf }) {
    const wanted = [
      ...(outbox ? wantedIndexes(outbox.component, indexesOf(outbox.names)) : []),
      ...(inbox ? wantedIndexes(inbox.component, inbox.indexes) : []),
    ];
    const valid = await database.validIndexes(wanted.map(({ index }) => index));
    const faults: Record<'missing' | 'not valid', string[]> = { missing: [], 'not valid': [] };
    const statements: string[] = [];
    let pending = 0;
    for (const build of wanted.filter(({ index }) => !valid.includes(index))) {
      const found = await database.findIndex(build);
      if (found?.isValid) continue;
      // A pending migration would fail if its index existed. Version 0: another tool or role manages the tables.
      const { version } = await versionOf(build.component).catch((error: unknown) => {
        if (isInaccessible(error)) return { version: 0 };
        throw error;
      });
      if (version > 0 && version < build.version) {
        pending += 1;
        continue;
      }
      faults[found ? 'not valid' : 'missing'].push(found?.name ?? build.index);
      statements.push(...(await repairSql(database, build, found)));
    }
    const lists = Object.entries(faults).filter(([, names]) => names.length > 0);
    if (lists.length === 0) return ok(`all ${wanted.length - pending} exist and are valid`);
    return problem(lists.map(([fault, names]) => `${fault}: ${namesInWords(names)}`).join('; '), adviceOn(statements));
  },
};

function indexesOf(names: OutboxNames): string[] {
  const delivery = [
    'event',
    'unordered',
    'lane',
    'holding',
    'dead',
    'archived',
    'ready',
    'key',
    'by_receiver',
    'waiting',
  ];
  const indexes = [names.index('event', 'created_at'), ...delivery.map((suffix) => names.index('delivery', suffix))];
  return indexes.map((index) => `${names.schema}.${index}`);
}

function wantedIndexes(component: SchemaComponent, names: readonly string[]): WantedIndex[] {
  return component.steps
    .flatMap((step) =>
      indexesCreatedBy(component, step).map((build) => ({ ...build, component, version: step.version })),
    )
    .filter(({ index }) => names.includes(index));
}

/**
 * PostgreSQL builds no index concurrently on a partitioned table, and `reindex` does not make one valid. A new index adopts
 * those of the partitions without a scan. No statements: the table is missing.
 */
async function repairSql(
  database: DatabaseInspection,
  build: IndexBuild,
  invalid: FoundIndex | undefined,
): Promise<string[]> {
  const target = await database.indexTarget(build);
  if (target === undefined) return [];
  const create = build.isUnique ? 'create unique index' : 'create index';
  const named = `${target.index} on ${target.table} ${build.definition}`;
  if (!target.isPartitioned) {
    return [invalid ? `reindex index concurrently ${invalid.name}` : `${create} concurrently ${named}`];
  }
  const statements = invalid ? [`drop index ${invalid.name}`] : [];
  for (const table of target.partitions) {
    const own = invalid ? undefined : await database.findByDefinition({ ...build, table });
    if (own === undefined) statements.push(`${create} concurrently on ${table} ${build.definition}`);
    else if (!own.isValid) statements.push(`reindex index concurrently ${own.name}`);
  }
  return [...statements, `${create} ${named}`];
}

function adviceOn(statements: readonly string[]): string {
  if (statements.length === 0) return 'Restore their tables from a backup.';
  const list = statements.map((statement) => `\`${statement}\``).join(', ');
  const advice = `As the owner of the tables, run each statement by itself, outside a transaction: ${list}.`;
  if (statements.every((statement) => statement.includes(' index concurrently '))) return advice;
  return `${advice} A statement without CONCURRENTLY reads no rows, but blocks emits while it waits for open transactions.`;
}

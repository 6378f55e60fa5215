import type { Queryable } from './component.js';
import type { IndexBuild } from './step-plan.js';

export interface FoundIndex {
  /** Qualified, and quoted where SQL requires it. */
  readonly name: string;
  readonly isValid: boolean;
}

interface IndexRow {
  readonly name: string;
  /** Text, because the application may have replaced the parser for booleans. */
  readonly is_valid: string;
  /** Null for an index that has just been dropped. */
  readonly definition?: string | null;
}

const STATE = `format('%s.%I', c.relnamespace::regnamespace, c.relname) as name, (i.indisvalid and i.indisready)::text as is_valid`;
const INDEXES = 'pg_index i join pg_class c on c.oid = i.indexrelid';
const NAMED_SQL = `select ${STATE} from ${INDEXES} where i.indexrelid = to_regclass($1)`;
const OF_TABLE_SQL = `select ${STATE}, pg_get_indexdef(i.indexrelid) as definition from ${INDEXES}
where i.indrelid = to_regclass($1) order by i.indexrelid`;

/**
 * Finds an index by its name or by its definition: partitioning copies the log's indexes under generated names. The name
 * is tried first, because reading a definition waits for an exclusive lock on the table.
 */
export async function findIndex(queryable: Queryable, build: IndexBuild): Promise<FoundIndex | undefined> {
  const [named] = ((await queryable.query(NAMED_SQL, [build.index])) as IndexRow[]).map(foundIndex);
  return named?.isValid ? named : ((await findByDefinition(queryable, build)) ?? named);
}

/** An index of `table` with the method, keys, condition and uniqueness of `statement`. Prefers a valid one. */
export async function findByDefinition(
  queryable: Queryable,
  { table, statement }: IndexBuild,
): Promise<FoundIndex | undefined> {
  const rows = (await queryable.query(OF_TABLE_SQL, [table])) as IndexRow[];
  const alike = rows.filter(({ definition }) => definition && essenceOf(definition) === essenceOf(statement));
  return alike.map(foundIndex).sort((one, other) => Number(other.isValid) - Number(one.isValid))[0];
}

function foundIndex({ name, is_valid }: IndexRow): FoundIndex {
  return { name, isValid: is_valid === 'true' };
}

const NAME = '(?:"[^"]*"|[^ "])+';
const NAMES = new RegExp(`index ${NAME} on (?:only )?${NAME} `);

/** Removes the names, the storage parameters, and what `pg_get_indexdef` adds to the statements of the migrations. */
function essenceOf(createIndex: string): string {
  return createIndex
    .toLowerCase()
    .replace(NAMES, '')
    .replaceAll('"', '')
    .replaceAll('= any (array', 'in')
    .replaceAll(/using btree|with \(.*?\)|else null|::(double precision|\w+)|[()[\]\s]/g, '');
}

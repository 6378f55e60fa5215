import { inboxSchemaSql } from '../../core/schema/inbox-schema.js';
import { outboxSchemaSql } from '../../core/schema/schema-sql.js';
import type { Answer } from '../answer.js';
import { UsageError } from '../cli-error.js';
import { addCommand, type Call, type Shelf } from '../command.js';

interface SqlOptions {
  readonly inbox?: boolean;
  readonly from?: string;
}

export function addSql(shelf: Shelf): void {
  addCommand(shelf, shelf.program, 'sql', 'print the SQL of the tables, for another migration tool', work)
    .option('--inbox', 'print the inbox schema instead')
    .option('--from <version>', 'print an upgrade from this schema version that does not block emits, for psql');
}

async function work({ session, options }: Call<SqlOptions>): Promise<Answer> {
  const { outbox, inbox } = session.config ?? {};
  const schema = options.schema ?? (options.inbox ? inbox : outbox)?.schema;
  if (options.from !== undefined && !/^\d+$/.test(options.from)) {
    throw new UsageError(`--from must be a schema version, such as 3, not "${options.from}".`);
  }
  const place = { ...(schema !== undefined && { schema }), from: Number(options.from ?? 0) };
  const sql = options.inbox
    ? inboxSchemaSql({ ...place, ...(inbox?.table !== undefined && { table: inbox.table }) })
    : outboxSchemaSql({ ...place, ...(outbox?.tables && { tables: outbox.tables }) });
  return { data: { sql }, text: sql.trimEnd() };
}

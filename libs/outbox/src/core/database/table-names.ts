import type { OutboxTableOptions } from '../config/module-options.js';

/** Quoted, schema-qualified names. Only these are ever put into SQL text; values are always bound. */
export interface OutboxNames {
  readonly schema: string;
  readonly event: string;
  readonly delivery: string;
  readonly lane: string;
  readonly aggregate: string;
  readonly destination: string;
  /** The endpoints and hosts that have failed. */
  readonly receiver: string;
  /** Finished deliveries with completion `archive`, and discarded ones. */
  readonly archive: string;
  /** The audit log. */
  readonly operation: string;
  /** One row with the WAL reader's lease and position. */
  readonly relay: string;
  /** The sequence that stores the relay mode: 1 `poll`, 2 `wal`, 3 `wal-only`. */
  readonly relayMode: string;
  /** Events that enter the log when they are due. */
  readonly scheduled: string;
  readonly dedupe: string;
  /** Sequence of the fencing tokens. */
  readonly token: string;
  /** A view for operators, with one row for each event and destination. */
  readonly status: string;
  readonly version: string;
  /** Quoted name of an index of a table; indexes live in the schema of their table. */
  index(table: keyof OutboxTableOptions, suffix: string): string;
  /** The unquoted name of a partition of the event log. */
  partition(suffix: string): string;
  table(name: string): string;
}

/** The name that `outboxToken` turns into the injection token of an outbox's OutboxNames. */
export const OUTBOX_NAMES = 'OutboxNames';

export interface InboxNames {
  readonly schema: string;
  readonly processed: string;
  /** Messages that failed, parked ones among them. */
  readonly failed: string;
  /** The applied position of each aggregate, for `onStale`. */
  readonly sequence: string;
  /** The audit log of redrives and discards. */
  readonly audit: string;
  readonly version: string;
  index(suffix: string): string;
}

export function outboxNames(schema: string, tables: Required<OutboxTableOptions>): OutboxNames {
  const qualified = qualifier(schema);
  return {
    schema: quoteIdentifier(schema),
    event: qualified(tables.event),
    delivery: qualified(tables.delivery),
    lane: qualified(tables.lane),
    aggregate: qualified(tables.aggregate),
    destination: qualified(tables.destination),
    receiver: qualified(`${tables.destination}_receiver`),
    archive: qualified(`${tables.delivery}_archive`),
    operation: qualified(`${tables.delivery}_operation`),
    relay: qualified(`${tables.delivery}_relay`),
    relayMode: qualified(`${tables.delivery}_relay_mode`),
    scheduled: qualified(`${tables.event}_scheduled`),
    dedupe: qualified(`${tables.event}_dedupe`),
    token: qualified(`${tables.delivery}_token`),
    status: qualified(`${tables.event}_status`),
    version: qualified(VERSION_TABLE),
    index: (table, suffix) => quoteIdentifier(`${tables[table]}_${suffix}`),
    partition: (suffix) => `${tables.event}_${suffix}`,
    table: qualified,
  };
}

export function inboxNames(schema: string, processed: string, qualified = qualifier(schema)): InboxNames {
  return {
    schema: quoteIdentifier(schema),
    processed: qualified(processed),
    failed: qualified(`${processed}_failed`),
    sequence: qualified(`${processed}_sequence`),
    audit: qualified(`${processed}_operation`),
    version: qualified(VERSION_TABLE),
    index: (suffix) => quoteIdentifier(`${processed}_${suffix}`),
  };
}

/** SQLite has no schemas, so the table names are not qualified. */
export function sqliteInboxNames(processed: string): InboxNames {
  return inboxNames('main', processed, quoteIdentifier);
}

/** Every table, view and sequence that has a name here. */
export function relationsOf({ schema: _schema, ...names }: OutboxNames | InboxNames): string[] {
  return Object.values(names).filter((name) => typeof name === 'string');
}

const VERSION_TABLE = 'outbox_schema_version';

function qualifier(schema: string): (name: string) => string {
  return (name) => `${quoteIdentifier(schema)}.${quoteIdentifier(name)}`;
}

/** The source of a regular expression for a quoted identifier. */
export const QUOTED = '"(?:[^"]|"")*"';

/** Double quotes make any text an identifier; a quote inside is doubled (PostgreSQL, "Lexical Structure"). */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

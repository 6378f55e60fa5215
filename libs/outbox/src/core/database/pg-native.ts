import { DEFAULT_TYPES } from '../transaction/connection/default-types.js';
import type { SqlRow } from './sql.js';

// TypeORM selects pg-native whenever it is installed. This file has what the store needs to work with both clients.

export interface FieldsAndRows {
  readonly fields?: readonly { readonly name: string; readonly dataTypeID: number }[];
  readonly rows: readonly SqlRow[];
}

/** Whether this is the client class of pg-native. Creating a client opens no connection. */
export function isNativeClient(Client: new () => object): boolean {
  return 'native' in new Client();
}

/** The text form of a bytea parameter. pg-native would send a Buffer as UTF-8, up to its first NUL. */
export function byteaText(bytes: Buffer): string {
  return `\\x${bytes.toString('hex')}`;
}

/** Applies the default parsers to a result that was read as text. pg-native ignores the parsers of a single query. */
export function parseTextRows({ fields, rows }: FieldsAndRows): FieldsAndRows {
  if (fields === undefined) return { rows };
  const parsers = fields.map(({ name, dataTypeID }) => ({ name, parse: DEFAULT_TYPES.getTypeParser(dataTypeID) }));
  const parseRow = (row: SqlRow): SqlRow =>
    Object.fromEntries(parsers.map(({ name, parse }) => [name, row[name] === null ? null : parse(String(row[name]))]));
  return { rows: rows.map(parseRow) };
}

/** The parameters of one statement. The numbers in its text and the order of its values come from one declaration. */
export interface NamedParameters<Name extends string> {
  /** For each name, its placeholder with a cast, such as `$2::int`. */
  readonly placeholders: Readonly<Record<Name, string>>;
  /** The values in the order of the placeholders. Undefined is sent as null. */
  values(given: Readonly<Record<Name, unknown>>): unknown[];
}

/** @param types the SQL type of each parameter. The statement must use every one. */
export function namedParameters<const Name extends string>(types: Record<Name, string>): NamedParameters<Name> {
  const names = Object.keys(types) as Name[]; // the keys of the declaration
  const entries = names.map((name, index) => [name, `$${index + 1}::${types[name]}`]);
  return {
    placeholders: Object.fromEntries(entries),
    values: (given) => names.map((name) => given[name]),
  };
}

/** An array of numbers as PostgreSQL reads it; node-postgres would quote and escape each of them. */
export function bigints(ids: readonly string[]): string {
  return `{${ids.join(',')}}`;
}

/** Converts placeholders for SQLite. The statement must use each parameter once and in order. */
export function withQuestionMarks(sql: string): string {
  return sql.replaceAll(/\$\d+/g, '?');
}

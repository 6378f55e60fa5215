/** Runs one statement on any connection, outside the application's transactions. */
export interface SqlClient {
  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }>;
}

export type SqlRow = Readonly<Record<string, unknown>>;

/** A frequently executed statement. It is prepared once per connection where possible. */
export interface Statement {
  /** Unique among the statements of a client; at most 63 bytes. */
  readonly name: string;
  readonly text: string;
}

/** One execution of a statement. */
export interface Step {
  readonly statement: Statement;
  readonly values: readonly unknown[];
}

/** Columns in the order of the statement, each as PostgreSQL writes it as text. */
export type TextRow = readonly (string | null)[];

export interface StepResult {
  readonly rows: readonly TextRow[];
  /** Rows written, or read by a select. */
  readonly count: number;
}

/** Runs several statements as one: all of them or none, in one round trip and with one commit. */
export interface SqlSteps {
  /** @throws the error of the first step that failed; all steps are then rolled back. */
  execute(steps: readonly Step[]): Promise<readonly StepResult[]>;
}

/** TypeORM returns rows, but `[rows, count]` for UPDATE and DELETE. */
export function rowsOf(raw: unknown): SqlRow[] {
  if (!Array.isArray(raw)) return [];
  const [first] = raw;
  return (Array.isArray(first) ? first : raw) as SqlRow[];
}

export function literal(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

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

/** Formats ids as a PostgreSQL array literal. Given an array, node-postgres would quote and escape each id. */
export function bigints(ids: readonly string[]): string {
  return `{${ids.join(',')}}`;
}

/** Converts placeholders for SQLite. The statement must use each parameter once and in order. */
export function withQuestionMarks(sql: string): string {
  return sql.replaceAll(/\$\d+/g, '?');
}

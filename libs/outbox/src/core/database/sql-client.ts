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

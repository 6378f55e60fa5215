import { createHash } from 'node:crypto';

/** A statement that is run often on the application's own connections. */
export interface ApplicationStatement {
  readonly text: string;
  /** The name of the prepared statement; undefined if it must not be prepared. */
  readonly name: string | undefined;
}

/** The name includes a hash of the SQL: modules can share a connection, where each name must mean one statement. */
export function statementOf(
  purpose: string,
  text: string,
  { preparesStatements }: { readonly preparesStatements: boolean },
): ApplicationStatement {
  const digest = createHash('sha256').update(text).digest('hex').slice(0, 16);
  return { text, name: preparesStatements ? `${purpose}_${digest}` : undefined };
}

import { createHash } from 'node:crypto';

/** A statement that is run often on the application's own connections. */
export interface Statement {
  readonly text: string;
  /** The name of the prepared statement; undefined if it must not be prepared. */
  readonly name: string | undefined;
}

/** Derives the name from the text, because modules can share a connection, on which each name has only one text. */
export function statementOf(
  purpose: string,
  text: string,
  { preparesStatements }: { readonly preparesStatements: boolean },
): Statement {
  const digest = createHash('sha256').update(text).digest('hex').slice(0, 16);
  return { text, name: preparesStatements ? `${purpose}_${digest}` : undefined };
}

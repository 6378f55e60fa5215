import type { DataSource } from 'typeorm';
import { printable } from '../core/support/log-text.js';

/**
 * Whether a URL is given, but names neither a server nor a database, as after the expansion of unset shell variables.
 * node-postgres then takes both from the `PG` variables or its defaults.
 */
export function isEmptyUrl(text: string | undefined): boolean {
  if (text === undefined || !URL.canParse(text)) return text === '';
  const { host, pathname, searchParams } = new URL(text);
  return host === '' && pathname.length <= 1 && !searchParams.get('host');
}

/** Names the database that the connection has reached, without the user and the password. */
export async function emptyUrlWarning(source: string, dataSource: DataSource): Promise<string> {
  const runner = dataSource.createQueryRunner();
  try {
    const { host, port, database }: { host: string; port: number; database: string } = await runner.connect();
    return printable(
      `Warning: ${source} is empty, so this command uses PostgreSQL at ${host}:${port}, database ${JSON.stringify(database)}.`,
    );
  } finally {
    await runner.release();
  }
}

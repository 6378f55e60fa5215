// @ts-expect-error The file has no declarations. The package's main entry is the registry that applications modify.
import textParsers from 'pg-types/lib/textParsers.js';
import type { QueryRunner } from 'typeorm';
import { clientOf, type PgQueryConfig } from './pg-client.js';

type Parser = (text: string) => unknown;

const PARSERS = new Map<number, Parser>();
textParsers.init((oid: number, parser: Parser) => PARSERS.set(oid, parser));

/** The default parsers of node-postgres, regardless of what the application set for the process, a pool or a client. */
export const DEFAULT_TYPES = { getTypeParser: (oid: number): Parser => PARSERS.get(oid) ?? String };

export function withDefaultParsers({ text, name, values }: PgQueryConfig): PgQueryConfig & { readonly types: object } {
  return { text, name, values, types: DEFAULT_TYPES };
}

/** For statements sent through TypeORM, which cannot pass `types`. The library must be the connection's only user. */
export async function withDefaultTypes<T>(runner: QueryRunner | undefined, work: () => Promise<T>): Promise<T> {
  const client = runner && clientOf(runner);
  if (client === undefined || !('_types' in client)) return work();
  const original = client._types;
  client._types = DEFAULT_TYPES;
  try {
    return await work();
  } finally {
    client._types = original;
  }
}

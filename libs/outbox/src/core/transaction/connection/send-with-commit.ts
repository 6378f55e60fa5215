import type { QueryRunner } from 'typeorm';
import { swallowedError } from '../transaction-errors.js';
import { commandsIn } from '../typeorm/transaction-commands.js';
import { clientOf, replaceQuery } from './pg-client.js';

/**
 * Lets TypeORM send COMMIT. After a failed statement PostgreSQL responds to COMMIT with
 * ROLLBACK. TypeORM does not pass that on, so the response is read at the client.
 *
 * @throws TransactionNotCommittedError if PostgreSQL rolled back.
 */
export async function sendCommit<T>(runner: QueryRunner, send: () => Promise<T>): Promise<T> {
  const client = runner.isReleased ? undefined : clientOf(runner);
  if (client === undefined) return send();
  const query = client.query.bind(client);
  let response: unknown;
  const restore = replaceQuery(client, (...args) => {
    const [sql] = args;
    if (typeof sql !== 'string' || !commandsIn(sql).some(({ kind }) => kind === 'commit')) return query(...args);
    response = query(...args);
    return response;
  });
  try {
    const result = await send();
    if (wasRolledBack(await response)) throw swallowedError();
    return result;
  } finally {
    restore();
  }
}

/** A text of several statements has one result for each. */
function wasRolledBack(response: unknown): boolean {
  const result: unknown = Array.isArray(response) ? response.at(-1) : response;
  return typeof result === 'object' && result !== null && 'command' in result && result.command === 'ROLLBACK';
}

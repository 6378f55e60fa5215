import { type OutboxError, TransactionEndedError, TransactionNotCommittedError } from '../errors/index.js';
import type { PgClient, PgQuery } from './pg-client.js';

/** TypeORM's nested transactions, by the texts that it sends for them; savepoints that a user names are his business. */
const BEGINS_NESTED = /^SAVEPOINT typeorm_/;
const ENDS_NESTED = /^(RELEASE|ROLLBACK TO) SAVEPOINT typeorm_/;

/** A statement that waits for the next one on its client. */
export interface HeldStatement {
  /** @returns the result of COMMIT. */
  sendWithCommit(send: (query: PgQuery) => void): Promise<unknown>;
  sendAlone(send: (query: PgQuery) => void): void;
}

type GatedQuery = PgClient['query'] & { [HOLD]?: (statement: HeldStatement) => boolean };

const HOLD = Symbol('hold');

/**
 * Keeps a statement until COMMIT. If anything but ROLLBACK comes first, the statement is sent before that.
 *
 * @returns false unless the client is in a transaction that the library opened, with no nested one.
 */
export function holdUntilCommit(client: PgClient, statement: HeldStatement): boolean {
  const query: GatedQuery = client.query;
  return query[HOLD]?.(statement) ?? false;
}

/**
 * Refuses every statement on a client once COMMIT or ROLLBACK of its transaction was queued. Without it, work that was
 * not awaited goes on behind the rollback in auto-commit mode and its rows stay. COMMIT itself is refused while a nested
 * transaction is open: it would store the half of it that is done.
 *
 * @returns takes the gate away again, to be called before the client goes back to its pool.
 */
export function closeAfterTransaction(client: PgClient): () => void {
  let isClosed = false;
  let nested = 0;
  let held: HeldStatement | undefined;
  const original = Object.getOwnPropertyDescriptor(client, 'query');
  const query = client.query;
  const send = (statement: PgQuery): unknown => query.call(client, statement);
  const gated: GatedQuery = function (this: PgClient, ...args: unknown[]) {
    const [statement] = args;
    const ends = statement === 'COMMIT' || statement === 'ROLLBACK';
    if (isClosed && !ends) return refuse(statement, statementTooLate());
    if (statement === 'COMMIT' && nested > 0) return refuse(statement, nestedStillOpen());
    if (ends) isClosed = true;
    if (typeof statement === 'string' && BEGINS_NESTED.test(statement)) nested += 1;
    if (typeof statement === 'string' && ENDS_NESTED.test(statement)) nested -= 1;
    const earlier = held;
    held = undefined;
    if (earlier !== undefined && statement === 'COMMIT') return earlier.sendWithCommit(send);
    if (!ends) earlier?.sendAlone(send);
    return query.apply(this, args);
  };
  gated[HOLD] = (statement) => {
    if (isClosed || nested > 0 || held !== undefined) return false;
    held = statement;
    return true;
  };
  client.query = gated;
  return () => {
    // `query` is a method of the prototype, unless somebody else has put his own on this client.
    if (original === undefined) delete (client as Partial<PgClient>).query;
    else Object.defineProperty(client, 'query', original);
  };
}

export function nestedStillOpen(): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'a nested transaction was still open when the outer one was about to commit, so everything was rolled back. Await nested transactions.',
  );
}

export function commitRolledBack(answer: string | undefined): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    `PostgreSQL responded to COMMIT with ${answer ?? 'nothing'}: an error inside the transaction was swallowed and nothing was stored. Let database errors propagate, or catch them around a nested transaction.`,
  );
}

export function statementTooLate(): TransactionEndedError {
  return new TransactionEndedError(
    'a statement was issued after its transaction had ended, and was not executed. Await everything that the method starts.',
  );
}

function refuse(statement: unknown, error: OutboxError): unknown {
  if (isQueryObject(statement)) {
    process.nextTick(() => statement.handleError(error, undefined));
    return statement;
  }
  return Promise.reject(error);
}

function isQueryObject(statement: unknown): statement is PgQuery {
  return typeof statement === 'object' && statement !== null && 'submit' in statement && 'handleError' in statement;
}

import type { Step, StepResult, TextRow } from './sql-client.js';

/** The part of a node-postgres client that is used here. */
export interface StepClient {
  /** True where statements are sent without waiting for the previous result (node-postgres 8.23). */
  readonly pipeline?: boolean;
  query(config: string | StepQuery): Promise<DriverResult>;
}

export interface StepQuery {
  /** Makes it a prepared statement. */
  readonly name: string | undefined;
  readonly text: string;
  readonly values: unknown[];
  readonly rowMode: 'array';
  readonly types: { getTypeParser(): (text: string) => string };
}

export interface DriverResult {
  readonly rows: readonly unknown[];
  readonly rowCount: number | null;
}

/** The process or the network can stop before COMMIT, even in a pipeline. The server then frees the locks after this time. */
const LONGEST_IDLE_MS = 10_000;

/** No statement of the dispatcher takes longer than this unless something is wrong; the server then cancels it. */
export const STATEMENT_TIMEOUT_MS = 30_000;

/** The estimates for a large backlog exceed the JIT threshold, and compiling a claim takes seconds. */
export const PLANNER_OFF = ['enable_seqscan', 'enable_bitmapscan', 'enable_hashjoin', 'enable_mergejoin', 'jit'];
const LOCAL_SETTINGS = PLANNER_OFF.map((name) => `; set local ${name} = off`).join('');

const asText = (text: string): string => text;
export const AS_TEXT = { getTypeParser: () => asText };

/**
 * Runs the steps on one connection: a single one as it is, several in a transaction, all sent at once if the client can.
 *
 * @param isPrepared false where the session may be another one the next time, as behind a pooler. Each transaction
 *   then carries the planner's settings, also that of a single step.
 * @param leaseMs the transaction's locks must not outlive a lease.
 * @throws the error of the first step that failed; then the connection must not be used any more.
 */
export async function runSteps(
  client: StepClient,
  steps: readonly Step[],
  { isPrepared, leaseMs }: { readonly isPrepared: boolean; readonly leaseMs?: number },
): Promise<readonly StepResult[]> {
  const queries = steps.map(({ statement, values }): StepQuery => {
    const name = isPrepared ? statement.name : undefined;
    return { name, text: statement.text, values: [...values], rowMode: 'array', types: AS_TEXT };
  });
  const sends = queries.map((query) => () => client.query(query));
  const results =
    isPrepared && sends.length === 1
      ? await sendInSequence(sends)
      : await inBoundedTransaction(client, sends, { leaseMs, settings: isPrepared ? '' : LOCAL_SETTINGS });
  return results.map(({ rows, rowCount }) => ({
    rows: rows as readonly TextRow[], // follows from `rowMode` and `types` above
    count: rowCount ?? 0,
  }));
}

/**
 * Runs statements in one transaction that carries its own time limits, so it needs and leaves nothing in the session.
 *
 * @param sends each sends one statement on `client`.
 * @param settings further `set local` commands, each preceded by a semicolon.
 */
export async function inBoundedTransaction<Result>(
  client: StepClient,
  sends: readonly (() => Promise<Result>)[],
  { leaseMs = LONGEST_IDLE_MS, settings = '' }: { readonly leaseMs?: number; readonly settings?: string },
): Promise<readonly Result[]> {
  const begin = `begin isolation level read committed; set local statement_timeout = ${STATEMENT_TIMEOUT_MS};
set local idle_in_transaction_session_timeout = ${Math.min(leaseMs, LONGEST_IDLE_MS)}${settings}`;
  if (client.pipeline !== true) {
    await client.query(begin);
    const results = await sendInSequence(sends);
    await client.query('commit');
    return results;
  }
  const begun = client.query(begin);
  const results = sends.map((send) => send());
  await allOf([begun, ...results, client.query('commit')]);
  return Promise.all(results);
}

async function sendInSequence<Result>(sends: readonly (() => Promise<Result>)[]): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (const send of sends) results.push(await send());
  return results;
}

/** Waits for every query before it throws the first error, because all of them have been sent. */
async function allOf(results: readonly Promise<unknown>[]): Promise<void> {
  for (const result of await Promise.allSettled(results)) {
    if (result.status === 'rejected') throw result.reason;
  }
}

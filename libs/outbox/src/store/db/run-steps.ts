import type { Step, StepResult, TextRow } from './sql-client.js';

/** The part of a node-postgres client that is used here. */
export interface StepClient {
  /** True where statements are sent without waiting for the answer to the one before (node-postgres 8.23). */
  readonly pipeline?: boolean;
  query(config: string | StepQuery): Promise<StepAnswer>;
}

export interface StepQuery {
  /** Makes it a prepared statement. */
  readonly name: string | undefined;
  readonly text: string;
  readonly values: unknown[];
  readonly rowMode: 'array';
  readonly types: { getTypeParser(): (text: string) => string };
}

export interface StepAnswer {
  readonly rows: readonly unknown[];
  readonly rowCount: number | null;
}

/** The process or the network can stop before COMMIT, even in a pipeline. The server then frees the locks after this time. */
const LONGEST_IDLE_MS = 10_000;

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
  { isPrepared, leaseMs = LONGEST_IDLE_MS }: { readonly isPrepared: boolean; readonly leaseMs?: number },
): Promise<readonly StepResult[]> {
  const queries = steps.map(({ statement, values }): StepQuery => {
    const name = isPrepared ? statement.name : undefined;
    return { name, text: statement.text, values: [...values], rowMode: 'array', types: AS_TEXT };
  });
  return (await answersTo(client, queries, Math.min(leaseMs, LONGEST_IDLE_MS), isPrepared ? '' : LOCAL_SETTINGS)).map(
    ({ rows, rowCount }) => ({
      rows: rows as readonly TextRow[], // by its mode and types above
      count: rowCount ?? 0,
    }),
  );
}

async function answersTo(
  client: StepClient,
  queries: readonly StepQuery[],
  idleMs: number,
  settings: string,
): Promise<readonly StepAnswer[]> {
  if (queries.length === 1 && settings === '') return inTurn(client, queries);
  const begin = `begin isolation level read committed; set local idle_in_transaction_session_timeout = ${idleMs}${settings}`;
  if (client.pipeline !== true) {
    await client.query(begin);
    const answers = await inTurn(client, queries);
    await client.query('commit');
    return answers;
  }
  const answers = await allOf([begin, ...queries, 'commit'].map((query) => client.query(query)));
  return answers.slice(1, -1);
}

async function inTurn(client: StepClient, queries: readonly StepQuery[]): Promise<readonly StepAnswer[]> {
  const answers: StepAnswer[] = [];
  for (const query of queries) answers.push(await client.query(query));
  return answers;
}

/** Waits for every answer, also behind the first failure: all have been sent. */
async function allOf(answers: readonly Promise<StepAnswer>[]): Promise<readonly StepAnswer[]> {
  const settled = await Promise.allSettled(answers);
  return settled.map((answer) => {
    if (answer.status === 'rejected') throw answer.reason;
    return answer.value;
  });
}

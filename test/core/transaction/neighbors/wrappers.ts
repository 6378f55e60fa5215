import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import type { DataSource, QueryRunner } from 'typeorm';
import { PostgresQueryRunner } from 'typeorm/driver/postgres/PostgresQueryRunner.js';
import { onTestFinished } from 'vitest';
import type { Neighbor } from './shop.js';

interface Statement {
  readonly sql: string;
  /** Passes the statement on, with this text. */
  send(sql?: string): Promise<unknown>;
  /** Passes it on as `{ text, values }`. */
  sendAsObject(): Promise<unknown>;
  /** Sends a statement of the wrapper through the method that it has wrapped. */
  sendOwn(sql: string): Promise<unknown>;
  /** Sends a statement of the wrapper through `this.query()`, and so through every wrapper. */
  reenter(sql: string): Promise<unknown>;
}

export type Wrapper = (statement: Statement) => unknown;

const isCommand = (sql: string) => /^(start|commit|rollback|savepoint|release)\b/i.test(sql);
const ifConflict = (next: () => unknown) => (error: { code?: string }) =>
  error.code === '40001' ? next() : Promise.reject(error);

function inOwnSavepoint(how: 'sendOwn' | 'reenter'): Wrapper {
  return async ({ sql, send, [how]: own }) => {
    if (!/^(INSERT|select 1 \/ 0)/.test(sql)) return send();
    await own('SAVEPOINT wrapper');
    try {
      return await send();
    } catch (error) {
      await own('ROLLBACK TO SAVEPOINT wrapper');
      throw error;
    } finally {
      await own('RELEASE SAVEPOINT wrapper');
    }
  };
}

const afterError =
  (own: string): Wrapper =>
  ({ sql, send, sendOwn }) =>
    sql === 'select 1 / 0' ? send().catch((error) => sendOwn(own).then(() => Promise.reject(error))) : send();

export const atCommit =
  (wrapper: Wrapper): Wrapper =>
  (statement) =>
    statement.sql === 'COMMIT' ? wrapper(statement) : statement.send();

export const addComment: Wrapper = ({ sql, send }) => send(`/* route=orders */ ${sql}`);
export const repeatCommit = atCommit(({ send }) => send().catch(ifConflict(send)));

const WRAPPERS: Record<string, Wrapper> = {
  'puts a comment in front': addComment,
  'adds comments that name commands': ({ sql, send }) => send(`-- it's; commit\n${sql} /* /* a */; rollback */`),
  'changes the case': ({ sql, send }) => send(isCommand(sql) ? sql.toLowerCase() : sql),
  'passes an object': ({ sendAsObject }) => sendAsObject(),
  'awaits first': ({ send }) => setImmediate().then(() => send()),
  'sends a statement first': ({ sql, send, sendOwn }) =>
    /^rollback/i.test(sql) ? send() : sendOwn('select 1').then(() => send()),
  'puts a statement into the text of commands': ({ sql, send }) =>
    send(isCommand(sql) && sql !== 'ROLLBACK' ? `select 1; ${sql}` : sql),
  'appends a statement to COMMIT': atCommit(({ send }) => send('COMMIT; select 1')),
  'runs a transaction after COMMIT': atCommit(({ send, sendOwn }) => send().then(() => sendOwn('begin; commit'))),
  'rolls back after COMMIT': atCommit(({ send, sendOwn }) => send().then(() => sendOwn('begin; rollback'))),
  'fails after COMMIT': atCommit(({ send, sendOwn }) => send().then(() => sendOwn('select 2 / 0'))),
  'rolls back its savepoint before COMMIT': atCommit(async ({ send, sendOwn }) => {
    await sendOwn('SAVEPOINT wrapper');
    await sendOwn('ROLLBACK TO SAVEPOINT wrapper');
    return send();
  }),
  'runs statements in a savepoint': inOwnSavepoint('sendOwn'),
  'sets that savepoint through this.query()': inOwnSavepoint('reenter'),
  'repeats a refused COMMIT': repeatCommit,
  'repeats it through this.query()': atCommit(({ send, reenter }) => send().catch(ifConflict(() => reenter('commit')))),
  'swallows the error of COMMIT': atCommit(({ send }) => send().catch(() => [])),
  'rolls back after an error': afterError('ROLLBACK'),
  'begins again after an error': afterError('ROLLBACK; BEGIN'),
};

type Method = (this: object, ...args: unknown[]) => unknown;

/** @returns a function that restores the method. */
function replace(target: object, name: string, replacementOf: (original: Method) => Method): () => void {
  const own = Object.getOwnPropertyDescriptor(target, name);
  Reflect.set(target, name, replacementOf(Reflect.get(target, name)));
  return () => void (own ? Object.defineProperty(target, name, own) : Reflect.deleteProperty(target, name));
}

/** Wraps `query` of a runner or a client. A client also takes an object, which is copied as tracing packages do. */
export function wrapQuery(target: object, wrapper: Wrapper): () => void {
  return replace(
    target,
    'query',
    (query) =>
      function (this: object, first, ...rest) {
        const config = typeof first === 'string' ? { text: first, values: rest[0] } : Object(first);
        const call = (...args: unknown[]) => query.apply(this, args) as Promise<unknown>;
        const withText = (text: string) => (typeof first === 'string' ? text : { ...config, text });
        return wrapper({
          sql: config.text,
          send: (text) => call(text === undefined ? first : withText(text), ...rest),
          sendAsObject: () =>
            call({ text: config.text, values: config.values, rowMode: config.rowMode, types: config.types }, ...rest),
          sendOwn: call,
          reenter: (sql) => Object(this).query(sql),
        });
      },
  );
}

export function wrapNewRunners({ driver }: DataSource, change: (runner: QueryRunner) => unknown): () => void {
  return replace(
    driver,
    'createQueryRunner',
    (create) =>
      function (this: object, ...args) {
        const runner = create.apply(this, args) as QueryRunner;
        change(runner);
        return runner;
      },
  );
}

const ON_CLASSES: Record<string, (dataSource: DataSource, wrapper: Wrapper) => () => void> = {
  runner: (_, wrapper) => wrapQuery(PostgresQueryRunner.prototype, wrapper),
  driver: (dataSource, wrapper) => wrapNewRunners(dataSource, (runner) => wrapQuery(runner, wrapper)),
  client: ({ options }, wrapper) => wrapQuery(options.extra.Client.prototype, wrapper),
};

/** The wrapper at each place and time. A wrapper of the driver cannot reach a transaction that is open already. */
export function placesOf(wrapper: Wrapper): [string, Neighbor][] {
  return [
    ...Object.entries(ON_CLASSES).flatMap(([target, wrap]): [string, Neighbor][] => {
      const install = (dataSource: DataSource) => onTestFinished(wrap(dataSource, wrapper));
      return [
        [`the ${target}, before the start`, { beforeStart: install }],
        [`the ${target}, after the start`, { afterStart: install }],
      ];
    }),
    ['the runner, in a transaction', { inTransaction: async (_, runner) => wrapQuery(runner, wrapper) }],
    [
      'the client, in a transaction',
      { inTransaction: async (_, runner) => wrapQuery(await runner.connect(), wrapper) },
    ],
  ];
}

/** Replaces methods of a runner with those of its class, as a test does that restores an earlier spy. */
const restoring = (...names: string[]): Neighbor => ({
  async inTransaction(_, runner) {
    for (const name of names) Reflect.deleteProperty(runner, name);
    return () => undefined;
  },
});

/** Above the library's own wrapper, such a ROLLBACK is the application's decision. commit-outcome.spec.ts covers that. */
const isOwnRollback = (does: string, place: string) =>
  does.endsWith('after an error') && place === 'the runner, in a transaction';

/** For each wrapper, one row for each place. */
const PLACED = Object.entries(WRAPPERS).map(([does, wrapper]) =>
  placesOf(wrapper)
    .filter(([place]) => !isOwnRollback(does, place))
    .map(([place, neighbor]): [string, Neighbor] => [`a wrapper that ${does} (${place})`, neighbor]),
);

/** Each wrapper at one place, and the places in turn. */
export const WRAPPER_ROWS: [string, Neighbor][] = [
  ...PLACED.flatMap((rows, wrapper) => rows.filter((_, place) => place === wrapper % rows.length)),
  [
    'a wrapper of the client whose comment differs each time',
    {
      inTransaction: async (_, runner) =>
        wrapQuery(await runner.connect(), ({ sql, send }) => send(`/* ${randomUUID()} */ ${sql}`)),
    },
  ],
  ["code that removes the wrappers of a runner's query()", { ...restoring('query'), hidesWrites: true }],
  ["code that removes the wrappers of a runner's commitTransaction()", restoring('commitTransaction')],
];

export const FURTHER_WRAPPER_ROWS = PLACED.flat().filter((row) => !WRAPPER_ROWS.includes(row));

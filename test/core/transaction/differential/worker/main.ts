import 'reflect-metadata';
import assert from 'node:assert';
import { AsyncResource } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import type { Pool } from 'pg';
import type { EntityManager } from 'typeorm';
import { eventually } from '../../../../support/eventually.js';
import {
  type Connection,
  keyOf,
  type Mode,
  type Observation,
  type ObservedError,
  type Report,
  type Setup,
  STYLES_OF_SETUP,
  type StyleName,
} from '../observation.js';
import { connect, startApplication } from './application.js';
import { Database } from './database.js';
import { type Context, injectedFrom, OPERATIONS } from './operations.js';
import { STYLES } from './styles.js';

// Runs every operation in every style of one setup, and prints a Report as one line of JSON.

const [adminUrl, url, setup, firstMode] = process.argv.slice(2) as [string, string, Setup, Mode];
const hasLibrary = firstMode !== 'without the library';
Error.stackTraceLimit = 100;

const report: Report = { observations: {}, warnings: [] };
let currentKey = 'startup';
let onStatement: ((sql: string, backend: number) => void) | undefined;

const dataSource = await connect(url, setup, (sql, _parameters, runner) =>
  onStatement?.(sql, Object(runner).databaseConnection?.processID),
);
const database = new Database(adminUrl);
await database.prepare();
const warn = (message: unknown) => report.warnings.push({ key: currentKey, message: String(message) });
const logger = { log: () => undefined, warn, error: warn };
const { injected, call } = await startApplication(dataSource, { setup, hasLibrary, logger });
const inAnotherRequest = AsyncResource.bind(<Result>(work: () => Promise<Result>) => work());

for (const mode of hasLibrary ? ([firstMode, 'in a call'] as const) : [firstMode]) {
  for (const style of STYLES_OF_SETUP[setup]) {
    for (const [name, operation] of Object.entries(OPERATIONS)) {
      currentKey = keyOf(mode, style, name);
      report.observations[currentKey] = {
        commit: await observe(mode, style, operation, () => undefined),
        rollback: await observe(mode, style, operation, () => Promise.reject(new Error('the application failed'))),
      };
    }
  }
}
process.stdout.write(`${JSON.stringify(report)}\n`, () => process.exit());

async function observe(
  mode: Mode,
  style: StyleName,
  operation: (context: Context) => Promise<unknown>,
  end: () => unknown,
): Promise<Observation> {
  const backends = new Map<number | undefined, Connection>();
  const statements: Observation['statements'][number][] = [];
  let outcome: Pick<Observation, 'result' | 'stackHasCaller'> = {};

  async function callOperation(context: Context): Promise<void> {
    onStatement = (sql, backend) => statements.push({ connection: backends.get(backend) ?? 'pool', sql });
    try {
      outcome = { result: withoutTimes(await operation(context)) };
    } catch (error) {
      outcome = { stackHasCaller: String(Object(error).stack).includes(callOperation.name) };
      throw error;
    } finally {
      onStatement = undefined;
    }
  }
  const inStyle = () =>
    STYLES[style](dataSource, async (manager, tenant) => {
      const backend = await backendOf(manager);
      if (backend !== undefined && !backends.has(backend)) backends.set(backend, 'style');
      const countCommitted = (table: string) => database.count(table);
      await callOperation({ ...(tenant ? injectedFrom(tenant) : injected), manager, inAnotherRequest, countCommitted });
      await end();
    });
  const inCall = async () => {
    backends.set(await backendOf(dataSource.manager), 'call');
    await inStyle();
  };

  const error = await (mode === 'in a call' && call ? call(inCall) : inStyle()).then(() => undefined, describeError);
  await untilConnectionsAreReleased();
  statements.sort((one, other) => `${one.connection} ${one.sql}`.localeCompare(`${other.connection} ${other.sql}`));
  return { ...outcome, error, statements, stored: await database.takeChanges() };
}

async function backendOf({ queryRunner }: EntityManager): Promise<number | undefined> {
  return (await queryRunner?.connect())?.processID;
}

/** Work that follows a commit, such as that on the query cache, must not reach the next observation. */
async function untilConnectionsAreReleased(): Promise<void> {
  const { master, slaves } = Object(dataSource.driver);
  const isIdle = () => [master, ...slaves].every((pool: Pool) => pool.idleCount === pool.totalCount);
  await setImmediate();
  await eventually(() => assert(isIdle(), `A connection was not released: ${currentKey}`), { intervalMs: 1 });
}

function describeError({ name, message, code }: ObservedError): ObservedError {
  return { name, message, code };
}

function withoutTimes(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value ?? null).replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'a time'));
}

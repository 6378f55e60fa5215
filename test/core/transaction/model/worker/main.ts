import { setImmediate } from 'node:timers/promises';
import type { LogLevel } from '@nestjs/common';
import { SkippingClock } from '../../../../support/skipping-clock.js';
import type { ComparedProgram, Outcome } from '../compared/program.js';
import { ComparedRun } from '../compared/run.js';
import type { Program } from '../program.js';
import type { Trace } from '../trace.js';
import { Database } from './database.js';
import { Interpreter } from './interpreter.js';
import { Operations } from './operations.js';
import { countRetained, type RetentionScenario } from './retention.js';

// The process that runs the programs. It responds to each request of its parent with one message.

export type Request =
  { readonly program: Program } | { readonly compared: ComparedProgram } | { readonly scenario: RetentionScenario };

/** Below `databaseTimeoutMs`, so that the library's deadline does not hide a deadlock. */
const HANG_TIMEOUT_MS = 20_000;

const [url = '', mode] = process.argv.slice(2);
const database = await Database.connect(url);
const { dataSource } = database;
const logLevels: LogLevel[] = mode === 'with-library' ? ['error'] : [];
const library =
  mode === 'without-library' ? undefined : await (await import('./library.js')).loadLibrary(dataSource, logLevels);
await ComparedRun.prepare(database);
if (mode !== 'with-library') await SkippingClock.start(url);
const operations = new Operations(dataSource, library);
const unhandled: string[] = [];

async function runProgram(program: Program): Promise<Trace> {
  const interpreter = new Interpreter(operations);
  const hasSettled = await settlesInTime(interpreter.run(program));
  const incidents = hasSettled ? await database.findLeaks() : ['the program hangs'];
  const stored = await database.takeStored();
  await setImmediate();
  return { spans: interpreter.spans, stored, incidents: [...incidents, ...unhandled.splice(0)] };
}

async function runCompared(program: ComparedProgram): Promise<Outcome> {
  const run = new ComparedRun(database, library);
  const hasSettled = await settlesInTime(run.run(program));
  const incidents = hasSettled ? await database.findLeaks() : ['the program hangs'];
  const outcome = await run.outcome();
  await setImmediate();
  return { ...outcome, incidents: [...incidents, ...outcome.incidents, ...unhandled.splice(0)] };
}

function settlesInTime(work: Promise<void>): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, HANG_TIMEOUT_MS, false);
    work.then(() => resolve(true), reject).finally(() => clearTimeout(timer));
  });
}

function respond(request: Request): Promise<Trace | Outcome | number> {
  if ('compared' in request) return runCompared(request.compared);
  return 'program' in request ? runProgram(request.program) : countRetained(dataSource, request.scenario);
}

function crash(error: unknown): never {
  process.stderr.write(`${error instanceof Error ? error.stack : error}\n`);
  process.exit(1);
}

process.on('unhandledRejection', (reason) => unhandled.push(`unhandled rejection: ${reason}`));
process.on('disconnect', () => process.exit());
process.on('message', (request: Request) => respond(request).then((response) => process.send?.(response), crash));
process.send?.('ready');

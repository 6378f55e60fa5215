import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import type { ComparedProgram, Outcome } from './compared/program.js';
import type { Program } from './program.js';
import type { Trace } from './trace.js';
import type { Request } from './worker/main.js';
import type { RetentionScenario } from './worker/retention.js';

/**
 * Compiles the worker into a folder of `project`, whose TypeORM, Nest and library it then imports.
 *
 * @returns the path of its entry.
 */
export async function compileWorker(project: string): Promise<string> {
  const dir = join(project, '.tmp/transaction-model');
  await build({
    input: fileURLToPath(new URL('worker/main.ts', import.meta.url)),
    platform: 'node',
    external: /^(@nestjs\/|nestjs-transactional-outbox|class-validator$|typeorm$|pg$|reflect-metadata$)/,
    tsconfig: false,
    transform: { decorator: { legacy: true } },
    output: { dir },
  });
  return join(dir, 'main.js');
}

interface Started {
  readonly child: ChildProcess;
  readonly database: TestDatabase;
}

/** Runs programs in another process, because the library patches TypeORM for good. Starts on first use. */
export class WorkerProcess {
  private started: Started | undefined;

  constructor(
    private readonly entry: string,
    private readonly mode: 'with-library' | 'with-skipping-clock' | 'without-library',
  ) {}

  async run(program: Program): Promise<Trace> {
    const trace = await this.request<Trace>({ program });
    if (trace.incidents.length > 0) await this.stop();
    return trace;
  }

  async runCompared(compared: ComparedProgram): Promise<Outcome> {
    const outcome = await this.request<Outcome>({ compared });
    if (outcome.incidents.length > 0) await this.stop();
    return outcome;
  }

  countRetained(scenario: RetentionScenario): Promise<number> {
    return this.request({ scenario });
  }

  async stop(): Promise<void> {
    if (this.started === undefined) return;
    const { child, database } = this.started;
    this.started = undefined;
    if (child.kill('SIGKILL')) await once(child, 'exit');
    await database.drop();
  }

  private async request<Response>(request: Request): Promise<Response> {
    try {
      const { child } = this.started ?? (await this.start());
      child.send(request);
      return await nextMessage<Response>(child);
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  private async start(): Promise<Started> {
    const database = await createMigratedDatabase();
    // pg deprecates concurrent queries on one client, which the programs send on purpose.
    const child = fork(this.entry, [database.url, this.mode], {
      execArgv: ['--expose-gc', '--no-deprecation'],
      silent: true,
    });
    for (const output of [child.stdout, child.stderr]) output?.on('data', (chunk) => process.stderr.write(chunk));
    this.started = { child, database };
    await nextMessage(child);
    return this.started;
  }
}

function nextMessage<Message>(child: ChildProcess): Promise<Message> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number | null) => reject(new Error(`The worker exited with code ${code}.`));
    child.once('exit', onExit);
    child.once('message', (message: Message) => {
      child.off('exit', onExit);
      resolve(message);
    });
  });
}

import { inspect } from 'node:util';
import { Command, CommanderError } from 'commander';
import { ConfigurationError, OutboxError } from '../core/support/errors.js';
import { describeError } from '../core/support/log-text.js';
import { addRelay } from '../wal/cli/relay.js';
import type { CommandContext } from './command.js';
import { addBackfill } from './commands/backfill.js';
import { addDeadLetters } from './commands/dead-letters.js';
import { addEndpoints, addPauseAndResume } from './commands/destinations.js';
import { addDoctor } from './commands/doctor.js';
import { addErase } from './commands/erase.js';
import { addEvents } from './commands/events.js';
import { addFailures } from './commands/failures.js';
import { addInbox } from './commands/inbox.js';
import { addInit } from './commands/init.js';
import { addKeys } from './commands/keys.js';
import { addRepair, addRetention } from './commands/maintenance.js';
import { addOperations } from './commands/operations.js';
import { addReplay } from './commands/replay.js';
import { addRetire } from './commands/retire.js';
import { addMigrate, addSql } from './commands/schema.js';
import { addStatus } from './commands/status.js';
import { CliError, escaping, type Terminal } from './terminal.js';

const EXIT_CODES = `
Exit codes: 0 success, 1 failure or a problem found, 2 invalid arguments or configuration.`;

/** @returns the exit code. Never rejects. */
export async function runProgram(args: readonly string[], given: Terminal): Promise<number> {
  const terminal = escaping(given);
  let hasProblem = false;
  const program = new Command('outbox')
    .description('inspect and manage an outbox and its inbox')
    .exitOverride()
    .configureOutput({ writeOut: terminal.out, writeErr: (text) => terminal.log(text.trimEnd()) })
    .showHelpAfterError('Use --help for usage.')
    .addHelpText('after', EXIT_CODES);
  const cli: CommandContext = {
    program,
    terminal,
    onProblem: () => {
      hasProblem = true;
    },
  };
  for (const add of COMMANDS) add(cli);
  try {
    await program.parseAsync(args, { from: 'user' });
    return hasProblem ? 1 : 0;
  } catch (error) {
    const { message, exitCode } = explain(error);
    if (message !== undefined) terminal.log(`outbox: ${message}`);
    if (message !== undefined && args.includes('--verbose')) terminal.log(inspect(error));
    return exitCode;
  }
}

const COMMANDS: readonly ((cli: CommandContext) => void)[] = [
  addInit,
  addStatus,
  addDoctor,
  addEvents,
  addFailures,
  addEndpoints,
  addDeadLetters,
  addKeys,
  addReplay,
  addBackfill,
  addPauseAndResume,
  addRetire,
  addRelay,
  addOperations,
  addInbox,
  addErase,
  addRetention,
  addRepair,
  addMigrate,
  addSql,
];

interface Explanation {
  /** Undefined if Commander has already printed it. */
  readonly message: string | undefined;
  readonly exitCode: 0 | 1 | 2;
}

export function explain(error: unknown): Explanation {
  // Commander has already printed the error or the help.
  if (error instanceof CommanderError) return { message: undefined, exitCode: error.exitCode === 0 ? 0 : 2 };
  if (error instanceof CliError) return { message: error.message, exitCode: error.exitCode };
  if (error instanceof ConfigurationError) return { message: error.message, exitCode: 2 };
  if (error instanceof OutboxError) return { message: `${error.message}${causeOf(error)}`, exitCode: 1 };
  return { message: `command failed: ${describeError(error)}. Use --verbose for a stack trace.`, exitCode: 1 };
}

function causeOf({ cause }: OutboxError): string {
  return cause === undefined ? '' : ` (${describeError(cause)})`;
}

import { Command } from 'commander';
import { addRelay } from '../wal/cli/relay.js';
import type { Shelf } from './command.js';
import { addDeadLetters } from './commands/dead-letters.js';
import { addDoctor } from './commands/doctor.js';
import { addEndpoints } from './commands/endpoints.js';
import { addErase } from './commands/erase.js';
import { addEvents } from './commands/events.js';
import { addFailures } from './commands/failures.js';
import { addInbox } from './commands/inbox.js';
import { addInit } from './commands/init.js';
import { addKeys } from './commands/keys.js';
import { addMigrate } from './commands/migrate.js';
import { addOperations } from './commands/operations.js';
import { addPauseAndResume } from './commands/pause.js';
import { addRepair } from './commands/repair.js';
import { addReplay } from './commands/replay.js';
import { addRetention } from './commands/retention.js';
import { addSql } from './commands/sql.js';
import { addStatus } from './commands/status.js';
import { describeTrace, explain } from './explain.js';
import type { Terminal } from './terminal.js';

const EXIT_CODES = `
Exit codes: 0 success, 1 failure or a problem found, 2 invalid arguments or configuration.`;

/** @returns the exit code. Never rejects. */
export async function runProgram(args: readonly string[], terminal: Terminal): Promise<number> {
  let isWrong = false;
  const program = new Command('outbox')
    .description('inspect and manage an outbox and its inbox')
    .exitOverride()
    .configureOutput({ writeOut: terminal.out, writeErr: (text) => terminal.say(text.trimEnd()) })
    .showHelpAfterError('Use --help for usage.')
    .addHelpText('after', EXIT_CODES);
  const shelf: Shelf = {
    program,
    terminal,
    onWrong: () => {
      isWrong = true;
    },
  };
  for (const add of COMMANDS) add(shelf);
  try {
    await program.parseAsync(args, { from: 'user' });
    return isWrong ? 1 : 0;
  } catch (error) {
    const { sentence, exitCode } = explain(error);
    if (sentence !== undefined) terminal.say(`outbox: ${sentence}`);
    if (sentence !== undefined && args.includes('--verbose')) terminal.say(describeTrace(error));
    return exitCode;
  }
}

const COMMANDS: readonly ((shelf: Shelf) => void)[] = [
  addInit,
  addStatus,
  addDoctor,
  addEvents,
  addFailures,
  addEndpoints,
  addDeadLetters,
  addKeys,
  addReplay,
  addPauseAndResume,
  addRelay,
  addOperations,
  addInbox,
  addErase,
  addRetention,
  addRepair,
  addMigrate,
  addSql,
];

import 'reflect-metadata';
import { ConsoleLogger, Logger } from '@nestjs/common';
import { printable } from '../core/support/log-text.js';
import { runProgram } from './program.js';
import { processTerminal } from './terminal.js';

/** Logs to standard error, so that warnings from a configuration file do not corrupt JSON output. */
class StandardErrorLogger extends ConsoleLogger {
  override warn(message: unknown): void {
    process.stderr.write(`warning: ${printable(String(message))}\n`);
  }
}

Logger.overrideLogger(new StandardErrorLogger());
const exitCode = await runProgram(process.argv.slice(2), processTerminal());
// Exit explicitly after flushing the output, because a configuration file may have left handles open.
process.stdout.write('', () => process.exit(exitCode));

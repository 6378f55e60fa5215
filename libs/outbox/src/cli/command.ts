import type { Command } from 'commander';
import { strayCharacterWarnings } from './arguments.js';
import { type Access, type ConnectionOptions, Session } from './session.js';
import { type Terminal, toJson } from './terminal.js';

/** The output of a command: `data` with --json, and otherwise `text`. */
export interface CommandResult {
  readonly data: unknown;
  readonly text: string;
  /** Makes the exit code 1. */
  readonly hasProblem?: boolean;
}

interface OutputOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
}

interface CommonOptions extends ConnectionOptions, OutputOptions {}

export interface Invocation<Options> {
  readonly session: Session;
  readonly options: Options & CommonOptions;
  readonly args: readonly string[];
  readonly terminal: Terminal;
}

type CommandAction<Options> = (call: Invocation<Options>) => Promise<CommandResult>;

export interface CommandContext {
  readonly program: Command;
  readonly terminal: Terminal;
  readonly onProblem: () => void;
}

/** Adds a command that uses the database. Its connection is closed even if it fails. */
export function addCommand<Options>(
  cli: CommandContext,
  parent: Command,
  syntax: string,
  description: string,
  action: CommandAction<Options>,
): Command {
  const { terminal } = cli;
  const command: Command = addLocalCommand<Options & ConnectionOptions>(
    cli,
    parent,
    syntax,
    description,
    async (options, _terminal, args) => {
      for (const warning of strayCharacterWarnings(options)) terminal.log(warning);
      const session = await Session.begin(options, terminal, accessOf(command));
      try {
        return await action({ session, options, args, terminal });
      } finally {
        await session.end();
      }
    },
  );
  return command
    .option(
      '--config <file>',
      'configuration or TypeORM data source (default: outbox.config.js, .mjs or .cjs in this directory)',
    )
    .option('--dotenv <file>', 'environment variables (default: .env, without a configuration file or a URL)')
    .option('--url <url>', 'database URL; overrides the configuration (default: DATABASE_URL)')
    .option('--schema <name>', 'schema of the tables; overrides the configuration');
}

/** Every command that writes has `--dry-run`, from `withChange`. */
function accessOf(command: Command): Access {
  const canWrite = command.options.some(({ long }) => long === '--dry-run');
  return canWrite && command.getOptionValue('dryRun') !== true ? 'write' : 'read';
}

/** Adds a command that needs no database. */
export function addLocalCommand<Options>(
  { terminal, onProblem }: CommandContext,
  parent: Command,
  syntax: string,
  description: string,
  action: (options: Options & OutputOptions, terminal: Terminal, args: readonly string[]) => Promise<CommandResult>,
): Command {
  return parent
    .command(syntax)
    .description(description)
    .option('--json', 'print one JSON document')
    .option('--verbose', 'print stack traces')
    .action(async (...given: unknown[]) => {
      // Commander passes the command last. Its arguments are strings or arrays of strings.
      const command = given.at(-1) as Command;
      const options = command.opts<Options & OutputOptions>();
      const result = await action(options, terminal, (command.processedArgs as string[]).flat());
      terminal.out(options.json ? toJson(result.data) : `${result.text}\n`);
      if (result.hasProblem) onProblem();
    });
}

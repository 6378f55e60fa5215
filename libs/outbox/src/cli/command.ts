import type { Command } from 'commander';
import { strayCharacterWarnings } from './arguments.js';
import { toJson } from './print/format.js';
import { type Access, type ConnectionOptions, Session } from './session.js';
import type { Terminal } from './terminal.js';

/** What a command found or did: once for machines, once for people. */
export interface CommandResult {
  /** One JSON document. */
  readonly data: unknown;
  readonly text: string;
  /** True when something is wrong with what was looked at: exit code 1. */
  readonly hasProblem?: boolean;
}

interface OutputOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
}

export interface CommonOptions extends ConnectionOptions, OutputOptions {}

/** One call of a command. */
export interface Invocation<Options> {
  readonly session: Session;
  readonly options: Options & CommonOptions;
  /** What stands behind the command without a dash. */
  readonly args: readonly string[];
  readonly terminal: Terminal;
}

export type CommandAction<Options> = (call: Invocation<Options>) => Promise<CommandResult>;

/** Where commands are added, and what they have in common. */
export interface CommandContext {
  readonly program: Command;
  readonly terminal: Terminal;
  /** Told when an answer says that something is wrong. */
  readonly onProblem: () => void;
}

/** Adds a command that answers, and lets go of its connection whatever happens. */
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
    .option('--dotenv <file>', 'environment variables (default: .env, if nothing else selects a database)')
    .option('--url <url>', 'database URL; overrides the configuration (default: DATABASE_URL)')
    .option('--schema <name>', 'schema of the tables; overrides the configuration');
}

/** Every command that writes has `--dry-run`, from `withChange`. */
function accessOf(command: Command): Access {
  const canWrite = command.options.some(({ long }) => long === '--dry-run');
  return canWrite && command.getOptionValue('dryRun') !== true ? 'write' : 'read';
}

/** Adds a command that answers without a database. */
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
      // The parser hands the command over last; its arguments are text, or lists of text.
      const command = given.at(-1) as Command;
      const options = command.opts<Options & OutputOptions>();
      const result = await action(options, terminal, (command.processedArgs as string[]).flat());
      terminal.out(options.json ? toJson(result.data) : `${result.text}\n`);
      if (result.hasProblem) onProblem();
    });
}

import type { Command } from 'commander';
import type { Answer } from './answer.js';
import { moment, strayCharacterWarnings, wholeNumber } from './arguments.js';
import { UsageError } from './cli-error.js';
import { toJson } from './print/json.js';
import { type Access, type ConnectionOptions, Session } from './session.js';
import type { Terminal } from './terminal.js';

const FILTER_FLAGS = [
  'destination',
  'endpoint',
  'consumer',
  'type',
  'state',
  'cause',
  'aggregate-type',
  'aggregate-id',
  'correlation-id',
  'causation-id',
  'created-before',
  'created-after',
  'emitted-before',
  'emitted-after',
];

interface AnswerOptions {
  readonly json?: boolean;
  readonly verbose?: boolean;
}

export interface CommonOptions extends ConnectionOptions, AnswerOptions {}

/** One call of a command. */
export interface Call<Options> {
  readonly session: Session;
  readonly options: Options & CommonOptions;
  /** What stands behind the command without a dash. */
  readonly args: readonly string[];
  readonly terminal: Terminal;
}

export type Work<Options> = (call: Call<Options>) => Promise<Answer>;

/** Where commands are added, and what they have in common. */
export interface Shelf {
  readonly program: Command;
  readonly terminal: Terminal;
  /** Told when an answer says that something is wrong. */
  readonly onWrong: () => void;
}

/** Adds a command that answers, and lets go of its connection whatever happens. */
export function addCommand<Options>(
  shelf: Shelf,
  parent: Command,
  syntax: string,
  description: string,
  work: Work<Options>,
): Command {
  const { terminal } = shelf;
  const command: Command = addLocalCommand<Options & ConnectionOptions>(
    shelf,
    parent,
    syntax,
    description,
    async (options, _terminal, args) => {
      for (const warning of strayCharacterWarnings(options)) terminal.say(warning);
      const session = await Session.begin(options, terminal, accessOf(command));
      try {
        return await work({ session, options, args, terminal });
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
  { terminal, onWrong }: Shelf,
  parent: Command,
  syntax: string,
  description: string,
  work: (options: Options & AnswerOptions, terminal: Terminal, args: readonly string[]) => Promise<Answer>,
): Command {
  return parent
    .command(syntax)
    .description(description)
    .option('--json', 'print one JSON document')
    .option('--verbose', 'print stack traces')
    .action(async (...given: unknown[]) => {
      // The parser hands the command over last; its arguments are text, or lists of text.
      const command = given.at(-1) as Command;
      const options = command.opts<Options & AnswerOptions>();
      const answer = await work(options, terminal, (command.processedArgs as string[]).flat());
      terminal.out(options.json ? toJson(answer.data) : `${answer.text}\n`);
      if (answer.isWrong) onWrong();
    });
}

/** For a command that changes something which is written down. */
export function withRecordedChange(command: Command): Command {
  return withChange(command)
    .option('--reason <text>', 'reason for the audit log')
    .option('--by <name>', 'operator for the audit log (default: user@host)');
}

export function withChange(command: Command): Command {
  for (const flag of FILTER_FLAGS) rejectSecondValue(command, flag);
  return command.option('--yes', 'skip the confirmation').option('--dry-run', 'preview the change');
}

/** The parser would keep only the last value, and the change would ignore the others. */
function rejectSecondValue(command: Command, flag: string): void {
  const values = new Set<string>();
  command.on(`option:${flag}`, (value: string) => {
    values.add(value);
    if (values.size === 1) return;
    throw new UsageError(`--${flag} accepts one value. Run the command once for each. Nothing was changed.`);
  });
}

export function withLimit(command: Command): Command {
  return command.option('--limit <count>', 'maximum number of results', wholeNumber(1, 10_000), 100);
}

export function withRate(command: Command): Command {
  return command.option('--per-second <count>', 'maximum events per second', wholeNumber(1, 10_000));
}

export function withAggregate(command: Command): Command {
  return command
    .option('--destination <name>', 'filter by destination')
    .option('--aggregate-type <type>', 'filter by aggregate type')
    .option('--aggregate-id <id>', 'filter by aggregate id');
}

export function withEndpoint(command: Command): Command {
  return command.option('--endpoint <label>', 'filter by the label of an endpoint');
}

export function withTimes(command: Command, verb: string): Command {
  return command
    .option(`--${verb}-before <time>`, `${verb} before this time, such as "2026-01-31 10:00" (UTC) or "2h ago"`, moment)
    .option(`--${verb}-after <time>`, `${verb} at or after this time`, moment);
}

export function withAll(command: Command): Command {
  return command.option('--all', 'select everything that exists now');
}

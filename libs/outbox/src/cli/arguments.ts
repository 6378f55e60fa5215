import { type Command, InvalidArgumentError } from 'commander';
import { CONDITIONS } from '../core/manual-changes/filters.js';
import { parseDuration, parseTime } from '../operations/input/parse-time.js';
import { InvalidInput, parseCount } from '../operations/input/typed-text.js';
import { UsageError } from './terminal.js';

export function wholeNumber(min: number, max: number): (text: string) => number {
  return optionParser((text) => parseCount(text, min, max));
}

export const durationMs: (text: string) => number = optionParser(parseDuration);

export const moment: (text: string) => Date = optionParser(parseTime);

/** Warns about quotes and whitespace in filter values. They cannot be stripped, because any text is a valid value. */
export function strayCharacterWarnings(options: object): string[] {
  return Object.entries(options)
    .filter(([name]) =>
      ['aggregateId', 'aggregateType', 'type', 'endpoint', 'consumer', 'correlationId', 'causationId'].includes(name),
    )
    .flatMap(([, value]) => value)
    .filter((value) => /^$|^[\s"'“‘]|[\s"'”’]$|\p{Cf}/u.test(String(value)))
    .map((value) => `Warning: ${JSON.stringify(value)} is matched exactly, including any quotes and whitespace.`);
}

/** Commander prints the message with the flag and its value; the exit code is 2. */
function optionParser<Value>(parse: (text: string) => Value): (text: string) => Value {
  return (text) => {
    try {
      return parse(text);
    } catch (error) {
      throw error instanceof InvalidInput ? new InvalidArgumentError(`It ${error.message}`) : error;
    }
  };
}

interface ChangeFlags {
  /** Conditions for which the command collects several values. */
  readonly repeatable?: readonly string[];
}

export function withRecordedChange(command: Command, flags?: ChangeFlags): Command {
  return withChange(command, flags)
    .option('--reason <text>', 'reason for the audit log')
    .option('--by <name>', 'operator for the audit log (default: user@host)');
}

export function withChange(command: Command, { repeatable = [] }: ChangeFlags = {}): Command {
  const single = Object.keys(CONDITIONS).filter((key) => !repeatable.includes(key));
  for (const key of single) rejectSecondValue(command, key.replaceAll(/[A-Z]/g, '-$&').toLowerCase());
  return command.option('--yes', 'skip the confirmation').option('--dry-run', 'preview the change');
}

/** Rejects a flag with two values. Commander would keep only the last, and the change would ignore the others. */
function rejectSecondValue(command: Command, flag: string): void {
  const values = new Set<string>();
  command.on(`option:${flag}`, (value: string) => {
    values.add(value);
    if (values.size === 1) return;
    throw new UsageError(`--${flag} accepts one value. Run the command once for each. Nothing was changed.`);
  });
}

export type Limit = { readonly limit: number };

export function withLimit(command: Command): Command {
  return command.option('--limit <count>', 'maximum number of results', wholeNumber(1, 10_000), 100);
}

export function withRate(command: Command): Command {
  return command.option('--per-second <count>', 'maximum events per second', wholeNumber(1, 10_000));
}

export interface Repeats {
  readonly allowRepeats?: boolean;
  readonly dedupeWindow?: number;
}

export function withRepeats(command: Command): Command {
  return command
    .option('--allow-repeats', 'also send delivered events that are older than the dedupe window')
    .option(
      '--dedupe-window <duration>',
      "the destination's (default: that of the configured inbox, or 30d)",
      durationMs,
    );
}

export interface OutOfOrder {
  readonly allowOutOfOrder?: boolean;
}

export function withOutOfOrder(command: Command): Command {
  return command.option('--allow-out-of-order', 'also apply events that newer ones of their aggregate have passed');
}

export function withAll(command: Command): Command {
  return command.option('--all', 'select everything that exists now');
}

import type { Command } from 'commander';
import { dedupeWarning } from '../operations/dedupe-warning.js';
import { durationMs } from './arguments.js';
import type { Call } from './command.js';

export interface DedupeWindowOptions {
  readonly dedupeWindow?: number;
}

export function withDedupeWindow(command: Command): Command {
  return command.option(
    '--dedupe-window <duration>',
    'warn about older events (default: that of the configured inbox, or 30d)',
    durationMs,
  );
}

/** Writes to standard error, so that the warning also appears with --yes and --json. */
export function warnAboutAge(
  { session, options, terminal }: Pick<Call<DedupeWindowOptions>, 'session' | 'options' | 'terminal'>,
  times: readonly (Date | undefined)[],
): void {
  const warning = dedupeWarning(times, options.dedupeWindow ?? session.config?.inbox?.dedupeWindowMs);
  if (warning !== undefined) terminal.say(warning);
}

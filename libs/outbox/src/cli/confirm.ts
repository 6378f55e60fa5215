import { hostname, userInfo } from 'node:os';
import type { ManualChange } from '../core/manual-changes/manual-change.js';
import type { CommandResult } from './command.js';
import { Failure, type Terminal, UsageError } from './terminal.js';

export interface ChangeOptions {
  readonly yes?: boolean;
  readonly dryRun?: boolean;
}

export interface RecordedChangeOptions extends ChangeOptions {
  readonly by?: string;
  readonly reason?: string;
}

interface Plan {
  /** A sentence: `Redrive 3 dead letters.` */
  readonly summary: string;
  /** Printed before the confirmation prompt. */
  readonly details?: string;
  /** The JSON output of a dry run. */
  readonly data: object;
}

/**
 * Performs a change once it is confirmed at the prompt or with --yes. A dry run returns only the plan.
 *
 * @throws UsageError without a terminal or --yes; Failure if the operator declines. Nothing is changed in either case.
 */
export async function runConfirmed(
  plan: Plan,
  { yes, dryRun }: ChangeOptions,
  terminal: Terminal,
  perform: () => Promise<CommandResult>,
): Promise<CommandResult> {
  const details = plan.details === undefined ? '' : `${plan.details}\n\n`;
  if (dryRun) return { data: { dryRun: true, ...plan.data }, text: `${details}Dry run: ${plan.summary}` };
  if (yes) return perform();
  if (details !== '') terminal.log(details.trimEnd());
  if (!terminal.isInteractive) {
    throw new UsageError(`${plan.summary} Pass --yes to confirm without a terminal. Nothing was changed.`);
  }
  if (!(await terminal.ask(`${plan.summary} Continue?`))) throw new Failure('Nothing was changed.');
  return perform();
}

/** @throws UsageError without a reason. A dry run needs none. */
export function manualChangeOf({ by, reason, dryRun }: RecordedChangeOptions): ManualChange {
  if (!reason?.trim() && !dryRun) {
    throw new UsageError('--reason is missing: the audit log requires it. Nothing was changed.');
  }
  return { by: by ?? defaultOperator(), reason: reason ?? 'dry run' };
}

function defaultOperator(): string {
  return `${userNameOrId()}@${hostname()}`.slice(0, 200);
}

/** In a container the user may have no name. */
function userNameOrId(): string {
  try {
    return userInfo().username;
  } catch {
    return `uid ${process.getuid?.() ?? 'unknown'}`;
  }
}

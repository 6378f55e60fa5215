import type { Examined } from './examined.js';

export type FindingStatus = 'ok' | 'warning' | 'problem';

/** What a check says. `advice` is what to do about it, undefined when all is well. */
export interface CheckResult {
  readonly status: FindingStatus;
  readonly found: string;
  readonly advice?: string;
}

export interface Finding extends CheckResult {
  /** Name of the check. */
  readonly check: string;
}

/** One question to the configuration and the live database. It changes nothing. */
export interface Check {
  readonly name: string;
  /** Whether it is asked at every start: then it takes a millisecond, whatever the tables hold. */
  readonly runsAtStartup: boolean;
  /** True if it reads settings, statistics or slots that a standby does not share with its primary. */
  readonly needsPrimary?: boolean;
  /** Undefined when the question does not arise. */
  readonly inspect: (examined: Examined) => CheckResult | undefined | Promise<CheckResult | undefined>;
}

export function ok(found: string): CheckResult {
  return { status: 'ok', found };
}

/** It works, and will not for ever, or not in the case of need. */
export function warning(found: string, advice: string): CheckResult {
  return { status: 'warning', found, advice };
}

/** Events are lost, doubled or kept back, or will be. */
export function problem(found: string, advice: string): CheckResult {
  return { status: 'problem', found, advice };
}

import type { Examined } from './examined.js';

type FindingStatus = 'ok' | 'warning' | 'problem';

/** `advice` is undefined if the status is `ok`. */
export interface CheckResult {
  readonly status: FindingStatus;
  readonly found: string;
  readonly advice?: string;
}

export interface Finding extends CheckResult {
  readonly check: string;
}

/** A read-only check of the configuration and the live database. */
export interface Check {
  readonly name: string;
  /** A startup check must take about a millisecond, whatever the size of the tables. */
  readonly runsAtStartup: boolean;
  /** True if it reads settings, statistics or slots that a standby does not share with its primary. */
  readonly needsPrimary?: boolean;
  /** Returns undefined if the check does not apply. */
  readonly inspect: (examined: Examined) => CheckResult | undefined | Promise<CheckResult | undefined>;
}

export function ok(found: string): CheckResult {
  return { status: 'ok', found };
}

/** Delivery works now, but may fail later or during an incident. */
export function warning(found: string, advice: string): CheckResult {
  return { status: 'warning', found, advice };
}

/** Events are, or will be, lost, duplicated or held back. */
export function problem(found: string, advice: string): CheckResult {
  return { status: 'problem', found, advice };
}

import { ConfigurationError } from '../support/errors.js';

const LONGEST_NAME = 200;
const LONGEST_REASON = 1000;

/** The operator and the reason for a change, which are recorded in the audit log. */
export interface ManualChange {
  /** 1 to 200 characters. */
  readonly by: string;
  /** 1 to 1,000 characters. */
  readonly reason: string;
}

/**
 * Limits a change to what an operator was shown. The audit log still records the filter.
 *
 * @inline
 */
export interface Confirmed {
  /** @internal Delivery ids. */
  readonly confirmedIds?: readonly string[];
}

/** The deliveries affected by an operator action. */
export interface ChangedDeliveries {
  readonly count: number;
  readonly destinations: readonly string[];
}

/** Attributes an automatic change to the WAL relay. */
export function byTheRelay(reason: string): ManualChange {
  return { by: 'the relay', reason };
}

/** The actor, reason and details of an audit entry, as positional values. */
export function operationValues({ by, reason }: ManualChange, details: object): readonly [string, string, string] {
  return [by, reason, JSON.stringify(details)];
}

/** The rate of an action as its audit entry stores it, so that the end of a pause can apply it again. Zero is no limit. */
export function rateOf(perSecond: number): { readonly spacingMs?: number } {
  return perSecond === 0 ? {} : { spacingMs: 1000 / perSecond };
}

/** Sums rows that each have a `destination` and a `count`. */
export function changedIn(rows: readonly { readonly [column: string]: unknown }[]): ChangedDeliveries {
  return {
    count: rows.reduce((sum, { count }) => sum + Number(count), 0),
    destinations: rows.map(({ destination }) => String(destination)),
  };
}

/** @throws ConfigurationError unless the change has an operator and a reason for the audit log. */
export function checkChange(action: string, change: ManualChange): void {
  checkText(action, 'by', 'who makes the change', change?.by, LONGEST_NAME);
  checkText(action, 'reason', 'why the change is made', change?.reason, LONGEST_REASON);
}

function checkText(action: string, field: string, meaning: string, text: unknown, longest: number): void {
  if (typeof text === 'string' && text.trim() !== '' && text.length <= longest && !text.includes('\u0000')) return;
  throw new ConfigurationError(
    `${action}() must record ${meaning}: "${field}" must be a string of 1 to ${longest} characters. Nothing was changed.`,
  );
}

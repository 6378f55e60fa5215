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

/** What the reader of the WAL does without being asked. */
export function byTheRelay(reason: string): ManualChange {
  return { by: 'the relay', reason };
}

/** The values of `record-operation`: who, why, and what was asked for. */
export function operationValues({ by, reason }: ManualChange, details: object): readonly [string, string, string] {
  return [by, reason, JSON.stringify(details)];
}

/** From rows of a destination and its count each. */
export function changedIn(rows: readonly { readonly [column: string]: unknown }[]): ChangedDeliveries {
  return {
    count: rows.reduce((sum, { count }) => sum + Number(count), 0),
    destinations: rows.map(({ destination }) => String(destination)),
  };
}

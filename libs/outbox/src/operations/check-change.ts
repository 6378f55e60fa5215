import { EVENT_ID, ROW_ID } from '../core/manual-changes/check-filter.js';
import { ConfigurationError } from '../core/support/errors/startup-errors.js';

export { checkChange } from '../core/manual-changes/check-change.js';
export { checkFilter } from '../core/manual-changes/check-filter.js';

/** @throws ConfigurationError for an id that no delivery can have. */
export function checkDeliveryIds(ids: readonly string[] | undefined): void {
  refuseOther(ids, ROW_ID, 'not a delivery id; use the number shown in the list');
}

/** @throws ConfigurationError for an id that no event can have. */
export function checkEventIds(ids: readonly string[] | undefined): void {
  refuseOther(ids, EVENT_ID, 'not an event id; use a UUID');
}

function refuseOther(ids: readonly string[] | undefined, form: RegExp, problem: string): void {
  const wrong = ids?.find((id) => !form.test(id));
  if (wrong !== undefined) throw new ConfigurationError(`${JSON.stringify(wrong)} is ${problem}.`);
}

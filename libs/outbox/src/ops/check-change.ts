import { ConfigurationError } from '../errors/startup-errors.js';
import { EVENT_ID, ROW_ID } from '../store/audit/check-filter.js';

export { checkChange } from '../store/audit/check-change.js';
export { checkFilter } from '../store/audit/check-filter.js';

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

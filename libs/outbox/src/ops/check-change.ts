import { ConfigurationError } from '../errors/index.js';

export { checkChange } from '../store/audit/index.js';

const BIGINT = /^\d{1,19}$/;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** @throws ConfigurationError when a change by hand would reach everything there is. */
export function checkCondition(action: string, filter: object): void {
  if (Object.values(filter).some((condition) => condition !== undefined)) return;
  throw new ConfigurationError(
    `${action}() received an empty filter, which would select everything. Specify at least one condition.`,
  );
}

/** @throws ConfigurationError for an id that no delivery can have. */
export function checkDeliveryIds(ids: readonly string[] | undefined): void {
  refuseOther(ids, BIGINT, 'not a delivery id; use the number shown in the list');
}

/** @throws ConfigurationError for an id that no event can have. */
export function checkEventIds(ids: readonly string[] | undefined): void {
  refuseOther(ids, UUID, 'not an event id; use a UUID');
}

function refuseOther(ids: readonly string[] | undefined, form: RegExp, problem: string): void {
  const wrong = ids?.find((id) => !form.test(id));
  if (wrong !== undefined) throw new ConfigurationError(`${JSON.stringify(wrong)} is ${problem}.`);
}

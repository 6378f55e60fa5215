import { InboxRefusedError } from '../core/support/errors/inbox-errors.js';

/** Added to a Kafka record whose id header is repeated with another value, so that it is still rejected after parking. */
export const SECOND_ID_HEADER = 'kafka-second-id';

/** @throws InboxRefusedError (400) if the headers that carry the event id disagree. */
export function requireSingleId(ids: readonly (string | undefined)[]): void {
  const first = ids.find((id) => id !== undefined);
  if (ids.every((id) => id === undefined || id === first)) return;
  throw new InboxRefusedError(
    'the event id is ambiguous: the message has several id headers with different values.',
    400,
  );
}

/** Clients and proxies join the values of a repeated header with a comma and a space. The bound limits backtracking. */
const JOINED_COPIES = /^(.{1,1000}?)(?:, \1)+$/;

/** The id in the value of a header: `Z` for `Z, Z`. Any other value is an id as it is, also with commas. */
export function idInHeader(value: string): string {
  return JOINED_COPIES.exec(value)?.[1] ?? value;
}

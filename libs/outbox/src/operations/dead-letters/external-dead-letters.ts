import type { DestinationService } from '../destinations/destination.service.js';
import type { DeadLetterFilter, DeadLetterService } from './dead-letter.service.js';

/** What a discard takes from customers. */
export const CUSTOMERS_LOSE_MESSAGES =
  'Customers can still have such messages sent, for example by enabling their endpoint. After a discard, they cannot.';

/** The warning before a discard that selects messages for customers' endpoints. Undefined if it selects none. */
export async function warnOfCustomerMessages(
  { deadLetters, destinations }: { readonly deadLetters: DeadLetterService; readonly destinations: DestinationService },
  filter: DeadLetterFilter,
): Promise<string | undefined> {
  let count = 0;
  for (const destination of await destinations.listExternal()) {
    if ((filter.destination ?? destination) === destination)
      count += await deadLetters.count({ ...filter, destination });
  }
  if (count === 0) return undefined;
  const subject = count === 1 ? '1 of them is a message' : `${count} of them are messages`;
  return `${subject} for a customer's endpoint. ${CUSTOMERS_LOSE_MESSAGES}`;
}

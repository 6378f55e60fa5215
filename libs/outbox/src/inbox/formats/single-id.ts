import { InboxRefusedError } from '../../errors/index.js';

/** @throws InboxRefusedError (400) if the headers that carry the event id disagree. */
export function requireSingleId(ids: readonly (string | undefined)[]): void {
  const first = ids.find((id) => id !== undefined);
  if (ids.every((id) => id === undefined || id === first)) return;
  throw new InboxRefusedError(
    'the event id is ambiguous: the message has several id headers with different values.',
    400,
  );
}

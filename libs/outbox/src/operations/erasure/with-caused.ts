import type { CheckedErasure } from '../../core/manual-changes/erasure-request.js';
import type { ErasedEvents } from '../../core/manual-changes/event-erasure.js';

/** The events to erase, and what the result says about other events. */
export interface Selection {
  readonly ids: string[];
  readonly counts: Pick<ErasedEvents, 'caused' | 'causedLeft' | 'unattributed'>;
}

/**
 * Adds what the aggregate's `own` events caused, if the request says so, and otherwise only counts it.
 *
 * @param causedBy returns the events whose causation id is one of the given ids.
 */
export async function withCaused(
  { includeCaused }: CheckedErasure,
  own: string[],
  causedBy: (ids: readonly string[]) => Promise<string[]>,
): Promise<Selection> {
  const found = new Set(own);
  for (let causes = own; causes.length > 0; ) {
    causes = (await causedBy(causes)).filter((id) => !found.has(id));
    for (const id of causes) found.add(id);
    if (!includeCaused) break;
  }
  const count = found.size - own.length;
  if (count === 0) return { ids: own, counts: {} };
  return includeCaused ? { ids: [...found], counts: { caused: count } } : { ids: own, counts: { causedLeft: count } };
}

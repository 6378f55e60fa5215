import type { Confirmed, ManualChange } from '../../core/manual-changes/manual-change.js';
import type { Signal } from '../../core/support/runtime/signal.js';
import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import { checkChange, checkFilter } from '../check-change.js';
import { BLOCKED_KEY_FILTER } from '../health/conditions.js';
import type { BlockedKey, BlockedKeyFilter, BlockedKeyStore } from './blocked-key-store.js';

const MAX_LISTED = 10_000;

/** Lists and releases blocked aggregates. */
export class BlockedKeyService {
  constructor(
    private readonly store: BlockedKeyStore,
    /** Told the name of a destination that has work again. */
    private readonly emitted: Signal<string>,
  ) {}

  /**
   * Lists aggregates that are blocked by a dead letter or a retrying event, oldest first.
   *
   * @param options.limit 1 to 10,000, default 100.
   */
  list(filter: BlockedKeyFilter = {}, options: { readonly limit?: number } = {}): Promise<readonly BlockedKey[]> {
    return this.store.list(filter, wholeNumber('limit', options.limit, 100, 1, MAX_LISTED));
  }

  /**
   * Lets later events pass a dead letter, in order. The dead letter is kept, and arrives out of order if it is
   * redriven. To preserve the order, redrive or discard it with `DeadLetterService` instead.
   *
   * @param filter conditions, or an entry of `list()`.
   * @returns the number of released aggregates.
   * @throws ConfigurationError for an empty or invalid filter, or a change without a name or a reason.
   */
  async release(filter: BlockedKeyFilter, change: ManualChange, options: Confirmed = {}): Promise<number> {
    if (isListed(filter)) {
      const { destination, aggregateType, aggregateId, heldBy } = filter;
      return this.release({ destination, aggregateType, aggregateId }, change, { confirmedIds: [heldBy.id] });
    }
    const checked = checkFilter('release', filter, BLOCKED_KEY_FILTER);
    checkChange('release', change);
    const { count, destinations } = await this.store.release(checked, change, options.confirmedIds);
    for (const destination of destinations) this.emitted.announce(destination);
    return count;
  }
}

function isListed(filter: BlockedKeyFilter): filter is BlockedKey {
  return typeof Object(filter).heldBy?.id === 'string';
}

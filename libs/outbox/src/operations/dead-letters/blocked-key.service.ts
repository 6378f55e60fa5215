import { PENDING } from '../../core/database/fragments.sql.js';
import { SqlClient } from '../../core/database/sql.js';
import { OutboxNames } from '../../core/database/table-names.js';
import { BLOCKED_KEY_FILTER, checkDeliveryIds, checkFilter } from '../../core/manual-changes/filters.js';
import { type Confirmed, changedIn, checkChange, type ManualChange } from '../../core/manual-changes/manual-change.js';
import type { LocalNotifier } from '../../core/support/background.js';
import { wholeNumber } from '../../core/support/options.js';
import { auditValues } from '../audit/record-operation.js';
import { queryRows } from '../query-rows.js';
import { LIST_BLOCKED, listBlockedKeysSql, RELEASE, releaseBlockedKeysSql } from './blocked-keys.sql.js';

const MAX_LISTED = 10_000;

/** An aggregate whose later events for one destination are blocked by a failed event. */
export interface BlockedKey {
  readonly destination: string;
  readonly aggregateType: string | undefined;
  readonly aggregateId: string | undefined;
  /** The blocking event. */
  readonly heldBy: {
    /** Id of its delivery. */
    readonly id: string;
    readonly eventId: string;
    readonly type: string | undefined;
    /** `dead` needs an operator; `waiting` is still retried. */
    readonly state: 'dead' | 'waiting';
    /** Whether its handler or receiver has asked for a later attempt. */
    readonly isDeferred: boolean;
    readonly availableAt: Date;
    readonly error: string | undefined;
  };
  /** How many later events of the aggregate wait behind it. */
  readonly followers: number;
}

/** Selects blocked aggregates. All given conditions must hold. */
export interface BlockedKeyFilter {
  readonly destination?: string;
  readonly aggregateType?: string;
  readonly aggregateId?: string;
}

/** Lists and releases blocked aggregates. */
export class BlockedKeyService {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** Raised with the name of a destination that has new work. */
    private readonly emitted: LocalNotifier<string>,
  ) {}

  /**
   * Lists aggregates that are blocked by a dead letter or a retrying event, oldest first.
   *
   * @param options.limit 1 to 10,000, default 100.
   * @param options.after `heldBy.id` of the last entry of the previous page.
   */
  list(
    filter: BlockedKeyFilter = {},
    options: { readonly limit?: number; readonly after?: string } = {},
  ): Promise<readonly BlockedKey[]> {
    const { limit, after } = options;
    if (after !== undefined) checkDeliveryIds([after]);
    return this.read(filter, { limit: wholeNumber('limit', limit, 100, 1, MAX_LISTED), after });
  }

  /** @internal All aggregates that `release` would change. */
  listReleasable(filter: BlockedKeyFilter): Promise<readonly BlockedKey[]> {
    return this.read(filter, { isReleasable: true });
  }

  /** @internal The oldest aggregate whose first event is still retried. */
  async findRetrying(filter: BlockedKeyFilter): Promise<BlockedKey | undefined> {
    return (await this.read(filter, { status: PENDING, limit: 1 }))[0];
  }

  /** @internal The oldest aggregate that has events waiting behind its holder. */
  async findHeldBack(destination: string): Promise<BlockedKey | undefined> {
    return (await this.read({ destination }, { needsFollowers: true, limit: 1 }))[0];
  }

  /**
   * Lets later events pass a dead letter, in order. The dead letter is kept, and its redrive then needs
   * `allowOutOfOrder`. To preserve the order, redrive or discard it with `DeadLetterService` instead. If the filter has an
   * `aggregateId`, they also pass a deferred event, which is then retried outside the order.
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
    const values = RELEASE.values(checked, { ...auditValues(change, checked), confirmedIds: options.confirmedIds });
    const { rows } = await this.client.query(releaseBlockedKeysSql(this.names), values);
    const { count, destinations } = changedIn(rows);
    for (const destination of destinations) this.emitted.announce(destination);
    return count;
  }

  private async read(filter: BlockedKeyFilter, options: ReadOptions): Promise<readonly BlockedKey[]> {
    const { status, needsFollowers, isReleasable, limit, after } = options;
    const values = LIST_BLOCKED.values(filter, { status, needsFollowers, isReleasable, limit, after });
    return (await queryRows<BlockedKeyRow>(this.client, listBlockedKeysSql(this.names), values)).map(toBlockedKey);
  }
}

interface ReadOptions {
  readonly status?: number;
  readonly needsFollowers?: boolean;
  readonly isReleasable?: boolean;
  readonly limit?: number;
  readonly after?: string | undefined;
}

function isListed(filter: BlockedKeyFilter): filter is BlockedKey {
  return typeof Object(filter).heldBy?.id === 'string';
}

type BlockedKeyRow = Omit<BlockedKey, 'heldBy'> & BlockedKey['heldBy'];

function toBlockedKey({ destination, aggregateType, aggregateId, followers, ...heldBy }: BlockedKeyRow): BlockedKey {
  const availableAt = new Date(heldBy.availableAt);
  return { destination, aggregateType, aggregateId, heldBy: { ...heldBy, availableAt }, followers };
}

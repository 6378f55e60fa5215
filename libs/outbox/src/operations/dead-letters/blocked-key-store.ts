import type { ChangedDeliveries, ManualChange } from '../../core/manual-changes/manual-change.js';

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
    /** `dead` needs an operator; `waiting` will be retried. */
    readonly state: 'dead' | 'waiting';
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

/** Contract: release touches dead letters only; what waits for its next attempt keeps its place. */
export interface BlockedKeyStore {
  list(filter: BlockedKeyFilter, limit: number): Promise<readonly BlockedKey[]>;
  /** Lets the followers of the selected dead letters pass. */
  release(filter: BlockedKeyFilter, change: ManualChange, confirmedIds?: readonly string[]): Promise<ChangedDeliveries>;
}

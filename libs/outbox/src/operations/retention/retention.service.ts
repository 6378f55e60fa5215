import type { Turn } from '../../core/database/turns.js';
import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import type {
  LockOptions,
  MaintainedPartitions,
  MaintainOptions,
  PartitionService,
} from '../partitions/partition.service.js';
import { ageMs, lockTimeoutMs } from '../upkeep-bounds.js';
import type { PrunedRows, PruneRequest, RetentionStore } from './retention-store.js';

interface BatchOptions extends LockOptions {
  /** Rows removed by one transaction; 1 to 100,000, default 1,000. */
  readonly batchSize?: number;
}

/** The minimum age and batch settings for `prune()`. */
export interface RetentionOptions extends BatchOptions {
  /**
   * Age in ms, by the database's clock, at which delivered events are removed. Removed events cannot be searched or
   * replayed.
   */
  readonly olderThanMs: number;
}

/** The retention period, and the batch and partition settings for `enforce()`. */
export interface RetentionPolicy extends BatchOptions, MaintainOptions {
  /**
   * Age in ms, by the database's clock, at which delivered events are removed. Removed events cannot be searched or
   * replayed.
   */
  readonly deliveredForMs: number;
}

/** The rows that retention removed, and the result of partition maintenance. */
export interface RetentionReport extends PrunedRows {
  readonly partitions: MaintainedPartitions;
}

/**
 * Removes old events that were delivered to all their destinations. It never removes undelivered events or dead
 * letters. Concurrent calls are safe: one process does the work and the others return.
 */
export class RetentionService {
  constructor(
    private readonly store: RetentionStore,
    private readonly partitions: PartitionService,
  ) {}

  /**
   * Deletes all expired rows in batches, whether or not the event log is partitioned.
   *
   * @param signal stops after the current batch.
   * @throws the database's error, including a lock timeout. Earlier batches remain committed.
   */
  async prune(options: RetentionOptions, signal?: AbortSignal): Promise<PrunedRows> {
    const rows = new RemovedRows(requestOf(options.olderThanMs, options), signal);
    await rows.removeDeliveries(this.store);
    await rows.removeEvents(this.store, { includeDays: true });
    await rows.removeDeliveries(this.store); // the record of a discard can go only after its event
    await rows.removeCancellations(this.store);
    return rows;
  }

  /**
   * Runs retention once, as the `retention` option does: creates and drops partitions if the event log is partitioned,
   * and deletes expired rows outside daily partitions.
   *
   * @param signal stops after the current batch.
   */
  async enforce(policy: RetentionPolicy, signal?: AbortSignal): Promise<RetentionReport> {
    const rows = new RemovedRows(requestOf(policy.deliveredForMs, policy), signal);
    // What is kept of finished deliveries would keep the partition of their events.
    await rows.removeDeliveries(this.store);
    const partitions = await this.partitions.maintain(policy, signal);
    await rows.removeEvents(this.store, { includeDays: false });
    await rows.removeDeliveries(this.store); // the record of a discard can go only after its event
    await rows.removeCancellations(this.store);
    return {
      deliveries: rows.deliveries,
      events: rows.events,
      yielded: rows.yielded || partitions.yielded,
      partitions,
    };
  }
}

function requestOf(age: number, { batchSize, lockTimeoutMs: given }: BatchOptions): PruneRequest {
  return {
    olderThanMs: ageMs('retention period', age),
    batchSize: wholeNumber('batchSize', batchSize, 1000, 1, 100_000),
    lockTimeoutMs: lockTimeoutMs(given),
  };
}

class RemovedRows implements PrunedRows {
  deliveries = 0;
  events = 0;
  yielded = false;
  readonly #request: PruneRequest;
  readonly #signal: AbortSignal | undefined;

  constructor(request: PruneRequest, signal: AbortSignal | undefined) {
    this.#request = request;
    this.#signal = signal;
  }

  async removeDeliveries(store: RetentionStore): Promise<void> {
    while (this.#mayGoOn()) {
      const pruned = this.#ours(await store.pruneDeliveries(this.#request)) ?? 0;
      if (pruned === 0) return;
      this.deliveries += pruned;
    }
  }

  async removeCancellations(store: RetentionStore): Promise<void> {
    while (this.#mayGoOn()) {
      const pruned = this.#ours(await store.pruneCancellations(this.#request)) ?? 0;
      if (pruned === 0) return;
    }
  }

  async removeEvents(store: RetentionStore, scope: { readonly includeDays: boolean }): Promise<void> {
    for (const table of await store.eventTables(scope)) {
      // What a pass meets too early, or not in the order of its places, is left for the next one.
      while ((await this.#pass(store, table)) > 0);
    }
  }

  async #pass(store: RetentionStore, table: string): Promise<number> {
    let removed = 0;
    let place: string | undefined;
    while (this.#mayGoOn()) {
      const batch = this.#ours(await store.pruneEvents(table, place, this.#request));
      removed += batch?.pruned ?? 0;
      this.events += batch?.pruned ?? 0;
      place = batch?.next;
      if (place === undefined) break;
    }
    return removed;
  }

  #mayGoOn(): boolean {
    return !this.yielded && this.#signal?.aborted !== true;
  }

  #ours<T>(turn: Turn<T>): T | undefined {
    if (turn.isOurs) return turn.result;
    this.yielded = true;
    return undefined;
  }
}

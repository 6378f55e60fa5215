import { wholeNumber } from '../config/index.js';
import type { ManualChange, Operation, OperationStore } from '../store/audit/index.js';
import { checkChange } from './check-change.js';

/** Who changed what by hand, and why. */
export class OperationLogService {
  constructor(private readonly store: OperationStore) {}

  /** Newest first. @param options.limit 1 to 10,000, default 100. */
  async list(options: { readonly limit?: number } = {}): Promise<readonly Operation[]> {
    return this.store.list(wholeNumber('limit', options.limit, 100, 1, 10_000));
  }

  /**
   * Runs and records a redrive or discard of parked messages. The inbox may be in another database, so the entry is written
   * first, and stays marked `unfinished` if `work` throws or the process dies.
   *
   * @returns `isRecorded` is false if the audit table or the grant on it is missing; `work` runs regardless.
   */
  async recordInboxChange<T extends number | { readonly processed: readonly string[] }>(
    action: 'inbox-redrive' | 'inbox-discard',
    details: object,
    change: ManualChange,
    work: () => Promise<T>,
  ): Promise<{ result: T; isRecorded: boolean }> {
    checkChange('recordInboxChange', change);
    const id = await this.store.begin(action, change, details);
    const result = await work();
    if (id !== undefined) await this.store.finish(id, typeof result === 'number' ? result : result.processed.length);
    return { result, isRecorded: id !== undefined };
  }
}

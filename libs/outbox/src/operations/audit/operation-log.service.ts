import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import type { Operation, OperationStore } from './operation-store.js';

/** Reads the audit log of operator actions. */
export class OperationLogService {
  constructor(private readonly store: OperationStore) {}

  /** Returns the matching entries, newest first. @param options.limit 1 to 10,000, default 100. */
  async list(options: { readonly limit?: number } = {}): Promise<readonly Operation[]> {
    return this.store.list(wholeNumber('limit', options.limit, 100, 1, 10_000));
  }
}

import { ConfigurationError } from '../support/errors/startup-errors.js';
import { checkChange } from './check-change.js';
import { checkFilter } from './check-filter.js';
import type { ManualChange } from './manual-change.js';

/** Replaces a text that may have quoted erased data. */
export const ERASED = '[erased]';

/** The aggregate to erase. `by` and `reason` are written to the audit log, so keep personal data out of them. */
export interface ErasureRequest extends Partial<ManualChange> {
  readonly aggregateType: string;
  readonly aggregateId: string | number | bigint;
  /**
   * Also erases the events of other aggregates that handlers emitted for this aggregate's events, and those that these caused
   * in turn; default false. An inbox ignores it.
   */
  readonly includeCaused?: boolean;
  /** Returns the counts and changes nothing; default false. */
  readonly dryRun?: boolean;
}

export interface CheckedErasure extends ManualChange, Pick<ErasureRequest, 'includeCaused' | 'dryRun'> {
  readonly aggregateType: string;
  readonly aggregateId: string;
}

const KEYS = ['aggregateType', 'aggregateId', 'includeCaused', 'dryRun', 'by', 'reason'] as const;

/** @throws ConfigurationError unless the request names exactly one aggregate. */
export function checkErasure(request: unknown): CheckedErasure {
  const given = checkFilter<Partial<CheckedErasure>>('erase', Object(request), KEYS, { mayBeEmpty: true });
  const { aggregateType, aggregateId, by = 'the application', reason = 'no reason given' } = given;
  if (!aggregateType || !aggregateId) {
    throw new ConfigurationError('erase() needs a non-empty "aggregateType" and "aggregateId". Nothing was changed.');
  }
  checkChange('erase', { by, reason });
  return { ...given, aggregateType, aggregateId, by, reason };
}

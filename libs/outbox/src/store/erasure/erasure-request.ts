import { ConfigurationError } from '../../errors/index.js';
import { checkChange, type ManualChange } from '../audit/index.js';

/** Replaces a text that may have quoted erased data. */
export const ERASED = '[erased]';

/** The aggregate to erase. `by` and `reason` are written to the audit log, so keep personal data out of them. */
export interface ErasureRequest extends Partial<ManualChange> {
  readonly aggregateType: string;
  readonly aggregateId: string | number | bigint;
}

export interface CheckedErasure extends ManualChange {
  readonly aggregateType: string;
  readonly aggregateId: string;
}

const KEYS = ['aggregateType', 'aggregateId', 'by', 'reason'];

/** @throws ConfigurationError unless the request names exactly one aggregate. */
export function checkErasure(request: unknown): CheckedErasure {
  const given: Partial<ErasureRequest> = Object(request);
  const { aggregateType, aggregateId, by = 'the application', reason = 'no reason given' } = given;
  const isNumber = typeof aggregateId === 'bigint' || Number.isSafeInteger(aggregateId);
  const checked = {
    aggregateType: requireName('aggregateType', aggregateType),
    aggregateId: requireName('aggregateId', isNumber ? String(aggregateId) : aggregateId),
    by,
    reason,
  };
  // Ignoring a condition would erase more than the caller asked for.
  const other = Object.keys(given).find((key) => !KEYS.includes(key));
  if (other !== undefined) {
    throw new ConfigurationError(`erase() has no option "${other}": it erases a whole aggregate. Nothing was erased.`);
  }
  checkChange('erase', checked);
  return checked;
}

function requireName(field: string, value: unknown): string {
  if (typeof value === 'string' && value !== '' && value.isWellFormed() && !value.includes('\u0000')) return value;
  throw new ConfigurationError(
    `erase() needs "${field}" as a non-empty string without NUL or lone surrogates. Nothing was erased.`,
  );
}

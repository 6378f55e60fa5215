import { ConfigurationError } from '../support/errors/startup-errors.js';
import type { ManualChange } from './manual-change.js';

const LONGEST_NAME = 200;
const LONGEST_REASON = 1000;

/** @throws ConfigurationError when nobody could tell later who changed something, and why. */
export function checkChange(action: string, change: ManualChange): void {
  checkText(action, 'by', 'who makes the change', change?.by, LONGEST_NAME);
  checkText(action, 'reason', 'why the change is made', change?.reason, LONGEST_REASON);
}

function checkText(action: string, field: string, meaning: string, text: unknown, longest: number): void {
  if (typeof text === 'string' && text.trim() !== '' && text.length <= longest && !text.includes('\u0000')) return;
  throw new ConfigurationError(
    `${action}() must record ${meaning}: "${field}" must be a string of 1 to ${longest} characters. Nothing was changed.`,
  );
}

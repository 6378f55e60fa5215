import type { Dead } from '../../../core/transport/publish-outcome.js';

/** Checks what a user's routing function returned. A number is converted, as the broker clients do. */
export function computedName(option: string, value: unknown): string | Dead {
  if (typeof value === 'string' || typeof value === 'bigint' || Number.isFinite(value)) return String(value);
  const actual = value === null ? 'null' : typeof value;
  return { kind: 'dead', error: `the "${option}" function must return a string, but returned ${actual}.` };
}

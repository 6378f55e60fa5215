import { createHash } from 'node:crypto';
import type { Dead } from '../../../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../../../core/transport/transport.js';

const DESTINATION_CHARACTERS = 8;

/**
 * The id by which a broker drops duplicates. It is the same for every retry. It differs for each redrive, which the
 * broker must not drop, and for each destination, because two may share a stream or queue. It starts with the event id,
 * and has at most 57 letters, digits, `-` and `_`. Consumers deduplicate by the event id instead.
 */
export function dedupeId({ envelope, destination, redrives }: OutgoingEvent): string {
  const place = createHash('sha256').update(destination).digest('base64url').slice(0, DESTINATION_CHARACTERS);
  return redrives === 0 ? `${envelope.id}-${place}` : `${envelope.id}-${place}-${redrives}`;
}

/** Checks what a user's routing function returned. A number is converted, as the broker clients do. */
export function computedName(option: string, value: unknown): string | Dead {
  if (typeof value === 'string' || typeof value === 'bigint' || Number.isFinite(value)) return String(value);
  const actual = value === null ? 'null' : typeof value;
  return { kind: 'dead', error: `the "${option}" function must return a string, but returned ${actual}.` };
}

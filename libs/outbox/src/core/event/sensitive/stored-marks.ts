import type { EventHeaders } from '../envelope.js';
import { parseLosslessJson, peekJson } from '../exact-json.js';
import { maskFields } from './mask.js';
import type { FieldPath } from './sensitive.decorator.js';

/**
 * Holds the sensitive paths of a stored event, for processes that do not have its class. Unlike a column, a header
 * follows the event through scheduling and the WAL, and costs an unmarked event nothing. It is removed on reading.
 */
const MARKS_HEADER = 'outbox-sensitive';

/** Adds the paths to the JSON text of an event's headers. */
export function withMarks(headersJson: string, paths: readonly FieldPath[]): string {
  if (paths.length === 0) return headersJson;
  return JSON.stringify({ ...JSON.parse(headersJson), [MARKS_HEADER]: JSON.stringify(paths) });
}

/** Separates the paths from the other headers of a stored event. */
export function splitMarks(stored: EventHeaders): { headers: EventHeaders; paths?: readonly FieldPath[] } {
  const marks = stored?.[MARKS_HEADER];
  const paths = typeof marks === 'string' ? peekJson(marks) : undefined;
  if (!Array.isArray(paths) || !paths.every(Array.isArray)) return { headers: stored };
  const { [MARKS_HEADER]: _marks, ...headers } = stored;
  return { headers, paths };
}

/** A stored event as operators see it. `payload` is JSON text. */
export function maskStoredEvent<Stored extends { payload: string | undefined; headers: EventHeaders | undefined }>(
  stored: Stored,
): Stored {
  const { headers, paths } = splitMarks(stored.headers ?? {});
  if (paths === undefined || stored.payload === undefined) return stored;
  return { ...stored, headers, payload: JSON.stringify(maskFields(parseLosslessJson(stored.payload), paths)) };
}

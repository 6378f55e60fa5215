import { declaredType } from '../../../core/event/declared-type.js';
import { peekJson } from '../../../core/event/exact-json.js';
import type { ConsumedMessage } from './message-context.js';
import type { ReadMessage } from './message-server.js';

/**
 * By which patterns a handler is looked for: the event's type, then the place that it came from; last `unreadable`, so that
 * a message that is no event comes to somebody who parks it.
 *
 * @param typeHeader as the broker's headers say it.
 */
export function readParts(
  { body, headers }: ConsumedMessage,
  typeHeader: string | undefined,
  place: string,
): ReadMessage {
  const type = nonBlank(typeHeader);
  const parsed = parse(body);
  const structured = typeOf(parsed);
  const declared = type ?? declaredType(headers, parsed);
  const patterns = [type, structured, place, declared].filter((one) => one !== undefined);
  return {
    isEvent: declared !== undefined,
    patterns: [...patterns, 'unreadable'],
    data: type === undefined && structured !== undefined ? dataOf(parsed) : parsed,
  };
}

function parse(body: Buffer): unknown {
  const text = body.toString('utf8');
  const parsed = peekJson(text);
  return parsed === undefined ? text : parsed; // whoever needs an event says what is wrong with it
}

function typeOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || !('specversion' in value) || !('type' in value)) return undefined;
  return nonBlank(value.type);
}

function nonBlank(type: unknown): string | undefined {
  return typeof type === 'string' && type.trim() !== '' ? type : undefined;
}

function dataOf(event: unknown): unknown {
  return (event as { data?: unknown }).data;
}

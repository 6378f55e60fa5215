import type { ResolvedOptions } from '../config/resolved-options.js';
import { causationHeaders } from '../event/causation.js';
import type { EventHeaders } from '../event/envelope.js';
import { toPayloadJson } from '../event/payload-json.js';
import { InvalidEventError, LimitExceededError } from '../support/errors/event-errors.js';
import { carriesTrace } from '../telemetry/trace-headers.js';
import type { EmitOptions } from './emit-options.js';
import { runCallback } from './run-callback.js';

const MAX_HEADER_BYTES = 16_384;

/** Merges an event's headers. Those of the call override those of the module, which override the automatic ones. */
export function headersJson(
  event: object,
  emit: EmitOptions,
  options: ResolvedOptions,
  trace: EventHeaders | undefined,
): string {
  let headers = emit.headers ?? {};
  let json = checked(headers);
  if (options.headers !== undefined) {
    headers = { ...moduleHeaders(event, options.headers), ...headers };
    json = checked(headers);
  }
  // Automatic headers are omitted if they do not fit, so that they never fail an emit.
  for (const automatic of [trace && !carriesTrace(headers) ? trace : undefined, causationHeaders()]) {
    if (automatic === undefined) continue;
    const extended = automatic === trace ? { ...headers, ...trace } : { ...automatic, ...headers };
    const { text, bytes } = toPayloadJson(extended, Number.MAX_SAFE_INTEGER, 'headers');
    if (bytes <= MAX_HEADER_BYTES) [headers, json] = [extended, text];
  }
  return json;
}

function moduleHeaders(event: object, headersOf: NonNullable<ResolvedOptions['headers']>): EventHeaders {
  const name = 'The "headers" function of OutboxModule';
  const headers = runCallback(name, () => headersOf(event)) ?? {};
  if (typeof headers !== 'object' || Symbol.iterator in headers) {
    throw new InvalidEventError(`${name} must return a plain object or undefined. Nothing was stored.`);
  }
  return Object.fromEntries(Object.entries(headers).filter((entry): entry is [string, string] => entry[1] != null));
}

function checked(headers: EventHeaders): string {
  for (const [name, value] of Object.entries(headers)) {
    if (typeof value !== 'string')
      throw new InvalidEventError(`header "${name}" is not a string. Header values must be strings.`);
  }
  const { text, bytes } = toPayloadJson(headers, Number.MAX_SAFE_INTEGER, 'headers');
  if (bytes > MAX_HEADER_BYTES) throw new LimitExceededError('headers', bytes, MAX_HEADER_BYTES, 'bytes');
  return text;
}

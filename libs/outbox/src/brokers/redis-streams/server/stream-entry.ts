import type { ConsumedMessage } from '../../shared/message-server/message-context.js';

export interface StreamEntry {
  readonly stream: string;
  readonly id: string;
  /** Names and values, alternating. */
  readonly fields: readonly Buffer[];
  /** Whether a consumer has had it before. */
  readonly isRedelivered?: boolean;
}

export function toConsumedMessage({ stream, id, fields }: StreamEntry): ConsumedMessage {
  const headers: Record<string, string> = {};
  let body = Buffer.alloc(0);
  for (let index = 0; index + 1 < fields.length; index += 2) {
    const [name, value] = [String(fields[index]), fields[index + 1] ?? Buffer.alloc(0)];
    if (name === 'data') body = Buffer.from(value);
    else headers[name] = value.toString('utf8');
  }
  return { source: `Redis stream "${stream}", entry ${id}`, contentType: headers['content-type'] ?? '', headers, body };
}

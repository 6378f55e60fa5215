import { peekJson } from '../../core/event/exact-json.js';
import type { SourceMessage } from '../../core/inbox/inbox-source.js';
import { InboxRefusedError } from '../../core/support/errors/inbox-errors.js';
import { decodeText } from '../decode-text.js';
import { parseSourceBody } from '../json-body.js';
import type { RawMessage } from '../raw-message.js';
import { unwrapParkedPacket } from './parked-packet.js';

/** The body is decoded and parsed only if the source reads it. */
export function toSourceMessage(raw: RawMessage): SourceMessage {
  let text: string | undefined;
  let json: unknown;
  const body = (): string => {
    text ??= decodeText(raw.body, raw.contentType);
    if (text !== undefined) return text;
    throw new InboxRefusedError(
      'the body is not encoded in UTF-8 or in the charset of its content type. A source can read "bytes" instead.',
      400,
    );
  };
  return {
    headers: Object.fromEntries(Object.entries(raw.headers).map(([name, value]) => [name.toLowerCase(), value])),
    bytes: raw.body,
    origin: raw.source,
    get body(): string {
      return body();
    },
    get json(): unknown {
      json ??= parseSourceBody(unwrapParkedPacket(body(), raw.source));
      return json;
    },
  };
}

/** The same message for finding only its type. Reading `body` or `json` does not reject it, and values may be inexact. */
export function toLenientMessage(message: SourceMessage): SourceMessage {
  const { headers, bytes, origin } = message;
  const body = valueOr(
    () => message.body,
    () => bytes?.toString() ?? '',
  );
  const json = valueOr(
    () => message.json,
    () => peekJson(body) ?? unusableValue(),
  );
  return { headers, bytes, origin, body, json };
}

function valueOr<Value>(read: () => Value, fallback: () => Value): Value {
  try {
    return read();
  } catch {
    return fallback(); // The first attempt to read the message has reported the error.
  }
}

/** It can be passed on, but any use of it throws. So a source cannot derive a wrong type from a body that is not JSON. */
function unusableValue(): unknown {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

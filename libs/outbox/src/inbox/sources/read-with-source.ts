import { InboxRefusedError, OutboxError } from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import type { RawMessage } from '../../store/inbox/index.js';
import { decodeText } from '../formats/decode-text.js';
import { parseSourceBody } from '../formats/json-body.js';
import type { InboxSource, SourceMessage } from './inbox-source.js';
import { unwrapParkedPacket } from './parked-packet.js';
import { toReceivedEvent } from './source-event.js';

/**
 * Verifies a message and reads it. Returns a promise only if the source's `verify` does.
 *
 * @throws InboxRefusedError 401 or 400.
 */
export function readWithSource(source: InboxSource, raw: RawMessage): ReceivedEvent | Promise<ReceivedEvent> {
  const message = toSourceMessage(raw);
  const proceed = (verdict: unknown): ReceivedEvent =>
    verdict === true ? readVerified(source, message) : unverified();
  let verdict: unknown;
  try {
    verdict = source.verify === undefined || source.verify(message);
  } catch (error) {
    unverified(error);
  }
  return typeof verdict === 'object' ? Promise.resolve(verdict).then(proceed, unverified) : proceed(verdict);
}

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

export function readVerified(source: InboxSource, message: SourceMessage): ReceivedEvent {
  try {
    return toReceivedEvent(source.read(message), message);
  } catch (error) {
    if (error instanceof OutboxError) throw error;
    throw new InboxRefusedError("the message does not have the format that the handler's source expects.", 400, {
      cause: error,
    });
  }
}

/** The cause stays out of the response, because a provider's error can describe the secret. */
function unverified(cause?: unknown): never {
  if (cause instanceof OutboxError) throw cause;
  throw new InboxRefusedError(
    'the signature was not accepted: it is missing, expired or does not match the body.',
    401,
    { cause },
  );
}

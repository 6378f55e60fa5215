import { InboxRefusedError, OutboxError } from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import type { RawMessage } from '../../store/inbox/index.js';
import { decodeText } from '../formats/decode-text.js';
import { parseBody } from '../formats/json-body.js';
import type { InboxSource, SourceEvent, SourceMessage } from './inbox-source.js';

/** The type of an event in which its source found none. */
export const NO_TYPE = '(untyped)';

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
      json ??= parseBody(body());
      return json;
    },
  };
}

export function readVerified(source: InboxSource, message: SourceMessage): ReceivedEvent {
  try {
    return toReceivedEvent(source.read(message), message.origin);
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

function toReceivedEvent(event: SourceEvent, origin: string): ReceivedEvent {
  const { id, type, payload, stableContent, aggregateType, aggregateId, sequence, createdAt } = event;
  if (typeof id !== 'string' && !Number.isSafeInteger(id)) {
    throw new InboxRefusedError('the event id is missing, or is neither a string nor a safe integer.', 400);
  }
  const version = Number(event.version ?? 1);
  if (!Number.isSafeInteger(version) || version < 1) {
    throw new InboxRefusedError('the event version is not a positive integer.', 400);
  }
  return {
    id: String(id),
    source: event.source ?? origin,
    type: typeof type === 'string' && type.trim() !== '' ? type : NO_TYPE,
    payload,
    headers: event.headers ?? {},
    version,
    aggregateType,
    aggregateId: aggregateId?.toString(),
    sequence: sequence == null ? undefined : BigInt(sequence),
    createdAt: createdAt == null ? undefined : new Date(createdAt),
    ...(stableContent === undefined ? {} : { stableContent }),
  };
}

import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { InboxSource, SourceMessage } from '../../core/inbox/inbox-source.js';
import { withDeclaredType } from '../../core/inbox/unreadable-message.js';
import { InboxRefusedError } from '../../core/support/errors/inbox-errors.js';
import { OutboxError } from '../../core/support/errors/outbox-error.js';
import type { RawMessage } from '../raw-message.js';
import { toReceivedEvent } from './source-event.js';
import { toLenientMessage, toSourceMessage } from './source-message.js';
import type { Reader } from './source-options.js';

/**
 * Verifies a message and reads it. Returns a promise only if the source's `verify` does.
 *
 * @throws InboxRefusedError 401 or 400.
 */
export function readWithSource(source: InboxSource, raw: RawMessage): ReceivedEvent | Promise<ReceivedEvent> {
  const message = toSourceMessage(raw);
  const proceed = (verdict: unknown): ReceivedEvent => {
    if (verdict !== true) unverified();
    return withDeclaredType(
      () => readVerified(source, message),
      () => findType(source, toLenientMessage(message)),
    );
  };
  let verdict: unknown;
  try {
    verdict = source.verify === undefined || source.verify(message);
  } catch (error) {
    unverified(error);
  }
  return typeof verdict === 'object' ? Promise.resolve(verdict).then(proceed, unverified) : proceed(verdict);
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

function findType(source: InboxSource, message: SourceMessage): unknown {
  const { typeOf }: Reader = source.read;
  return typeOf === undefined ? source.read(message).type : typeOf(message);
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

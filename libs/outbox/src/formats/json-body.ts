import { isUtf8 } from 'node:buffer';
import { InexactJsonError, parseExactJson, parseLosslessJson } from '../core/event/exact-json.js';
import { InboxRefusedError } from '../core/support/errors/inbox-errors.js';

/** @throws InboxRefusedError (400) for invalid UTF-8, because different bodies would decode to the same text. */
export function decodeBody(bytes: Buffer): string {
  if (!isUtf8(bytes)) throw new InboxRefusedError('the body is not encoded in UTF-8.', 400);
  return bytes.toString('utf8');
}

/** @throws InboxRefusedError (400) if the text is not JSON, or parsing would change a value. */
export function parseBody(text: string): unknown {
  return parseOrReject(parseExactJson, text);
}

/**
 * For a source, whose sender cannot be changed: a number that would be rounded becomes a string.
 *
 * @throws InboxRefusedError (400) if the text is not JSON, or is nested too deeply.
 */
export function parseSourceBody(text: string): unknown {
  return parseOrReject(parseLosslessJson, text);
}

function parseOrReject(parse: (text: string) => unknown, text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    if (!(error instanceof InexactJsonError))
      throw new InboxRefusedError('the body is not valid JSON.', 400, { cause: error });
    throw new InboxRefusedError(`the body has no exact canonical JSON form: ${error.message}.`, 400);
  }
}

import { isUtf8 } from 'node:buffer';
import { isDeepStrictEqual } from 'node:util';
import {
  InexactJsonError,
  parseExactJson,
  parseLosslessJson,
  peekJson,
  quoteRoundedNumbers,
} from '../core/event/exact-json.js';
import { InboxRefusedError } from '../core/support/errors.js';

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

const CHARSET = /;\s*charset\s*=\s*"?([^\s";]+)/i;

/**
 * Decodes a body as UTF-8 if it is valid UTF-8, because senders often declare another charset by mistake. Otherwise a
 * byte order mark or the content type decides. Returns undefined instead of replacing characters.
 */
export function decodeText(bytes: Buffer, contentType: string): string | undefined {
  const charset = charsetOfByteOrderMark(bytes) ?? CHARSET.exec(contentType)?.[1] ?? 'utf-8';
  // ASCII characters in UTF-16 are also valid UTF-8, with a NUL beside each.
  const isUtf16 = /^utf-16/i.test(charset) && bytes.includes(0);
  if (!isUtf16 && isUtf8(bytes)) return bytes.toString('utf8');
  try {
    const decoder = new TextDecoder(charset, { fatal: true });
    // Without `stream`, some versions of Node decode windows-1252 as ISO 8859-1.
    return decoder.decode(bytes, { stream: true }) + decoder.decode();
  } catch {
    return undefined; // The charset is unknown, or the bytes are not valid in it.
  }
}

function charsetOfByteOrderMark([first, second]: Buffer): string | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined;
}

/**
 * Repairs what Nest has parsed from a body, or from its member `data`: a number that was rounded becomes a string with its
 * text. Any other value is returned as it is.
 */
export function withExactNumbers(parsed: unknown, body: Buffer): unknown {
  const text = body.toString('utf8');
  const quoted = quoteRoundedNumbers(text);
  if (quoted === text) return parsed;
  const [rounded, exact] = [peekJson(text), peekJson(quoted)];
  if (isDeepStrictEqual(parsed, rounded)) return exact;
  return isDeepStrictEqual(parsed, Object(rounded).data) ? Object(exact).data : parsed;
}

/** The bytes of a body that a client or deserializer may already have parsed as JSON. */
export function bodyOf(value: unknown): Buffer {
  if (value instanceof Uint8Array) return Buffer.from(value);
  if (typeof value === 'string') return Buffer.from(value);
  return Buffer.from(value === undefined ? '' : JSON.stringify(value));
}

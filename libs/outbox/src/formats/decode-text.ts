import { isUtf8 } from 'node:buffer';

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

import { isDeepStrictEqual } from 'node:util';

/** Headers as text. Brokers provide them as text or bytes, and Nest parses some into objects. */
export function headerTexts(headers: Readonly<Record<string, unknown>> | undefined): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers ?? {}).flatMap(([name, value]) => toText(name, withoutCopies(value))),
  );
}

/** Some clients give a repeated header as a list. Returns its value if all are the same, and anything else unchanged. */
export function withoutCopies(header: unknown): unknown {
  if (!Array.isArray(header) || header.length < 2) return header;
  const [first] = header;
  const isText = typeof first === 'string' || first instanceof Uint8Array;
  return isText && header.every((value) => isDeepStrictEqual(value, first)) ? first : header;
}

function toText(name: string, value: unknown): [string, string][] {
  if (value === undefined || value === null) return [];
  if (typeof value === 'string') return [[name, value]];
  if (value instanceof Uint8Array) return [[name, Buffer.from(value).toString()]];
  return [[name, typeof value === 'object' ? JSON.stringify(value) : String(value)]];
}

import type { HttpAttempt } from '../http/transport/index.js';

const MASK = '[masked]';
/** These are not secret, and their values have common words that a response may use. Any other header may hold a key. */
const PUBLIC_HEADERS: ReadonlySet<string> = new Set([
  'accept',
  'accept-charset',
  'accept-encoding',
  'accept-language',
  'cache-control',
  'content-encoding',
  'content-language',
  'content-type',
  'date',
  'mime-version',
  'origin',
  'outbox-attempt',
  'pragma',
  'prefer',
  'priority',
  'traceparent',
  'user-agent',
  'webhook-id',
  'webhook-timestamp',
  'x-requested-with',
]);
const SHORTEST_SECRET = 3;
/** Shorter parts of a value are words such as `Bearer`. */
const SHORTEST_PART = 8;
const ENTITIES: Readonly<Record<string, string>> = { '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"' };
const CHARACTER =
  /\\u(?<json>[\da-f]{4})|%(?<url>[\da-f]{2})|&#x(?<html>[\da-f]{1,4});|&#(?<decimal>\d{1,4});|&(?:amp|lt|gt|quot);|\\[\\/"]|./gis;

/** Returns the start of a response as text that PostgreSQL can store, without the header values of its request. */
export function responseText({ responseStart, requestHeaders }: HttpAttempt, maxBytes: number): string | undefined {
  if (!responseStart?.length || maxBytes === 0) return undefined;
  // Secrets are found before the text is cut, so that the cut leaves no part of one.
  const text = decode(responseStart);
  const isSecret = new Uint8Array(text.length);
  const unescaped = withoutEscapes(text);
  const secrets = secretsIn(requestHeaders);
  const pieces = piecesOf(secrets);
  for (const start of occurrencesOfAny(pieces, text)) isSecret.fill(1, start, start + SHORTEST_PART);
  for (const start of occurrencesOfAny(pieces, unescaped.text))
    isSecret.fill(1, unescaped.offsets[start], unescaped.offsets[start + SHORTEST_PART]);
  for (const secret of secrets) {
    for (const start of occurrencesOf(secret, text)) isSecret.fill(1, start, start + secret.length);
    for (const start of occurrencesOf(secret, unescaped.text))
      isSecret.fill(1, unescaped.offsets[start], unescaped.offsets[start + secret.length]);
  }

  const { length } = decode(responseStart.subarray(0, maxBytes));
  let masked = '';
  for (let index = 0; index < length; index += 1) {
    if (!isSecret[index]) masked += text[index];
    else if (!isSecret[index - 1]) masked += MASK;
  }
  return decode(Buffer.from(masked).subarray(0, maxBytes)) || undefined;
}

/** Leaves out NUL, and a character that is cut off. */
function decode(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes, { stream: true }).replaceAll('\0', '');
}

/** Decodes the escapes of JSON, URLs and HTML. `offsets` has the place of each character in the original. */
function withoutEscapes(original: string): { text: string; offsets: number[] } {
  let text = '';
  const offsets: number[] = [];
  for (const { 0: token, index, groups = {} } of original.matchAll(CHARACTER)) {
    const hex = groups.json ?? groups.url ?? groups.html;
    const code = hex === undefined ? Number(groups.decimal) : Number.parseInt(hex, 16);
    text += Number.isNaN(code) ? (ENTITIES[token] ?? token.at(-1)) : String.fromCharCode(code);
    offsets.push(index);
  }
  return { text, offsets };
}

function* occurrencesOf(secret: string, text: string): Iterable<number> {
  const start = secret.slice(0, SHORTEST_PART);
  for (let index = text.indexOf(start); index >= 0;) {
    // A response that breaks off can end with the start of a secret.
    const isFound = secret.startsWith(text.slice(index, index + secret.length));
    if (isFound) yield index;
    index = text.indexOf(start, index + (isFound ? secret.length : 1));
  }
}

/** Each run of `SHORTEST_PART` characters in a word of a secret, in lower case. A server may quote a key shortened or in another case. */
function piecesOf(secrets: ReadonlySet<string>): Set<string> {
  const words = [...secrets].flatMap((secret) => inLowerCase(secret).split(/\s+|%20/));
  const starts = (word: string): number[] => [...Array(Math.max(0, word.length - SHORTEST_PART + 1)).keys()];
  return new Set(words.flatMap((word) => starts(word).map((start) => word.slice(start, start + SHORTEST_PART))));
}

function* occurrencesOfAny(pieces: ReadonlySet<string>, text: string): Iterable<number> {
  const lower = inLowerCase(text);
  for (let index = 0; index < lower.length; index += 1) {
    if (pieces.has(lower.slice(index, index + SHORTEST_PART))) yield index;
  }
}

/** Changes only ASCII letters, so that every character keeps its place. */
function inLowerCase(text: string): string {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

function secretsIn(headers: HttpAttempt['requestHeaders']): Set<string> {
  // A header of Svix is public only as a copy of the standard one. Otherwise the endpoint has set it.
  const isPublic = (name: string, value: string): boolean => {
    const standard = name.replace(/^svix-/, 'webhook-');
    return PUBLIC_HEADERS.has(standard.toLowerCase()) && headers[standard] === value;
  };
  const values = Object.entries(headers).flatMap(([name, value]) => (isPublic(name, value) ? [] : value));
  const secrets = values.flatMap(withParts).filter(({ length }) => length >= SHORTEST_SECRET);
  return new Set(secrets.flatMap(withEncodings));
}

/** A server often quotes only the token, one cookie, or the decoded password. */
function withParts(value: string): string[] {
  const [, scheme = '', token = ''] = /^(\w+) +(\S+)$/.exec(value) ?? [];
  const login = scheme.toLowerCase() === 'basic' ? Buffer.from(token, 'base64').toString() : '';
  const parts = `${value} ${login}`.split(/[\s,;=:"]+/).filter(({ length }) => length >= SHORTEST_PART);
  return [value, token, login, login.slice(login.indexOf(':') + 1), ...parts];
}

/** `withoutEscapes()` does not restore a secret that has an escape of its own, or a character of several bytes. */
function withEncodings(secret: string): string[] {
  return [secret, withoutEscapes(secret).text, encodeURIComponent(secret)];
}

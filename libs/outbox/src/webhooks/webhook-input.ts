import { ConfigurationError } from '../index.js';
import { InvalidWebhookRequestError } from './webhook-errors.js';

const MAX_URL_LENGTH = 2000;
const MAX_DESCRIPTION_LENGTH = 1000;
const MAX_HEADERS = 20;
/** Of all names and values. Many servers accept only 8 kB of headers. */
const MAX_HEADERS_LENGTH = 6000;
/** Those of the module, of the connection and of proxies. The `svix` package prefers its own names to ours. */
const RESERVED_HEADER =
  /^((content|outbox|proxy)-.*|(webhook|svix)-(id|timestamp|signature)|user-agent|host|connection|keep-alive|te|trailer|transfer-encoding|upgrade|expect)$/;

/** A missing tenant must not become the text "undefined", which all such callers would share. */
export function checkTenant(tenant: unknown): string {
  const isText = typeof tenant === 'string' && /^[^\p{Cc}\p{Cs}]{1,255}$/u.test(tenant);
  if (isText || Number.isSafeInteger(tenant)) return String(tenant);
  throw new ConfigurationError('The tenant of a webhook must be an integer, or a string of 1 to 255 characters.');
}

/** A misspelled "types" would subscribe to everything. */
export function checkFields(fields: unknown, names: readonly string[]): void {
  const isKnown = ([name, value]: [string, unknown]): boolean => names.includes(name) || value === undefined;
  if (isRecord(fields) && Object.entries(fields).every(isKnown)) return;
  reject(`Expected an object with only these fields: ${names.join(', ')}.`);
}

export function checkTypes(types: unknown, known: readonly string[]): string[] | undefined {
  if (types == null) return undefined;
  const isValid = Array.isArray(types) && types.length > 0 && types.every((type) => known.includes(type));
  return isValid ? [...new Set(types)] : reject(`"types" must list one or more of: ${known.join(', ')}.`);
}

export function checkSecret(secret: unknown): string {
  if (typeof secret === 'string' && /^whsec_[A-Za-z0-9+/]{22,200}={0,2}$/.test(secret.trim())) return secret.trim();
  return reject('"secret" must be "whsec_" followed by 16 to 150 bytes in base64.');
}

export function checkDate(name: string, date: Date | undefined): void {
  if (date !== undefined && !Number.isFinite(date?.getTime?.())) reject(`"${name}" must be a valid Date.`);
}

/** @returns undefined for none. */
export function checkDescription(description: unknown): string | undefined {
  if (description == null || description === '') return undefined;
  const isText = typeof description === 'string' && description.isWellFormed() && !description.includes('\0');
  if (isText && description.length <= MAX_DESCRIPTION_LENGTH) return description;
  return reject(`"description" must be a text of at most ${MAX_DESCRIPTION_LENGTH} characters.`);
}

/**
 * No error quotes a value or an invalid name, which can be a pasted line with its value.
 *
 * @param taken the names of the application's own headers, in lower case.
 * @returns the headers with their names in lower case, or undefined for none.
 */
export function checkHeaders(headers: unknown, taken: readonly string[]): Record<string, string> | undefined {
  if (headers == null) return undefined;
  if (!isRecord(headers)) reject('"headers" must be an object with a value for each name.');
  const accepted = new Map<string, string>();
  for (const [given, value] of Object.entries(headers)) {
    if (!/^[A-Za-z0-9][\w.-]{0,99}$/.test(given.trim()))
      reject('A header name must have 1 to 100 letters, digits, hyphens, underscores or dots.');
    const name = given.trim().toLowerCase();
    if (RESERVED_HEADER.test(name) || taken.includes(name)) reject(`The header "${name}" is reserved.`);
    if (accepted.has(name)) reject(`The header "${name}" is given twice.`);
    if (typeof value !== 'string' || !/^[ -~]+$/.test(value.trim()))
      reject(`The value of the header "${name}" must be one line of ASCII characters.`);
    accepted.set(name, value.trim());
  }
  if (accepted.size > MAX_HEADERS || [...accepted].flat().join('').length > MAX_HEADERS_LENGTH)
    reject(`An endpoint can have ${MAX_HEADERS} headers, with ${MAX_HEADERS_LENGTH} characters in all.`);
  return accepted.size === 0 ? undefined : Object.fromEntries(accepted);
}

/** @param schemes such as `https://`. @returns the URL in its normal form. */
export function parseUrl(given: unknown, schemes: readonly string[]): string {
  const text = typeof given === 'string' ? given.trim() : '';
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const problem = findPasteProblem(text);
  if (problem !== undefined) reject(`The URL ${problem}`);
  if (
    url === undefined ||
    !schemes.includes(`${url.protocol}//`) ||
    Math.max(text.length, url.href.length) > MAX_URL_LENGTH
  )
    reject(`The URL must be valid, start with ${schemes.join(' or ')} and have at most ${MAX_URL_LENGTH} characters.`);
  if (url.username !== '' || url.password !== '') reject('The URL must not contain a user name or a password.');
  return url.href;
}

/** The URL parser drops or encodes all of these, which gives a valid URL that nobody meant. */
function findPasteProblem(text: string): string | undefined {
  if (!/^https?:/i.test(text) || text.length > MAX_URL_LENGTH) return undefined;
  if (/[\r\n\p{Zl}\p{Zp}]/u.test(text)) return 'contains a line break. Enter one URL on one line.';
  if (hasSecondUrl(text)) return 'is followed by a second URL. Add an endpoint for each one.';
  if (/[\p{Cc}\p{Cs}\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/u.test(text))
    return 'contains a tab or an invisible character.';
  // A query can contain anything, and a space in an inner segment, as in /job/My Job/build, belongs to the URL.
  const end = text.includes('?') ? '' : text.slice(text.lastIndexOf('/'));
  if (/\s/.test(end)) return 'is followed by other text. Remove it, or write a space as %20.';
  if (/[,;>"`”’…]$/.test(end)) return `ends with ${end.at(-1)}. Remove it, or percent-encode it.`;
  return undefined;
}

/** A relay takes another URL as its path or as a parameter, so that does not count. */
function hasSecondUrl(text: string): boolean {
  const start = text.search(/(?<=.)https?:\/\//i);
  if (start < 0) return false;
  const first = text.slice(0, start);
  return !/([/=?#]|\?.*[=:[]["'])$/.test(first) || first === text.slice(start) || /\shttps?:\/\//i.test(text);
}

export function reject(message: string): never {
  throw new InvalidWebhookRequestError(message);
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return Object.prototype.toString.call(value) === '[object Object]';
}

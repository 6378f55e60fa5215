import type { HttpAttempt } from '../http/transport/index.js';

/**
 * Why a message was not delivered. Every reason is safe to show to the customer.
 *
 * - `status`: the response had a status other than 2xx.
 * - `address`: the host name is unknown, or the URL is not allowed.
 * - `connection`, `tls`: no connection, or no secure one, could be made.
 * - `timeout`, `incomplete`: the response was late, or broke off.
 * - `sender`: the fault is the application's, such as its proxy or its keys.
 * - `disabled`, `unsubscribed`: no request was made, because of the endpoint's settings.
 * - `unknown`: the cause was not recorded.
 */
export type WebhookFailureReason =
  | 'status'
  | 'address'
  | 'connection'
  | 'tls'
  | 'timeout'
  | 'incomplete'
  | 'sender'
  | 'disabled'
  | 'unsubscribed'
  | 'unknown';

/** One attempt to send a message. */
export interface WebhookAttempt {
  readonly at: Date;
  /** Undefined if it was not recorded. */
  readonly durationMs?: number;
  /** The HTTP status, if there was a response. */
  readonly status?: number;
  /** Undefined if the attempt succeeded. */
  readonly reason?: WebhookFailureReason;
  /** The reason in words. */
  readonly error?: string;
  /** The start of the response's body, with the option `keepResponseBytes`. Escape it before you display it. */
  readonly response?: string;
}

export interface Failure {
  readonly reason: WebhookFailureReason;
  readonly status?: number;
}

const TEXTS: Readonly<Record<Exclude<WebhookFailureReason, 'status'>, string>> = {
  // One text for an unknown and an internal name, so that a customer cannot list the internal ones.
  address: 'the address is unknown, not public or not allowed.',
  connection: 'the server cannot be reached.',
  tls: "the TLS handshake failed. Check the server's certificate.",
  timeout: 'the request timed out.',
  incomplete: 'the connection ended without a complete response.',
  sender: 'the sender had a problem of its own.',
  disabled: 'the endpoint is disabled.',
  unsubscribed: 'the endpoint no longer receives this type.',
  unknown: 'the request failed.',
};

export function describeFailure({ reason, status }: Failure): string {
  return reason === 'status' ? `the server responded ${status}.` : TEXTS[reason];
}

/** The errors that the outbox stores are for operators. Only a status or one of the fixed texts is taken from them. */
export function readStoredError(error: string): Failure {
  const status = /(?:^|: )(?:the server|https?:\/\/\S+) responded (\d{3})(?:\.| with )/.exec(error)?.[1];
  if (status !== undefined) return { reason: 'status', status: Number(status) };
  const reasons = ['disabled', 'unsubscribed'] as const;
  return { reason: reasons.find((reason) => error.endsWith(TEXTS[reason])) ?? 'unknown' };
}

const MASK = '[masked]';
/** These are not secret, and a response is easier to read with them. */
const PUBLIC_HEADERS: readonly string[] = [
  'content-type',
  'user-agent',
  'outbox-attempt',
  'webhook-id',
  'webhook-timestamp',
];
const SHORTEST_SECRET = 3;
/** Shorter parts of a value are words such as `Bearer`. */
const SHORTEST_PART = 8;

/** Returns the start of a response as text that PostgreSQL can store, without the header values of its request. */
export function responseText({ responseStart, requestHeaders }: HttpAttempt, maxBytes: number): string | undefined {
  if (responseStart === undefined || maxBytes === 0) return undefined;
  // Secrets are found before the text is cut, so that the cut leaves no part of one.
  const text = decode(responseStart);
  const isSecret = new Uint8Array(text.length);
  for (const secret of secretsIn(requestHeaders)) markOccurrences(secret, text, isSecret);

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

function markOccurrences(secret: string, text: string, isSecret: Uint8Array): void {
  const start = secret.slice(0, SHORTEST_PART);
  for (let index = text.indexOf(start); index >= 0; ) {
    // A response that breaks off can end with the start of a secret.
    const isFound = secret.startsWith(text.slice(index, index + secret.length));
    if (isFound) isSecret.fill(1, index, index + secret.length);
    index = text.indexOf(start, index + (isFound ? secret.length : 1));
  }
}

function secretsIn(headers: HttpAttempt['requestHeaders']): Set<string> {
  const values = Object.entries(headers).flatMap(([name, value]) => (PUBLIC_HEADERS.includes(name) ? [] : value));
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

function withEncodings(secret: string): string[] {
  const json = JSON.stringify(secret).slice(1, -1);
  const html = secret
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
  return [secret, json, json.replaceAll('/', '\\/'), html, encodeURIComponent(secret)];
}

import { validateHeaderName, validateHeaderValue } from 'node:http';
import { runIsolated } from '../../core/support/background.js';
import { ConfigurationError, NonRetryableError, RetryLaterError } from '../../core/support/errors.js';
import { untilAborted } from '../../core/support/timing.js';
import { type PublishOutcome, withCause } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';
import { WebhookSigner } from './webhook-signer.js';

/** Computes an option for each attempt. `signal` aborts when the transport stops waiting. */
export type PerEvent<T> = (event: OutgoingEvent, signal: AbortSignal) => T | Promise<T>;

export interface Credentials {
  readonly headers: Readonly<Record<string, string>>;
  readonly signer: WebhookSigner | undefined;
}

export interface CredentialOptions {
  readonly headers: Credentials['headers'] | PerEvent<Credentials['headers']>;
  readonly signer: Credentials['signer'] | PerEvent<string | readonly string[] | undefined>;
  readonly timeoutMs: number;
}

/** Runs the `headers` and `secret` functions. Returns an outcome instead if one fails or has an invalid result. */
export async function loadCredentials(
  { headers, signer, timeoutMs }: CredentialOptions,
  event: OutgoingEvent,
  signals: readonly AbortSignal[],
): Promise<Credentials | PublishOutcome> {
  if (typeof headers !== 'function' && typeof signer !== 'function') return { headers, signer };
  const waiting = new AbortController();
  const abort = (): void => waiting.abort();
  const timer = setTimeout(abort, timeoutMs);
  for (const signal of signals) signal.addEventListener('abort', abort);
  if (signals.some(({ aborted }) => aborted)) abort();
  let running: string | undefined;
  const call = async <T>(name: string, compute: PerEvent<T>): Promise<T> => {
    running = name;
    const computing = runIsolated(() => compute(event, waiting.signal));
    const value = await untilAborted(Promise.resolve(computing), waiting.signal, () =>
      Promise.reject<T>(waiting.signal.reason),
    );
    running = undefined;
    return value;
  };
  try {
    return {
      headers: typeof headers === 'function' ? computedHeaders(await call('headers', headers)) : headers,
      signer: typeof signer === 'function' ? computedSigner(await call('secret', signer)) : signer,
    };
  } catch (error) {
    if (running === undefined && error instanceof ConfigurationError) return { kind: 'retry', error: error.message };
    const problem = waiting.signal.aborted ? 'did not finish in time' : `failed (${codeOf(error)})`;
    return withCause(outcomeOfError(error, `the "${running ?? 'headers'}" function ${problem}.`), error);
  } finally {
    clearTimeout(timer);
    for (const signal of signals) signal.removeEventListener('abort', abort);
  }
}

/** Treats an unexpected error as a possible outage, because a token service that is down fails every event. */
function outcomeOfError(thrown: unknown, text: string): PublishOutcome {
  if (thrown instanceof NonRetryableError) return { kind: 'dead', error: text };
  if (thrown instanceof RetryLaterError) return { kind: 'defer', reason: text, delayMs: thrown.delayMs };
  return { kind: 'unreachable', error: text, mayBeEvent: true };
}

function computedHeaders(headers: Credentials['headers']): Credentials['headers'] {
  if (typeof headers === 'object' && headers !== null && !(Symbol.iterator in headers))
    return requireStaticHeaders(headers);
  throw new ConfigurationError('HttpTransport: the "headers" function must return a plain object.');
}

function computedSigner(secret: string | readonly string[] | undefined): WebhookSigner {
  if (secret !== undefined && [secret].flat().every((one) => typeof one === 'string')) return new WebhookSigner(secret);
  throw new ConfigurationError('HttpTransport: the "secret" function must return a string or a list of strings.');
}

/** Omits the message, in which token clients and JSON parsers quote secrets. */
export function codeOf(error: unknown): string {
  const { code, cause, name } = Object(error);
  return (
    [code, cause?.code, name].find(
      (text) => typeof text === 'string' && /^([A-Z_]{1,60}|[A-Za-z]{0,40}Error)$/.test(text),
    ) ?? 'no code'
  );
}

/** Names that the transport or the connection sets; a second value could break framing or the signature. */
const RESERVED_HEADERS = new Set([
  'content-type',
  'content-length',
  'host',
  'webhook-id',
  'webhook-timestamp',
  'webhook-signature',
  'connection',
  'keep-alive',
  'transfer-encoding',
  'upgrade',
  'expect',
]);

/**
 * Headers in lower case.
 *
 * @throws ConfigurationError with the name, never the value, of a header that is reserved, malformed or given twice.
 */
export function requireStaticHeaders(headers: Readonly<Record<string, string>>): Record<string, string> {
  const accepted = new Map<string, string>();
  for (const [given, value] of Object.entries(headers)) {
    const name = given.toLowerCase();
    if (RESERVED_HEADERS.has(name)) throw invalidHeader(given, 'is set by the transport. Remove it.');
    if (accepted.has(name)) throw invalidHeader(given, 'is specified twice. Header names are case-insensitive.');
    if (!isValidHeader(name, value)) throw invalidHeader(given, 'has a name or value that HTTP does not allow.');
    accepted.set(name, value);
  }
  return Object.fromEntries(accepted);
}

/** Discards Node's error, which could contain the header's value. */
function isValidHeader(name: string, value: string): boolean {
  try {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    return typeof value === 'string';
  } catch {
    return false;
  }
}

function invalidHeader(name: string, problem: string): ConfigurationError {
  return new ConfigurationError(`HttpTransport: header ${JSON.stringify(name)} ${problem}`);
}

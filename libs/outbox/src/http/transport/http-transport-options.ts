import dns, { lookup as systemLookup } from 'node:dns';
import type { LookupFunction } from 'node:net';
import { isolated } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { checkOptions, type OptionNames, requireWhole } from '../../core/support/options.js';
import type { Dead, PublishOutcome } from '../../core/transport/publish-outcome.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { isDead } from '../../formats/cloud-event-message.js';
import { type CustomMessage, type EventEncoder, toCustomMessage } from '../../formats/custom-message.js';
import { resolveEncoding } from '../../formats/encode-batch.js';
import { AddressPolicy, guardedLookup, parseTarget, TargetRefusedError } from './address-policy.js';
import { type HttpTlsOptions, requireSecureContext } from './client-tls.js';
import { type CredentialOptions, type PerEvent, requireStaticHeaders } from './credentials.js';
import { type HttpAttempt, ignoringErrors } from './http-attempt.js';
import { requireProxyUrl } from './proxy-connector.js';
import { queuedLookup } from './queued-lookup.js';
import type { HttpResponseHead } from './response-outcome.js';
import { WebhookSigner } from './webhook-signer.js';

/** The URL, authentication, limits and response handling of HttpTransport. */
export interface HttpTransportOptions {
  /**
   * The http or https URL to POST to, without credentials (use `headers`).
   * A function is called whenever the event is claimed, and each URL that it returns is an endpoint.
   */
  readonly url: string | ((event: OutgoingEvent) => string | Promise<string>);
  /**
   * With a `url` function: the label of the event's endpoint, such as a customer's id. Events with one label share a circuit
   * breaker, and hooks, errors and operator tools show it. Default: the URL's origin and a digest of the rest.
   */
  readonly endpoint?: (event: OutgoingEvent) => string | undefined | Promise<string | undefined>;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
  /**
   * Standard Webhooks secret: base64, with or without `whsec_`. For rotation, pass a list, newest first; each
   * request is signed with all of them. Without a secret, requests are not signed. A function selects the secret per
   * event; if it returns none, the attempt fails.
   */
  readonly secret?: string | readonly string[] | PerEvent<string | readonly string[] | undefined>;
  /** Also sends the id, timestamp and signature of a signed request as `svix-id`, `svix-timestamp` and `svix-signature`; default false. */
  readonly svixHeaders?: boolean;
  /** Sent with every request, for example `authorization`. A function runs per attempt. Values are treated as secrets. */
  readonly headers?: Readonly<Record<string, string>> | PerEvent<Readonly<Record<string, string>>>;
  /** Returns the body, content type and headers to send instead of a CloudEvent. The transport adds the event id. */
  readonly encode?: EventEncoder;
  /** A client certificate and trusted authorities, as file contents. */
  readonly tls?: HttpTlsOptions;
  /** URL of an HTTP or HTTPS proxy that supports CONNECT, optionally with credentials. */
  readonly proxy?: string | undefined;
  /** Timeout in ms for the whole request: DNS, connect, TLS, request, response head and body. Default 10,000. */
  readonly timeoutMs?: number;
  /** Bytes of a response body that are read before the connection is destroyed. Default 65,536. */
  readonly maxResponseBytes?: number;
  /** Upper limit for a `Retry-After` delay; default 3,600,000 ms. */
  readonly maxRetryAfterMs?: number;
  /**
   * With a `url` function: a fixed pause for a host that cannot be reached. Jitter shortens it by up to half. Default: the
   * destination's `pauseBaseMs`, doubling to `pauseCapMs`.
   */
  readonly unreachableDelayMs?: number;
  /**
   * Connections per origin; default 32. With a fixed `url`, keep it at or above `concurrency` × `batchesInFlight` of the
   * destination. With a `url` function, one endpoint gets at most half of them.
   */
  readonly connections?: number;
  /**
   * Counts a 2xx response as delivered only if it comes from a route with `@Inbox`, and retries any other. The error of a
   * rejected event includes the inbox's reason. Use false for a receiver without such a route. Required with a fixed
   * `url`; with a `url` function, the default is false.
   */
  readonly requireInbox?: boolean;
  /**
   * Returns a custom outcome for a response, or undefined for the built-in one. `delivered` does not count if the
   * response breaks off.
   */
  readonly classify?: (response: HttpResponseHead) => PublishOutcome | undefined;
  /**
   * Called before `publish()` resolves, once for each request that was made or that failed before it was sent. It is not
   * awaited, and its errors do not change the outcome.
   */
  readonly onAttempt?: (event: OutgoingEvent, attempt: HttpAttempt) => void;
  /**
   * Rejects every address that is not public unicast. Default: on if `url` is a function, otherwise off. `allow` lists
   * host names, addresses and CIDR ranges that may be internal.
   */
  readonly ssrfGuard?: boolean | { readonly allow: readonly string[] };
  /** Resolver with the signature of `dns.lookup`, for custom DNS. The guard checks the addresses that it returns. */
  readonly lookup?: LookupFunction;
}

const OPTION_NAMES: OptionNames<HttpTransportOptions> = {
  url: true,
  endpoint: true,
  source: true,
  secret: 'opaque',
  svixHeaders: 'boolean',
  headers: 'opaque',
  encode: true,
  tls: 'opaque',
  proxy: true,
  timeoutMs: true,
  maxResponseBytes: true,
  maxRetryAfterMs: true,
  unreachableDelayMs: true,
  connections: true,
  requireInbox: 'boolean',
  classify: true,
  onAttempt: true,
  ssrfGuard: { allow: 'opaque' },
  lookup: true,
};

/** Node's timers fire at once above this. */
const MAX_TIMER_MS = 2_147_483_647;

export type ResolvedHttpOptions = Readonly<ReturnType<typeof resolveHttpOptions>>;

export function resolveHttpOptions(options: HttpTransportOptions, closing: AbortSignal = new AbortController().signal) {
  checkOptions('HttpTransport', options, OPTION_NAMES);
  const addressPolicy = resolvePolicy(options);
  const isFixed = typeof options.url !== 'function';
  const lookup = options.lookup && isolated(options.lookup);
  const timeoutMs = wholeOption('timeoutMs', options.timeoutMs ?? 10_000, 1);
  const isOwnHost = isFixed && addressPolicy === undefined;
  const resolve = lookup ?? (isOwnHost ? undefined : defaultLookup(addressPolicy, timeoutMs, closing));
  return {
    url: typeof options.url === 'function' ? isolated(options.url) : fixedTarget(options.url, addressPolicy),
    endpoint: resolveEndpoint(options),
    source: requireSource('HttpTransport', options.source),
    signer: resolveSigner(options),
    svixHeaders: options.svixHeaders === true,
    headers: typeof options.headers === 'function' ? options.headers : requireStaticHeaders(options.headers ?? {}),
    encoding: resolveEncoding('HttpTransport', options.encode, toHttpMessage),
    secureContext: options.tls && requireSecureContext(options.tls),
    proxy:
      options.proxy === undefined ? undefined : { url: requireProxyUrl(options.proxy), ca: options.tls?.ca, lookup },
    timeoutMs,
    maxResponseBytes: wholeOption('maxResponseBytes', options.maxResponseBytes ?? 65_536, 0),
    maxRetryAfterMs: wholeOption('maxRetryAfterMs', options.maxRetryAfterMs ?? 3_600_000, 1),
    unreachableDelayMs:
      isFixed || options.unreachableDelayMs == null
        ? undefined
        : wholeOption('unreachableDelayMs', options.unreachableDelayMs, 1000),
    connections: wholeOption('connections', options.connections ?? 32, 1),
    requireInbox: resolveRequireInbox(options),
    classify: options.classify ? isolated(options.classify) : () => undefined,
    onAttempt: options.onAttempt && ignoringErrors(options.onAttempt),
    /** Undefined if the SSRF guard is off. */
    addressPolicy,
    lookup: resolve && addressPolicy ? guardedLookup(resolve, addressPolicy) : resolve,
    /** Whether `checkUrl()` resolves host names. */
    checksHostNames: addressPolicy !== undefined || lookup !== undefined,
  };
}

/** The system's resolver. The hosts in `ssrfGuard.allow` are the operator's own, so they wait for no other name. */
function defaultLookup(policy: AddressPolicy | undefined, timeoutMs: number, closing: AbortSignal): LookupFunction {
  // Like a socket, read `dns.lookup` for each call, because the application may replace it.
  if (policy === undefined) return queuedLookup((...args) => dns.lookup(...args), timeoutMs, closing);
  const direct: LookupFunction = systemLookup;
  const queued = queuedLookup(direct, timeoutMs, closing);
  return (hostname, options, callback) => (policy.allowsHost(hostname) ? direct : queued)(hostname, options, callback);
}

function resolveEndpoint({ url, endpoint }: HttpTransportOptions): HttpTransportOptions['endpoint'] {
  if (endpoint === undefined) return undefined;
  if (typeof url === 'function' && typeof endpoint === 'function') return isolated(endpoint);
  throw new ConfigurationError('HttpTransport: "endpoint" must be a function, and requires a "url" function.');
}

/** Neither default is safe: false accepts a maintenance page, and true repeats events to a receiver without an inbox. */
function resolveRequireInbox({ url, requireInbox }: HttpTransportOptions): boolean {
  if (typeof requireInbox === 'boolean' || typeof url === 'function') return requireInbox ?? false;
  throw new ConfigurationError(
    'HttpTransport: set "requireInbox": true if the URL leads to a route with @Inbox, so that the 2xx of a maintenance page or of another route is no delivery, and false for any other receiver.',
  );
}

/** `secret: process.env.NAME` with the variable unset must not turn into unsigned requests. */
function resolveSigner(options: HttpTransportOptions): CredentialOptions['signer'] {
  if (typeof options.secret === 'function') return options.secret;
  if (options.secret !== undefined) return new WebhookSigner(options.secret);
  if (!('secret' in options)) return undefined;
  throw new ConfigurationError('HttpTransport: "secret" is undefined. Omit the option to send without a signature.');
}

function toHttpMessage(result: unknown): CustomMessage | Dead {
  const message = toCustomMessage(result);
  try {
    return isDead(message) ? message : { ...message, headers: requireStaticHeaders(message.headers) };
  } catch (error) {
    return { kind: 'dead', error: `the "encode" function returned an invalid header: ${describeError(error)}` };
  }
}

function resolvePolicy({ url, ssrfGuard }: HttpTransportOptions): AddressPolicy | undefined {
  const guard = ssrfGuard ?? typeof url === 'function';
  if (guard === false) return undefined;
  const allow = guard === true ? [] : guard.allow;
  if (Symbol.iterator in Object(allow)) return new AddressPolicy(allow);
  throw new ConfigurationError(
    'HttpTransport: "ssrfGuard" must be true, false or { allow } with a list of addresses. Text is not converted.',
  );
}

function fixedTarget(url: string, addressPolicy: AddressPolicy | undefined): URL {
  try {
    return parseTarget(url, addressPolicy);
  } catch (error) {
    if (!(error instanceof TargetRefusedError)) throw error;
    throw new ConfigurationError(`HttpTransport: ${error.message}`);
  }
}

function wholeOption(name: string, value: number, min: number): number {
  return requireWhole('HttpTransport', name, value, { min, max: MAX_TIMER_MS });
}

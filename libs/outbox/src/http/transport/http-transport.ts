import { createHash } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { isIP } from 'node:net';
import type { Agent } from 'undici';
import type { EventEnvelope } from '../../core/event/envelope.js';
import { STALE_EVENT } from '../../core/event/out-of-order.js';
import { describeError } from '../../core/support/log-text.js';
import { halfJitterMs, monotonicMs, systemRandom, untilAborted, wallClockMs } from '../../core/support/timing.js';
import { held, type PublishOutcome, withCause } from '../../core/transport/publish-outcome.js';
import type { Endpoint, OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { isDead, STRUCTURED_TYPE, toStructuredCloudEvent } from '../../formats/cloud-event-message.js';
import type { PreparedEvent } from '../../formats/custom-message.js';
import { parseTarget, TargetRefusedError } from './address-policy.js';
import { mayBeCertificateRejection } from './client-tls.js';
import { Connector } from './connector.js';
import { type Credentials, loadCredentials } from './credentials.js';
import { type Ending, type ExchangeResult, exchange, isTimeout } from './exchange.js';
import { classifyFailure } from './http-attempt.js';
import { type HttpTransportOptions, type ResolvedHttpOptions, resolveHttpOptions } from './http-transport-options.js';
import { awaitedDeploymentOf, inboxReasonOf, isRefusedAsStale } from './inbox-reason.js';
import { classifyResponse, retryWithoutReceipt } from './response-outcome.js';
import { createAgent } from './undici.js';

const DEFAULT_UNREACHABLE_DELAY_MS = 30_000;

/**
 * Publishes each event as one POST of a CloudEvent in structured JSON, signed as Standard Webhooks when there is a
 * secret. `delivered` means that the receiver returned a complete 2xx response in time. Redirects are never followed,
 * and no secret, URL path or query enters an error text. Of a response body, only an inbox's reason does.
 */
export class HttpTransport implements Transport {
  readonly capabilities: TransportCapabilities = { batch: false, keepsOrderPerKey: false, deduplicates: false };
  /** Set if `url` is a function. */
  readonly locate: Transport['locate'];
  readonly #options: ResolvedHttpOptions;
  readonly #connector: Connector;
  readonly #agent: Agent;
  readonly #target: URL | Endpoints;
  readonly #closing = new AbortController();

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: HttpTransportOptions) {
    this.#options = resolveHttpOptions(options, this.#closing.signal);
    const { url, connections } = this.#options;
    const target = url instanceof URL ? url : new Endpoints(url, this.#options);
    this.#target = target;
    this.locate = target instanceof URL ? undefined : (event) => target.locate(event);
    // Each socket and request adds a listener and removes it later, so Node's leak warning does not apply.
    setMaxListeners(0, this.#closing.signal);
    this.#connector = new Connector(this.#options, this.#closing.signal);
    this.#agent = createAgent({
      connections,
      // One deadline covers the whole exchange; undici's own timeouts would restart with every byte.
      headersTimeout: 0,
      bodyTimeout: 0,
      connect: (origin, callback) => this.#connector.connect(origin, callback),
    });
  }

  /** Rejects only when a function from the options (`url`, `endpoint`, `classify`) throws. */
  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) =>
      Promise.all(events.map((event) => this.#publishOne(event, signal))),
    );
  }

  /**
   * Applies the address guard to a URL without sending a request, for example when a customer enters it.
   *
   * @throws TargetRefusedError if the URL is invalid or blocked, or if its host name cannot be resolved within `timeoutMs`.
   */
  async checkUrl(url: string): Promise<void> {
    const { addressPolicy, checksHostNames, lookup, timeoutMs } = this.#options;
    const { hostname } = parseTarget(url, addressPolicy);
    const isAddress = hostname.startsWith('[') || isIP(hostname) !== 0;
    if (isAddress || !checksHostNames || lookup === undefined) return;
    const resolving = new Promise((resolve) => lookup(hostname, {}, resolve));
    const failure = await untilAborted(resolving, AbortSignal.timeout(timeoutMs), () => 'timeout');
    if (failure instanceof TargetRefusedError) throw failure;
    if (failure) throw new TargetRefusedError('its host name cannot be resolved.');
  }

  /** Destroys all connections immediately. Requests in flight return `retry`. */
  async close(): Promise<void> {
    this.#closing.abort();
    await this.#agent.destroy();
  }

  async #publishOne(event: OutgoingEvent, signal: AbortSignal): Promise<PublishOutcome> {
    const endpoints = this.#target;
    if (endpoints instanceof URL) return this.#post(event, endpoints, signal);
    const isLocated = endpoints.isLocated(event);
    const target = await untilAborted(endpoints.targetOf(event), signal, () => undefined);
    if (target === undefined)
      return isTimeout(signal.reason) ? { kind: 'retry', error: 'the "url" function did not finish in time.' } : held;
    if (target instanceof TargetRefusedError) {
      this.#options.onAttempt?.(event, { failure: 'address', durationMs: 0, requestHeaders: {} });
      return { kind: 'dead', error: target.message };
    }
    const outcome = await this.#post(event, target, signal);
    return isLocated ? this.#withChosenDelay(outcome) : this.#forEventOnly(outcome);
  }

  #withChosenDelay(outcome: PublishOutcome): PublishOutcome {
    const { unreachableDelayMs } = this.#options;
    if (outcome.kind !== 'unreachable' || outcome.scope !== 'host' || unreachableDelayMs === undefined) return outcome;
    if (outcome.isOwnFault) return outcome;
    return {
      kind: 'defer',
      reason: outcome.error,
      delayMs: Math.ceil(halfJitterMs(unreachableDelayMs, systemRandom)),
      scope: 'host',
    };
  }

  /** Defers only this event. The dispatcher does not know its endpoint, and would pause the whole destination. */
  #forEventOnly(outcome: PublishOutcome): PublishOutcome {
    const { unreachableDelayMs = DEFAULT_UNREACHABLE_DELAY_MS } = this.#options;
    if (outcome.kind === 'defer') return { kind: 'defer', reason: outcome.reason, delayMs: outcome.delayMs };
    if (outcome.kind !== 'unreachable') return outcome;
    return withCause(
      { kind: 'defer', reason: outcome.error, delayMs: Math.ceil(halfJitterMs(unreachableDelayMs, systemRandom)) },
      outcome.cause,
    );
  }

  async #post(event: PreparedEvent, target: URL, signal: AbortSignal): Promise<PublishOutcome> {
    const content = event.custom?.body ?? toStructuredCloudEvent(event, this.#options.source);
    if (isDead(content)) return content;
    const body = Buffer.from(content);
    const signals = [signal, this.#closing.signal];
    const startedMs = monotonicMs();
    const elapsedMs = (): number => Math.round(monotonicMs() - startedMs);
    const credentials = await loadCredentials(this.#options, event, signals);
    if ('kind' in credentials) {
      if (signals.some(({ aborted, reason }) => aborted && !isTimeout(reason))) return held;
      this.#options.onAttempt?.(event, { failure: 'sender', durationMs: elapsedMs(), requestHeaders: {} });
      return credentials;
    }
    const request = { url: target, headers: this.#headersOf(event, body, credentials), body };
    const result = await exchange(this.#agent, request, this.#options, signals);
    const { wasSent, head, ending } = result;
    if (!wasSent && ending.kind === 'aborted') return held;

    const durationMs = elapsedMs();
    const phase = wasSent ? undefined : this.#connector.findBlockingPhase(target.origin, ending, durationMs);
    const failure = classifyFailure(result, phase);
    this.#options.onAttempt?.(event, {
      ...(head && { status: head.status, responseStart: result.bodyStart }),
      ...(failure && { failure }),
      durationMs,
      requestHeaders: request.headers,
    });
    const outcome = this.#outcomeOf(event, target, result);
    if (outcome.kind !== 'unreachable' || phase !== 'proxy') return outcome;
    const error =
      ending.kind === 'timeout' ? `${outcome.error} The proxy did not accept the connection.` : outcome.error;
    return withCause({ ...outcome, error, isOwnFault: true }, outcome.cause);
  }

  #outcomeOf(event: OutgoingEvent, target: URL, result: ExchangeResult): PublishOutcome {
    const { secureContext, classify } = this.#options;
    const outcome = exchangeOutcome(event, result, target.origin, this.#options);
    if (secureContext === undefined || !('error' in outcome) || !mayBeCertificateRejection(result)) return outcome;
    if (result.head !== undefined && classify(result.head) !== undefined) return outcome;
    const error = `the client certificate may be missing or rejected: ${outcome.error}`;
    return withCause({ kind: 'retry', error, mayBeOutage: true }, outcome.cause);
  }

  #headersOf(event: PreparedEvent, body: Buffer, { headers, signer }: Credentials): Record<string, string> {
    const { id } = event.envelope;
    const own = {
      'user-agent': 'nestjs-transactional-outbox',
      'outbox-attempt': String(event.attempt),
      ...event.custom?.headers,
      ...headers,
      'content-type': event.custom?.contentType ?? STRUCTURED_TYPE,
      'webhook-id': id,
    };
    if (signer === undefined) return own;
    const signed = signer.sign(id, wallClockMs(), body);
    const svix = {
      'svix-id': id,
      'svix-timestamp': signed['webhook-timestamp'],
      'svix-signature': signed['webhook-signature'],
    };
    return { ...own, ...signed, ...(this.#options.svixHeaders && svix) };
  }
}

const DIGEST_LENGTH = 12;
/** The host of a labelled event whose URL is invalid or cannot be loaded. Its outcome still gets the label. */
const NO_HOST = '(none)';

export type Target = URL | TargetRefusedError;

/** Resolves the `url` function once per attempt: `locate()` and the request share the result. */
export class Endpoints {
  private readonly located = new WeakMap<EventEnvelope, Promise<Target>>();

  constructor(
    private readonly url: (event: OutgoingEvent) => string | Promise<string>,
    private readonly options: Pick<ResolvedHttpOptions, 'endpoint' | 'addressPolicy' | 'connections'>,
  ) {}

  /** @throws what a function from the options throws. */
  async locate(event: OutgoingEvent): Promise<Endpoint | undefined> {
    const labelling = this.labelOf(event);
    const resolving = labelling.then(() => this.resolve(event));
    this.located.set(event.envelope, resolving);
    const target = await resolving.catch(() => undefined); // The publish reports the error.
    const label = await labelling;
    const maxCallsToHost = this.options.connections;
    if (target instanceof URL) return { label: label ?? defaultLabel(target), host: target.origin, maxCallsToHost };
    return label === undefined ? undefined : { label, host: NO_HOST, maxCallsToHost };
  }

  /** Whether `locate()` was called for this attempt. A transport that wraps HttpTransport may not forward the call. */
  isLocated({ envelope }: OutgoingEvent): boolean {
    return this.located.has(envelope);
  }

  /** @throws what a function from the options throws. */
  targetOf(event: OutgoingEvent): Promise<Target> {
    const resolving = this.located.get(event.envelope) ?? this.resolve(event);
    this.located.delete(event.envelope);
    return resolving;
  }

  private async labelOf(event: OutgoingEvent): Promise<string | undefined> {
    return String((await this.options.endpoint?.(event)) ?? '') || undefined;
  }

  private async resolve(event: OutgoingEvent): Promise<Target> {
    try {
      return parseTarget(await this.url(event), this.options.addressPolicy);
    } catch (error) {
      if (error instanceof TargetRefusedError) return error;
      throw error;
    }
  }
}

/** Paths and queries carry tokens, so only a digest of them is shown. */
function defaultLabel({ origin, pathname, search }: URL): string {
  const digest = createHash('sha256').update(`${origin}${pathname}${search}`).digest('hex');
  return `${origin}#${digest.slice(0, DIGEST_LENGTH)}`;
}

type OutcomeOptions = Pick<ResolvedHttpOptions, 'classify' | 'maxRetryAfterMs' | 'requireInbox'>;

/**
 * Maps the result of a request to the outcome of its event.
 *
 * @param origin Scheme, host and port: the only parts of the URL that an error may show, because paths and queries
 *   carry tokens.
 */
function exchangeOutcome(
  event: OutgoingEvent,
  result: ExchangeResult,
  origin: string,
  options: OutcomeOptions,
): PublishOutcome {
  const outcome = classify(event, result, origin, options);
  return result.ending.kind === 'failed' ? withCause(outcome, result.ending.error) : outcome;
}

function classify(
  event: OutgoingEvent,
  result: ExchangeResult,
  origin: string,
  options: OutcomeOptions,
): PublishOutcome {
  const { head, ending } = result;
  if (!result.wasSent) return unsentOutcome(ending, origin);
  if (head === undefined) {
    return {
      kind: 'retry',
      error: `${origin} may have received the event, but did not respond: ${describe(ending)}`,
      mayBeOutage: true,
    };
  }
  const custom = options.classify(head);
  const byStatus = custom ?? classifyResponse(head, origin, options.maxRetryAfterMs);
  const isStale = !custom && byStatus.kind === 'dead' && isRefusedAsStale(result);
  const outcome: PublishOutcome = isStale ? { ...byStatus, code: STALE_EVENT } : byStatus;
  const reason = custom ? undefined : inboxReasonOf(result, event, options);
  if (reason !== undefined && 'error' in outcome) return { ...outcome, error: `${outcome.error} ${reason}` };
  const awaited = outcome.kind === 'defer' && awaitedDeploymentOf(result, event);
  if (awaited) return { ...outcome, reason: `${origin} responded ${head.status}: ${awaited}` };
  // A response that breaks off may mean that the receiver crashed, unless `maxResponseBytes` cut it short.
  if (outcome.kind === 'delivered' && ending.kind !== 'complete' && ending.kind !== 'too-long') {
    return {
      kind: 'retry',
      error: `${origin} responded ${head.status}, but the response was incomplete: ${describe(ending)}`,
      mayBeOutage: true,
    };
  }
  return outcome.kind === 'delivered' && options.requireInbox
    ? (retryWithoutReceipt(head, origin) ?? outcome)
    : outcome;
}

/** The outcome of a request that was never sent. Trying again costs the event no attempt. */
function unsentOutcome(ending: Ending, origin: string): PublishOutcome {
  if (ending.kind === 'failed' && ending.error instanceof TargetRefusedError) {
    return { kind: 'dead', error: `${origin}: ${ending.error.message}` };
  }
  return { kind: 'unreachable', error: `${origin} cannot be reached: ${describe(ending)}`, scope: 'host' };
}

function describe(ending: Ending): string {
  switch (ending.kind) {
    case 'timeout':
      return 'the request timed out.';
    case 'aborted':
      return 'the request was aborted.';
    case 'too-long':
      return 'the body is longer than maxResponseBytes.';
    case 'failed':
      return describeError(ending.error);
    case 'complete':
      return 'the response was complete.';
  }
}

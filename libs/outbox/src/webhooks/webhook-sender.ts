import { Logger } from '@nestjs/common';
import { type HttpAttempt, type HttpResponseHead, HttpTransport } from '../http/transport/index.js';
import type { Endpoint, EventEnvelope, OutgoingEvent, PublishOutcome } from '../index.js';
import type { AttemptStore } from './attempt-store.js';
import type { EndpointMonitor, Verdict } from './endpoint-monitor.js';
import { type EndpointStore, receives, type StoredEndpoint } from './endpoint-store.js';
import type { KeyRing } from './key-ring.js';
import { responseText } from './response-text.js';
import { REQUEST_TIMEOUT_MS } from './time-limits.js';
import { describeFailure } from './webhook-attempt.js';
import { InvalidWebhookRequestError } from './webhook-errors.js';
import { isTestMessage } from './webhook-events.js';
import { parseUrl } from './webhook-input.js';
import type { WebhookMessage } from './webhook-messages.js';
import type { WebhooksModuleOptions } from './webhook-options.js';

/** A pause belongs to the endpoint's id, so it also holds back a new URL, a test message and `retry()`. */
const MAX_RETRY_AFTER_MS = 60_000;

const GONE: PublishOutcome = { kind: 'retry', error: 'the server responded 410.' };
const DISABLED: PublishOutcome = { kind: 'dead', error: describeFailure({ reason: 'disabled' }) };
const UNSUBSCRIBED: PublishOutcome = { kind: 'dead', error: describeFailure({ reason: 'unsubscribed' }) };
const DELETED: PublishOutcome = { kind: 'defer', reason: 'the endpoint was deleted.', delayMs: 60_000 };
const NOT_LOADED: PublishOutcome = {
  kind: 'unreachable',
  error: 'the endpoint could not be loaded.',
  isOwnFault: true,
};

interface Receiver {
  readonly stored: StoredEndpoint;
  readonly secrets?: readonly string[];
  readonly headers?: Readonly<Record<string, string>>;
  /** Set instead of those if no key opens them. */
  readonly problem?: string;
}

/** Where a message goes, or the outcome that it gets without a request. */
type Target = Receiver | PublishOutcome;

/**
 * Signs and sends messages. A message's endpoint is read before each attempt, and decides what happens:
 *
 * enabled:      the message is sent. The result goes to the log and to EndpointMonitor.
 * unsubscribed: the message becomes a dead letter without a request, unless the customer has asked for it.
 * disabled:     the message becomes a dead letter without a request. `enable()` redrives it.
 * unreadable:   the message waits for the right key or policy, and spends no attempt.
 * deleted:      the message waits until UnsentMessages discards it.
 */
export class WebhookSender {
  /** The option `http.timeoutMs`. */
  readonly timeoutMs: number | undefined;
  private readonly logger = new Logger('Webhooks');
  private readonly http: HttpTransport;
  private readonly schemes: readonly string[];
  private readonly keepResponseBytes: number;
  private readonly targets = new WeakMap<EventEnvelope, Target>();
  private readonly requests = new WeakMap<EventEnvelope, HttpAttempt>();
  private lookup: { readonly ids: Set<string>; readonly found: Promise<Map<string, Target>> } | undefined;

  constructor(
    private readonly store: EndpointStore,
    private readonly keys: KeyRing,
    private readonly monitor: EndpointMonitor,
    private readonly attempts: AttemptStore,
    { http, allowHttp, keepResponseBytes = 0 }: WebhooksModuleOptions,
  ) {
    this.schemes = allowHttp === true ? ['http://', 'https://'] : ['https://'];
    this.keepResponseBytes = keepResponseBytes;
    this.timeoutMs = http?.timeoutMs;
    this.http = new HttpTransport({
      timeoutMs: REQUEST_TIMEOUT_MS,
      maxRetryAfterMs: MAX_RETRY_AFTER_MS,
      ...http,
      url: (event) => this.receiverOf(event)?.stored.endpoint.url ?? '',
      secret: (event) => this.receiverOf(event)?.secrets,
      endpoint: (event) => messageOf(event).endpointId,
      // The application's `headers` take precedence over these.
      encode: (event) => ({
        body: messageOf(event).body,
        contentType: 'application/json',
        headers: this.receiverOf(event)?.headers,
      }),
      classify,
      onAttempt: ({ envelope }, request) => this.requests.set(envelope, request),
    });
  }

  /** @returns the URL in its normal form. @throws InvalidWebhookRequestError if nothing would be sent to it. */
  async checkUrl(text: unknown): Promise<string> {
    const url = parseUrl(text, this.schemes);
    await this.http.checkUrl(url).catch((cause: unknown) => {
      // One text for an unknown and an internal name, so that a customer cannot list the internal ones.
      throw new InvalidWebhookRequestError('The host of the URL must resolve to a public address.', cause);
    });
    return url;
  }

  async locate(event: OutgoingEvent): Promise<Endpoint | undefined> {
    const target = await this.loadTarget(event).catch((error: unknown) => {
      this.logger.error(`could not load the endpoint ${messageOf(event).endpointId}: ${error}`);
      return NOT_LOADED;
    });
    this.targets.set(event.envelope, target);
    return this.http.locate?.(event);
  }

  async send(event: OutgoingEvent, signal: AbortSignal): Promise<PublishOutcome> {
    if (!this.targets.has(event.envelope)) await this.locate(event);
    const target = this.targets.get(event.envelope) ?? NOT_LOADED;
    if ('kind' in target) return target;

    const outcome = await this.post(event, target, signal);
    const verdict = verdictOf(outcome, event, target.stored);
    if (verdict === undefined) return outcome;
    // The outcome stands even if the endpoint's state cannot be written. The next request writes it.
    await this.monitor.record(target.stored, verdict, event.envelope.headers).catch((error: unknown) => {
      this.logger.error(`could not record the state of the endpoint ${target.stored.endpoint.id}: ${error}`);
    });
    return outcome;
  }

  async close(): Promise<void> {
    await Promise.all([this.http.close(), this.attempts.flush()]);
  }

  private receiverOf({ envelope }: OutgoingEvent): Receiver | undefined {
    const target = this.targets.get(envelope);
    return target === undefined || 'kind' in target || target.problem !== undefined ? undefined : target;
  }

  private async loadTarget(event: OutgoingEvent): Promise<Target> {
    const target = await this.find(messageOf(event).endpointId);
    if ('kind' in target || receives(target.stored.endpoint, event.envelope)) return target;
    return (await this.attempts.isRequested(event.envelope.id)) ? target : UNSUBSCRIBED;
  }

  /** The messages of a claim share one query, so that they do not fill the application's pool. */
  private async find(id: string): Promise<Target> {
    if (this.lookup === undefined) {
      const ids = new Set<string>();
      const found = new Promise(process.nextTick).then(async () => {
        this.lookup = undefined;
        const endpoints = await this.store.byIds([...ids]);
        const problem = endpoints.length === 0 ? await this.store.visibility.findProblem() : undefined;
        if (problem !== undefined) return new Map([...ids].map((hidden) => [hidden, notLoaded(problem)]));
        return new Map(endpoints.map((stored) => [stored.endpoint.id, this.open(stored)]));
      });
      this.lookup = { ids, found };
    }
    this.lookup.ids.add(id);
    return (await this.lookup.found).get(id) ?? DELETED;
  }

  private open(stored: StoredEndpoint): Target {
    const { id, disabledAt } = stored.endpoint;
    if (disabledAt !== undefined) return DISABLED;
    const secrets = stored.secrets.flatMap(({ sealed }) => this.keys.open(sealed, id) ?? []);
    if (secrets.length === 0 || secrets.length < stored.secrets.length)
      return this.unreadable(stored, 'secret. Add the key that sealed it, or rotate the secret.');
    const headers = stored.sealedHeaders === undefined ? {} : this.keys.openHeaders(stored.sealedHeaders, id);
    if (headers === undefined)
      return this.unreadable(stored, 'headers. Add the key that sealed them, or set them again.');
    return { stored, secrets, headers };
  }

  private unreadable(stored: StoredEndpoint, subjectAndAdvice: string): Receiver {
    const problem = `none of the "keys" of WebhooksModule opens its ${subjectAndAdvice}`;
    this.logger.error(`could not load the endpoint ${stored.endpoint.id}: ${problem}`);
    return { stored, problem };
  }

  private async post(
    event: OutgoingEvent,
    { stored, problem }: Receiver,
    signal: AbortSignal,
  ): Promise<PublishOutcome> {
    const { envelope, attempt } = event;
    const atMs = Date.now();
    if (problem !== undefined) {
      this.attempts.add(envelope.id, { atMs, reason: 'sender' });
      return notLoaded(problem);
    }
    if (!this.schemes.some((scheme) => stored.endpoint.url.startsWith(scheme))) {
      this.attempts.add(envelope.id, { atMs, number: attempt, reason: 'address' });
      return { kind: 'retry', error: 'the URL does not use HTTPS.' };
    }

    const [published = { kind: 'held' }] = await this.http.publish([event], signal);
    const request = this.requests.get(envelope);
    this.requests.delete(envelope);
    // A URL that is refused now is retried like any other failure, because the customer can correct it.
    const outcome: PublishOutcome = published.kind === 'dead' ? { kind: 'retry', error: published.error } : published;
    if (request === undefined) return outcome;
    this.attempts.add(envelope.id, {
      atMs,
      number: outcome.kind === 'retry' ? attempt : undefined,
      durationMs: request.durationMs,
      status: request.status,
      reason: outcome.kind === 'delivered' ? undefined : (request.failure ?? 'status'),
      response: responseText(request, this.keepResponseBytes),
    });
    return outcome;
  }
}

function notLoaded(problem: string): PublishOutcome {
  return { kind: 'unreachable', error: `the endpoint could not be loaded: ${problem}`, isOwnFault: true };
}

/** Every status but 2xx is retried. A customer may slow the requests down, but may not choose a delay of a millisecond. */
function classify({ status, headers }: HttpResponseHead): PublishOutcome | undefined {
  const isRefusal = (status === 429 || status === 503) && headers['inbox-retry-after-ms'] === undefined;
  if (isRefusal || (status >= 200 && status < 300)) return undefined;
  return status === 410 ? GONE : { kind: 'retry', error: `the server responded ${status}.`, mayBeOutage: true };
}

/** Undefined if the outcome says nothing new about the endpoint. */
function verdictOf(outcome: PublishOutcome, event: OutgoingEvent, stored: StoredEndpoint): Verdict | undefined {
  if (outcome.kind === 'held') return undefined;
  if (outcome.kind === 'unreachable' && outcome.isOwnFault) return stored.endpoint.failingSince && 'own-fault';
  if (outcome.kind === 'delivered') {
    const wasHealthy = (stored.endpoint.failingSince ?? stored.reportedAt) === undefined && event.attempt <= 1;
    return wasHealthy ? undefined : 'works';
  }
  if (isTestMessage(event.envelope)) return 'fails-test';
  return outcome === GONE ? 'gone' : 'fails';
}

function messageOf({ envelope }: OutgoingEvent): WebhookMessage {
  return envelope.payload as WebhookMessage; // nothing else is routed to this destination
}

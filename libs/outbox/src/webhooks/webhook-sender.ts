import { Logger } from '@nestjs/common';
import { type HttpResponseHead, HttpTransport } from '../http/transport/index.js';
import {
  ConfigurationError,
  createEvent,
  type Endpoint,
  type EventEnvelope,
  type OutboxService,
  type OutgoingEvent,
  type PublishOutcome,
} from '../index.js';
import type { EndpointStore, StoredEndpoint, WebhookEndpoint } from './endpoint-store.js';
import type { KeyRing } from './key-ring.js';
import { InvalidWebhookRequestError } from './webhook-errors.js';
import { WebhookEndpointDisabled } from './webhook-events.js';
import type { WebhookMessage } from './webhook-messages.js';
import type { WebhooksModuleOptions } from './webhook-options.js';

/** A little less than the default retry schedule, so that an endpoint is reported even if it has only one message. */
const DISABLE_AFTER_MS = 48 * 3_600_000;
const MAX_URL_LENGTH = 2000;
/** A pause belongs to the endpoint's id, so it also holds back a new URL, a test message and `retry()`. */
const MAX_RETRY_AFTER_MS = 60_000;

const GONE: PublishOutcome = { kind: 'retry', error: 'the server responded 410.' };
const DISABLED: PublishOutcome = { kind: 'dead', error: 'the endpoint is disabled.' };
const DELETED: PublishOutcome = { kind: 'defer', reason: 'the endpoint was deleted.', delayMs: 60_000 };
const NOT_LOADED: PublishOutcome = { kind: 'unreachable', error: 'the endpoint could not be loaded.' };

/** Where a message goes, or the outcome that it gets without a request. */
type Target =
  | { readonly endpoint: WebhookEndpoint; readonly secrets: readonly string[]; readonly outcome?: undefined }
  | { readonly endpoint?: undefined; readonly secrets?: undefined; readonly outcome: PublishOutcome };

/**
 * Signs and sends messages. The state of a message's endpoint is read before each attempt:
 *
 * enabled:  the message is sent. Any result but 2xx makes the endpoint `failing`.
 * failing:  the same. 2xx or a new URL makes it `enabled`. 410, or a failure after `disableAfterMs`, makes it `disabled`.
 * disabled: the message becomes a dead letter without a request. `enable()` redrives it.
 * deleted:  the message waits until UnsentMessages discards it.
 */
export class WebhookSender {
  private readonly logger = new Logger('Webhooks');
  private readonly http: HttpTransport;
  private readonly allowsHttp: boolean;
  private readonly disableAfterMs: number;
  private readonly targets = new WeakMap<EventEnvelope, Target>();
  private readonly writes = new Map<string, Promise<void>>();
  private lookup: { readonly ids: Set<string>; readonly found: Promise<StoredEndpoint[]> } | undefined;

  constructor(
    private readonly store: EndpointStore,
    private readonly keys: KeyRing,
    private readonly outbox: OutboxService,
    { http, allowHttp, disableAfterMs = DISABLE_AFTER_MS }: WebhooksModuleOptions,
  ) {
    if (typeof disableAfterMs !== 'number' || !(disableAfterMs > 0)) {
      throw new ConfigurationError('WebhooksModule: "disableAfterMs" must be a positive number of milliseconds.');
    }
    this.allowsHttp = allowHttp === true;
    this.disableAfterMs = disableAfterMs;
    this.http = new HttpTransport({
      timeoutMs: 15_000,
      maxRetryAfterMs: MAX_RETRY_AFTER_MS,
      ...http,
      url: ({ envelope }) => this.targets.get(envelope)?.endpoint?.url ?? '',
      secret: ({ envelope }) => this.targets.get(envelope)?.secrets,
      endpoint: (event) => messageOf(event).endpointId,
      encode: (event) => ({ body: messageOf(event).body, contentType: 'application/json' }),
      classify,
    });
  }

  /** @returns the URL in its normal form. @throws InvalidWebhookRequestError if nothing would be sent to it. */
  async checkUrl(text: unknown): Promise<string> {
    const url = typeof text === 'string' && URL.canParse(text.trim()) ? new URL(text.trim()) : undefined;
    if (url === undefined || !this.allowsScheme(url.href) || url.href.length > MAX_URL_LENGTH) {
      throw new InvalidWebhookRequestError(
        `The URL must be valid, start with ${this.allowsHttp ? 'http:// or ' : ''}https:// and have at most ${MAX_URL_LENGTH} characters.`,
      );
    }
    if (url.username !== '' || url.password !== '') {
      throw new InvalidWebhookRequestError('The URL must not contain a user name or a password.');
    }
    await this.http.checkUrl(url.href).catch((cause: unknown) => {
      // One text for an unknown and an internal name, so that a customer cannot list the internal ones.
      throw new InvalidWebhookRequestError('The host of the URL must resolve to a public address.', cause);
    });
    return url.href;
  }

  async locate(event: OutgoingEvent): Promise<Endpoint | undefined> {
    const { endpointId } = messageOf(event);
    const target = await this.loadTarget(endpointId).catch((error: unknown) => {
      this.logger.error(`could not load the endpoint ${endpointId}: ${error}`);
      return { outcome: NOT_LOADED };
    });
    this.targets.set(event.envelope, target);
    return this.http.locate?.(event);
  }

  async send(event: OutgoingEvent, signal: AbortSignal): Promise<PublishOutcome> {
    if (!this.targets.has(event.envelope)) await this.locate(event);
    const target = this.targets.get(event.envelope) ?? { outcome: NOT_LOADED };
    if (target.outcome !== undefined) return target.outcome;

    const outcome = await this.post(event, target.endpoint, signal);
    // The outcome stands even if the endpoint's state cannot be written. The next request writes it.
    await this.record(target.endpoint, outcome, event).catch((error: unknown) => {
      this.logger.error(`could not record the state of the endpoint ${target.endpoint.id}: ${error}`);
    });
    return outcome;
  }

  close(): Promise<void> {
    return this.http.close();
  }

  private async loadTarget(id: string): Promise<Target> {
    const stored = await this.find(id);
    if (stored === undefined) return { outcome: DELETED };
    if (stored.endpoint.disabledAt !== undefined) return { outcome: DISABLED };
    const secrets = stored.secrets.flatMap(({ sealed }) => this.keys.open(sealed, id) ?? []);
    if (secrets.length > 0 && secrets.length === stored.secrets.length) return { endpoint: stored.endpoint, secrets };
    throw new ConfigurationError(
      'none of the "keys" of WebhooksModule opens its secret. Add the key that sealed it, or rotate the secret.',
    );
  }

  /** The messages of a claim share one query, so that they do not fill the application's pool. */
  private async find(id: string): Promise<StoredEndpoint | undefined> {
    if (this.lookup === undefined) {
      const ids = new Set<string>();
      const found = new Promise(process.nextTick).then(() => {
        this.lookup = undefined;
        return this.store.byIds([...ids]);
      });
      this.lookup = { ids, found };
    }
    this.lookup.ids.add(id);
    return (await this.lookup.found).find(({ endpoint }) => endpoint.id === id);
  }

  /** A URL that is refused now is retried like any other failure, because the customer can correct it. */
  private async post(event: OutgoingEvent, { url }: WebhookEndpoint, signal: AbortSignal): Promise<PublishOutcome> {
    if (!this.allowsScheme(url)) return { kind: 'retry', error: 'the URL does not use HTTPS.' };
    const [outcome = { kind: 'held' }] = await this.http.publish([event], signal);
    return outcome.kind === 'dead' ? { kind: 'retry', error: outcome.error } : outcome;
  }

  /** Equal outcomes share a running write. Each would otherwise hold a connection while it waits for the endpoint's row. */
  private async record(endpoint: WebhookEndpoint, outcome: PublishOutcome, event: OutgoingEvent): Promise<void> {
    const isStillHealthy = outcome.kind === 'delivered' && endpoint.failingSince === undefined && event.attempt <= 1;
    if (outcome.kind === 'held' || isStillHealthy) return;
    const key = `${endpoint.id} ${endpoint.url} ${outcome === GONE ? 'gone' : outcome.kind}`;
    const write =
      this.writes.get(key) ?? this.write(endpoint, outcome, event.envelope).finally(() => this.writes.delete(key));
    this.writes.set(key, write);
    return write;
  }

  private async write(endpoint: WebhookEndpoint, outcome: PublishOutcome, message: EventEnvelope): Promise<void> {
    if (outcome === GONE) return this.disable(endpoint, 'gone', message);
    if (outcome.kind === 'delivered') return this.store.recordSuccess(endpoint);
    if ((await this.store.recordFailure(endpoint)) >= this.disableAfterMs)
      await this.disable(endpoint, 'failing', message);
  }

  /** A transport runs in an empty async context, so the notice takes the application's headers from the message. */
  private disable(
    endpoint: WebhookEndpoint,
    reason: WebhookEndpointDisabled['reason'],
    { headers }: EventEnvelope,
  ): Promise<void> {
    const { id: endpointId, tenant, url } = endpoint;
    return this.outbox.transaction(async () => {
      if (!(await this.store.disable(endpoint, reason))) return;
      await this.outbox.emit(createEvent(WebhookEndpointDisabled, { endpointId, tenant, url, reason }), { headers });
    });
  }

  private allowsScheme(url: string): boolean {
    return url.startsWith('https:') || (this.allowsHttp && url.startsWith('http:'));
  }
}

/** Every status but 2xx is retried. A customer may slow the requests down, but may not choose a delay of a millisecond. */
function classify({ status, headers }: HttpResponseHead): PublishOutcome | undefined {
  const isRefusal = (status === 429 || status === 503) && headers['inbox-retry-after-ms'] === undefined;
  if (isRefusal || (status >= 200 && status < 300)) return undefined;
  return status === 410 ? GONE : { kind: 'retry', error: `the server responded ${status}.`, mayBeOutage: true };
}

function messageOf({ envelope }: OutgoingEvent): WebhookMessage {
  return envelope.payload as WebhookMessage; // nothing else is routed to this destination
}

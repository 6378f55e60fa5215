import { randomBytes, randomUUID } from 'node:crypto';
import { validate as isUuid } from 'uuid';
import {
  ConfigurationError,
  createEvent,
  type DeadLetterService,
  type EventLogService,
  type EventState,
  type FoundEvent,
  type OutboxService,
} from '../index.js';
import type { EndpointStore, StoredEndpoint, WebhookEndpoint } from './endpoint-store.js';
import type { KeyRing } from './key-ring.js';
import { InvalidWebhookRequestError, WebhookNotFoundError } from './webhook-errors.js';
import { DESTINATION, ENDPOINT_AGGREGATE, EndpointChanged, MESSAGE_PREFIX, TEST_TYPE } from './webhook-events.js';
import { checkTenant } from './webhook-input.js';
import type { WebhookMessages } from './webhook-messages.js';
import type { WebhookSender } from './webhook-sender.js';

const OVERLAP_MS = 24 * 3_600_000;
/** Each one adds a signature to every request. */
const MAX_SECRETS = 10;
/** Longer than an attempt or a fan-out can take at default settings. */
const SECOND_PASS_MS = 180_000;

/** What a customer chooses about an endpoint. */
export interface WebhookEndpointFields {
  readonly url: string;
  /** The event types to send. Null, the default, means all. */
  readonly types?: readonly string[] | null;
}

/** One message to an endpoint. */
export interface WebhookDelivery {
  /** The `webhook-id` header of its requests. */
  readonly id: string;
  readonly type: string;
  readonly createdAt: Date;
  /** `failed`: its attempts are spent, or the endpoint was disabled. `discarded`: by an operator. */
  readonly state: 'pending' | 'retrying' | 'delivered' | 'failed' | 'discarded';
  /** The last 20, oldest first. They contain no response body. */
  readonly failures: readonly { readonly at: Date; readonly error: string }[];
  /** Why it is not delivered. */
  readonly error?: string;
  readonly nextAttemptAt?: Date;
}

export interface WebhookServices {
  readonly types: readonly string[];
  readonly store: EndpointStore;
  readonly keys: KeyRing;
  readonly sender: WebhookSender;
  readonly messages: WebhookMessages;
  readonly outbox: OutboxService;
  readonly events: EventLogService;
  readonly deadLetters: DeadLetterService;
}

/** The webhook endpoints of all customers. */
export class WebhookEndpoints {
  /** The event types that customers can choose from. */
  readonly types: readonly string[];

  constructor(private readonly services: WebhookServices) {
    this.types = services.types;
  }

  /** Returns the operations on one customer's endpoints. @throws ConfigurationError if the tenant is missing or empty. */
  of(tenant: string | number): TenantWebhooks {
    return new TenantWebhooks(checkTenant(tenant), this.services);
  }

  /**
   * Seals all secrets with the first key, so that the other keys can be removed.
   *
   * @returns the ids of the endpoints with a secret that no key opens. Those secrets are unchanged.
   */
  async reseal(): Promise<{ readonly unreadable: readonly string[] }> {
    const { store, keys, outbox } = this.services;
    const unreadable = new Set<string>();
    for (const { id, tenant } of (await store.all()).map(({ endpoint }) => endpoint)) {
      await outbox.transaction(async () => {
        const secrets = (await store.lock(tenant, id))?.secrets ?? [];
        const resealed = secrets.map((secret) => {
          const opened = keys.open(secret.sealed, id);
          if (opened === undefined) unreadable.add(id);
          return opened === undefined ? secret : { ...secret, sealed: keys.seal(opened, id) };
        });
        await store.setSecrets(id, resealed);
      });
    }
    return { unreadable: [...unreadable] };
  }
}

/**
 * The endpoints of one customer. Changes join the ambient transaction, except `retry()`. Every method rejects with
 * WebhookNotFoundError for an id that is not this customer's, and with InvalidWebhookRequestError for other bad input.
 */
export class TenantWebhooks {
  constructor(
    private readonly tenant: string,
    private readonly services: WebhookServices,
  ) {}

  /**
   * Registers an endpoint. Only this method and `rotateSecret()` return a secret.
   *
   * @param fields.secret an existing secret, for a move from another system. Default: a generated one.
   */
  async create(
    fields: WebhookEndpointFields & { readonly secret?: string },
  ): Promise<WebhookEndpoint & { readonly secret: string }> {
    const { store, keys, sender } = this.services;
    checkFields(fields, ['url', 'types', 'secret']);
    const types = this.checkTypes(fields.types);
    const secret = fields.secret === undefined ? newSecret() : checkSecret(fields.secret);
    const url = await sender.checkUrl(fields.url);
    const id = randomUUID();
    await store.insert({ id, tenant: this.tenant, url, types }, { sealed: keys.seal(secret, id) });
    return { ...(await this.get(id)), secret };
  }

  /** Returns the endpoints, oldest first. */
  async list(): Promise<WebhookEndpoint[]> {
    return (await this.services.store.ofTenant(this.tenant)).map(({ endpoint }) => endpoint);
  }

  /** Returns one endpoint. */
  async get(id: string): Promise<WebhookEndpoint> {
    const [stored] = isUuid(id) ? await this.services.store.byIds([id]) : [];
    if (stored?.endpoint.tenant !== this.tenant) throw new WebhookNotFoundError('endpoint');
    return stored.endpoint;
  }

  /** Changes the given fields. Unsent messages go to the new URL. A disabled endpoint stays disabled. */
  async update(id: string, fields: Partial<WebhookEndpointFields>): Promise<WebhookEndpoint> {
    const { store, sender } = this.services;
    checkFields(fields, ['url', 'types']);
    const types = this.checkTypes(fields.types);
    const url = fields.url === undefined ? undefined : await sender.checkUrl(fields.url);
    return this.withLock(id, async ({ endpoint }) => {
      if (url !== undefined && url !== endpoint.url) {
        await store.setUrl(id, url);
        await this.emitChange({ endpointId: endpoint.id, change: 'moved' });
      }
      if (fields.types !== undefined) await store.setTypes(id, types);
      return this.get(id);
    });
  }

  /** Deletes the endpoint. Its unsent messages and dead letters are discarded after the commit. */
  delete(id: string): Promise<void> {
    return this.withLock(id, async ({ endpoint }) => {
      await this.services.store.delete(id);
      await this.emitChange({ endpointId: endpoint.id, change: 'deleted' });
    });
  }

  /**
   * Generates a new secret.
   *
   * @param options.overlapMs how long requests are also signed with the earlier secrets; default 24 hours.
   */
  async rotateSecret(id: string, options: { readonly overlapMs?: number } = {}): Promise<{ readonly secret: string }> {
    const { store, keys } = this.services;
    checkFields(options, ['overlapMs']);
    const { overlapMs = OVERLAP_MS } = options;
    if (!Number.isSafeInteger(overlapMs) || overlapMs < 0) reject('"overlapMs" must be a whole number, 0 or more.');
    return this.withLock(id, async ({ endpoint, secrets, now }) => {
      const endMs = now.getTime() + overlapMs;
      const earlier = secrets
        .filter(({ sealed }) => overlapMs > 0 && keys.open(sealed, endpoint.id) !== undefined)
        .map(({ sealed, expiresAtMs = endMs }) => ({ sealed, expiresAtMs: Math.min(expiresAtMs, endMs) }));
      if (earlier.length >= MAX_SECRETS) reject(`${MAX_SECRETS} secrets are in use. Wait until one has expired.`);
      const secret = newSecret();
      await store.setSecrets(id, [{ sealed: keys.seal(secret, endpoint.id) }, ...earlier]);
      return { secret };
    });
  }

  /** Stops the requests. Messages are kept for `enable()`. */
  async disable(id: string): Promise<void> {
    await this.withLock(id, ({ endpoint }) => this.services.store.disable(endpoint, 'manual'));
  }

  /**
   * Resumes the requests, and sends the failed messages again.
   *
   * @param options.since leaves out the messages from before this time. Default: all are sent.
   */
  async enable(id: string, options: { readonly since?: Date } = {}): Promise<void> {
    checkFields(options, ['since']);
    const sinceMs = options.since?.getTime?.();
    if (options.since !== undefined && !Number.isFinite(sinceMs)) reject('"since" must be a valid Date.');
    await this.withLock(id, async ({ endpoint }) => {
      await this.services.store.enable(id);
      await this.emitChange({ endpointId: endpoint.id, change: 'enabled', sinceMs });
    });
  }

  /** Queues a message of the type `webhook.test`, and returns the id of its delivery. */
  sendTest(id: string): Promise<{ readonly id: string }> {
    return this.withLock(id, async ({ endpoint, now }) => {
      requireEnabled(endpoint);
      const aggregate = { aggregateType: ENDPOINT_AGGREGATE, aggregateId: endpoint.id };
      const source = { type: TEST_TYPE, timestamp: now, data: {}, ...aggregate };
      return { id: await this.services.messages.emit(endpoint.id, source) };
    });
  }

  /**
   * Returns the endpoint's messages, newest first. There may be more as long as `next` is set.
   *
   * @param options.limit 1 to 10,000, default 50.
   * @param options.after `next` of the previous page.
   */
  async deliveries(
    id: string,
    options: { readonly limit?: number; readonly after?: string } = {},
  ): Promise<{ readonly deliveries: WebhookDelivery[]; readonly next?: string }> {
    checkFields(options, ['limit', 'after']);
    const filter = { destination: DESTINATION, correlationId: (await this.get(id)).id };
    const { events, next } = await this.services.events.search(filter, options).catch((error: unknown) => {
      throw error instanceof ConfigurationError ? new InvalidWebhookRequestError(error.message, error) : error;
    });
    return { deliveries: events.map(toDelivery), next };
  }

  /** Sends a failed or retrying message now, with the same id. @returns false for a message in any other state. */
  async retry(id: string, deliveryId: string): Promise<boolean> {
    const { events, deadLetters } = this.services;
    const endpoint = await this.get(id);
    requireEnabled(endpoint);
    const filter = { destination: DESTINATION, eventId: deliveryId };
    const [message] = isUuid(deliveryId) ? (await events.search(filter)).events : [];
    if (message?.correlationId !== endpoint.id) throw new WebhookNotFoundError('delivery');

    const record = { by: 'WebhooksModule', reason: 'the customer requested a retry' };
    const deadId = message.deliveries.find(({ state }) => state === 'dead')?.id;
    if (deadId === undefined) return (await events.retryNow(filter, record)) > 0;
    return (await deadLetters.redrive({ ids: [deadId] }, record)) > 0;
  }

  private withLock<T>(id: string, work: (stored: StoredEndpoint) => Promise<T>): Promise<T> {
    return this.services.outbox.transaction(async () => {
      const stored = isUuid(id) ? await this.services.store.lock(this.tenant, id) : undefined;
      if (stored === undefined) throw new WebhookNotFoundError('endpoint');
      return work(stored);
    });
  }

  /** The second event covers the messages whose attempt or fan-out had already read the endpoint's old state. */
  private async emitChange(fields: EndpointChanged): Promise<void> {
    const event = createEvent(EndpointChanged, fields);
    await this.services.outbox.emit(event);
    await this.services.outbox.emit(event, { delayMs: SECOND_PASS_MS });
  }

  private checkTypes(types: unknown): string[] | undefined {
    if (types == null) return undefined;
    const known = this.services.types;
    const isValid = Array.isArray(types) && types.length > 0 && types.every((type) => known.includes(type));
    return isValid ? [...new Set(types)] : reject(`"types" must list one or more of: ${known.join(', ')}.`);
  }
}

/** A misspelled "types" would subscribe to everything. */
function checkFields(fields: unknown, names: readonly string[]): void {
  const isKnown = ([name, value]: [string, unknown]): boolean => names.includes(name) || value === undefined;
  const isObject = Object.prototype.toString.call(fields) === '[object Object]';
  if (isObject && Object.entries(Object(fields)).every(isKnown)) return;
  reject(`Expected an object with only these fields: ${names.join(', ')}.`);
}

function checkSecret(secret: unknown): string {
  if (typeof secret === 'string' && /^whsec_[A-Za-z0-9+/]{22,200}={0,2}$/.test(secret.trim())) return secret.trim();
  return reject('"secret" must be "whsec_" followed by 16 to 150 bytes in base64.');
}

function newSecret(): string {
  return `whsec_${randomBytes(32).toString('base64')}`;
}

function requireEnabled({ disabledAt }: WebhookEndpoint): void {
  if (disabledAt !== undefined) reject('The endpoint is disabled. Enable it first.');
}

function reject(message: string): never {
  throw new InvalidWebhookRequestError(message);
}

const STATES: Partial<Record<EventState, WebhookDelivery['state']>> = {
  retrying: 'retrying',
  delivered: 'delivered',
  dead: 'failed',
  discarded: 'discarded',
};

function toDelivery({ id, type, emittedAt, deliveries: [delivery] }: FoundEvent): WebhookDelivery {
  return {
    id,
    type: type.slice(MESSAGE_PREFIX.length),
    createdAt: emittedAt,
    state: (delivery && STATES[delivery.state]) ?? 'pending',
    failures: (delivery?.history ?? []).flatMap(({ at, error }) => (error === undefined ? [] : { at, error })),
    error: delivery?.error,
    nextAttemptAt: delivery?.nextAttemptAt,
  };
}

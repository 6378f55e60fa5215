import { randomBytes, randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { validate as isUuid } from 'uuid';
import {
  createEvent,
  type DeadLetterService,
  type EventLogService,
  type OutboxService,
  type ReplayService,
} from '../index.js';
import type { AttemptStore } from './attempt-store.js';
import type { DeliveryLog, WebhookDelivery, WebhookDeliveryDetails, WebhookDeliveryQuery } from './delivery-log.js';
import { type EndpointStore, receives, type StoredEndpoint, type WebhookEndpoint } from './endpoint-store.js';
import type { KeyRing } from './key-ring.js';
import { WebhookNotFoundError } from './webhook-errors.js';
import { DESTINATION, ENDPOINT_AGGREGATE, EndpointChanged, TEST_TYPE } from './webhook-events.js';
import {
  checkDate,
  checkDescription,
  checkFields,
  checkHeaders,
  checkSecret,
  checkTenant,
  checkTypes,
  reject,
} from './webhook-input.js';
import type { WebhookMessages } from './webhook-messages.js';
import type { WebhookSender } from './webhook-sender.js';
import type { WebhookTables } from './webhook-tables.js';

const FIELDS: readonly string[] = ['url', 'types', 'description', 'headers'];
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
  /** At most 1,000 characters. Null removes it. */
  readonly description?: string | null;
  /** Sent with each request, such as an API key. They are sealed, and replaced as a whole. Null removes them. */
  readonly headers?: Readonly<Record<string, string>> | null;
}

/** Which failed messages `enable()` sends, and how fast. */
export interface WebhookEnableOptions {
  /** Skips the messages from before this time. Default: all are sent. */
  readonly since?: Date;
  /** Discards the skipped messages. Default false: they stay failed, and can be sent later. */
  readonly discardSkipped?: boolean;
  /** Messages per second; 1 to 10,000, default unlimited. New messages do not wait for them. */
  readonly perSecond?: number;
}

export interface WebhookServices {
  readonly types: readonly string[];
  /** The names in the option `http.headers`, in lower case. */
  readonly applicationHeaders: readonly string[];
  readonly maxEndpointsPerTenant: number | undefined;
  readonly tables: WebhookTables;
  readonly store: EndpointStore;
  readonly attempts: AttemptStore;
  readonly log: DeliveryLog;
  readonly keys: KeyRing;
  readonly sender: WebhookSender;
  readonly messages: WebhookMessages;
  readonly outbox: OutboxService;
  readonly events: EventLogService;
  readonly deadLetters: DeadLetterService;
  readonly replays: ReplayService;
}

/** The caller of such a method may hold a connection, so the method must not depend on the pool alone. */
function UsesReserve(_prototype: object, name: string, descriptor: PropertyDescriptor): void {
  const method: (...args: unknown[]) => Promise<unknown> = descriptor.value;
  function withReserve(this: { readonly services: WebhookServices }, ...args: unknown[]): Promise<unknown> {
    return this.services.events.withReserve(() => method.apply(this, args));
  }
  descriptor.value = Object.defineProperties(withReserve, { name: { value: name }, length: { value: method.length } });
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
   * Seals all secrets and headers with the first key, so that the other keys can be removed.
   *
   * @returns the ids of the endpoints with a secret or headers that no key opens. Those are unchanged.
   */
  @UsesReserve
  async reseal(): Promise<{ readonly unreadable: readonly string[] }> {
    const { store, keys, outbox } = this.services;
    const unreadable = new Set<string>();
    for (const { id, tenant } of (await store.all()).map(({ endpoint }) => endpoint)) {
      await outbox.transaction(async () => {
        const { secrets = [], sealedHeaders } = (await store.lock(tenant, id)) ?? {};
        const resealed = secrets.map((secret) => {
          const opened = keys.open(secret.sealed, id);
          if (opened === undefined) unreadable.add(id);
          return opened === undefined ? secret : { ...secret, sealed: keys.seal(opened, id) };
        });
        await store.setSecrets(id, resealed);

        if (sealedHeaders === undefined) return;
        const headers = keys.openHeaders(sealedHeaders, id);
        if (headers === undefined) unreadable.add(id);
        else await store.setHeaders(id, keys.sealHeaders(headers, id));
      });
    }
    return { unreadable: [...unreadable] };
  }
}

/**
 * The endpoints of one customer. Changes join the ambient transaction, except `retry()` and `resend()`. Every method
 * rejects with WebhookNotFoundError for an id that is not this customer's, and with InvalidWebhookRequestError for other
 * bad input.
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
  @UsesReserve
  async create(
    fields: WebhookEndpointFields & { readonly secret?: string },
  ): Promise<WebhookEndpoint & { readonly secret: string }> {
    const { store, keys, sender, outbox, maxEndpointsPerTenant: limit } = this.services;
    checkFields(fields, [...FIELDS, 'secret']);
    const { types, description, headers } = this.checkSettings(fields);
    const secret = fields.secret === undefined ? newSecret() : checkSecret(fields.secret);
    const url = await sender.checkUrl(fields.url);
    const id = randomUUID();
    const insert = async (): Promise<WebhookEndpoint & { readonly secret: string }> => {
      const endpoint = { id, tenant: this.tenant, url, types, description };
      await store.insert(endpoint, { sealed: keys.seal(secret, id) }, headers && keys.sealHeaders(headers, id));
      return { ...(await this.get(id)), secret };
    };
    if (limit === undefined) return insert();
    return outbox.transaction(async () => {
      if ((await store.lockAndCount(this.tenant)) >= limit)
        reject(`The limit of ${limit} endpoints is reached. Delete one first.`);
      return insert();
    });
  }

  /** Returns the endpoints, oldest first. */
  @UsesReserve
  async list(): Promise<WebhookEndpoint[]> {
    return (await this.services.store.ofTenant(this.tenant)).map(({ endpoint }) => endpoint);
  }

  /** Returns one endpoint. */
  @UsesReserve
  async get(id: string): Promise<WebhookEndpoint> {
    const stored = isUuid(id) ? await this.services.store.find(id) : undefined;
    if (stored?.endpoint.tenant !== this.tenant) throw new WebhookNotFoundError('endpoint');
    return stored.endpoint;
  }

  /**
   * Changes the given fields. Unsent messages get the new URL and headers, and fail if their type was removed. A disabled
   * endpoint stays disabled.
   */
  @UsesReserve
  async update(id: string, fields: Partial<WebhookEndpointFields>): Promise<WebhookEndpoint> {
    const { store, keys } = this.services;
    checkFields(fields, FIELDS);
    const { types, description, headers } = this.checkSettings(fields);
    const url = fields.url === undefined ? undefined : await this.checkUrlOf(id, fields.url);
    return this.withLock(id, async ({ endpoint, sealedHeaders }) => {
      const hasNewUrl = url !== undefined && url !== endpoint.url;
      const earlierHeaders = sealedHeaders && (keys.openHeaders(sealedHeaders, endpoint.id) ?? 'unreadable');
      const hasNewHeaders = fields.headers !== undefined && !isDeepStrictEqual(headers, earlierHeaders);
      if (hasNewUrl) await store.setUrl(id, url);
      if (hasNewHeaders) await store.setHeaders(id, headers && keys.sealHeaders(headers, endpoint.id));
      // The messages of a disabled endpoint wait for `enable()`, which sets their pace.
      if ((hasNewUrl || hasNewHeaders) && endpoint.disabledAt === undefined)
        await this.emitChange({ endpointId: endpoint.id, change: 'moved' });
      if (fields.types !== undefined) await store.setTypes(id, types);
      if (fields.description !== undefined && description !== endpoint.description)
        await store.setDescription(id, description);
      return this.get(id);
    });
  }

  /** Deletes the endpoint. Its unsent messages and dead letters are discarded after the commit. */
  @UsesReserve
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
  @UsesReserve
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
  @UsesReserve
  async disable(id: string): Promise<void> {
    await this.withLock(id, ({ endpoint }) => this.services.store.disable(endpoint, 'manual'));
  }

  /** Resumes the requests, and sends the failed messages again. */
  @UsesReserve
  async enable(id: string, options: WebhookEnableOptions = {}): Promise<void> {
    checkFields(options, ['since', 'discardSkipped', 'perSecond']);
    const { since, discardSkipped, perSecond } = options;
    checkDate('since', since);
    if (discardSkipped !== undefined && typeof discardSkipped !== 'boolean')
      reject('"discardSkipped" must be true or false.');
    if (perSecond !== undefined && !(Number.isInteger(perSecond) && perSecond >= 1 && perSecond <= 10_000))
      reject('"perSecond" must be a whole number, 1 to 10000.');
    await this.withLock(id, async ({ endpoint }) => {
      await this.services.store.enable(id);
      const sinceMs = since?.getTime();
      await this.emitChange({ endpointId: endpoint.id, change: 'enabled', sinceMs, discardSkipped, perSecond });
    });
  }

  /** Queues a message of the type `webhook.test`, and returns the id of its delivery. */
  @UsesReserve
  sendTest(id: string): Promise<{ readonly id: string }> {
    return this.withLock(id, async ({ endpoint, now }) => {
      requireEnabled(endpoint);
      const aggregate = { aggregateType: ENDPOINT_AGGREGATE, aggregateId: endpoint.id };
      const source = { type: TEST_TYPE, timestamp: now, data: {}, ...aggregate };
      return { id: await this.services.messages.emit(endpoint.id, source) };
    });
  }

  /** Returns the endpoint's messages without their bodies, newest first. There may be more as long as `next` is set. */
  @UsesReserve
  async deliveries(
    id: string,
    options: WebhookDeliveryQuery = {},
  ): Promise<{ readonly deliveries: WebhookDelivery[]; readonly next?: string }> {
    return this.services.log.page((await this.get(id)).id, options);
  }

  /** Returns one message with its body, its attempts and their responses. No other method returns bodies. */
  @UsesReserve
  async delivery(id: string, deliveryId: string): Promise<WebhookDeliveryDetails> {
    return this.services.log.details((await this.get(id)).id, deliveryId);
  }

  /**
   * Sends a failed or retrying message now, with the same id. If the endpoint is down, the message may wait until a probe succeeds.
   *
   * @returns false for a message in any other state.
   */
  @UsesReserve
  retry(id: string, deliveryId: string): Promise<boolean> {
    return this.sendAgain(id, deliveryId, { includeDelivered: false });
  }

  /** Like `retry()`, but also sends a delivered message again. It keeps its id, so a receiver may ignore it as a duplicate. */
  @UsesReserve
  resend(id: string, deliveryId: string): Promise<boolean> {
    return this.sendAgain(id, deliveryId, { includeDelivered: true });
  }

  private async sendAgain(
    id: string,
    deliveryId: string,
    options: { readonly includeDelivered: boolean },
  ): Promise<boolean> {
    const { log, attempts, events, deadLetters, replays } = this.services;
    const endpoint = await this.get(id);
    requireEnabled(endpoint);
    const message = await log.find(endpoint.id, deliveryId);
    if (!receives(endpoint, message)) await attempts.markRequested(message.id);

    const record = { by: 'WebhooksModule', reason: 'the customer requested a retry' };
    const { id: queuedId, state } = message.deliveries.find(({ destination }) => destination === DESTINATION) ?? {};
    if (state === 'dead' && queuedId !== undefined)
      return (await deadLetters.redrive({ ids: [queuedId] }, record, { allowRepeats: true })) > 0;
    if (state === 'delivered' && options.includeDelivered)
      return (
        (await replays.replay({ destination: DESTINATION, eventIds: [message.id] }, record, { allowRepeats: true })) > 0
      );
    return (await events.retryNow({ destination: DESTINATION, eventId: message.id }, record)) > 0;
  }

  private withLock<T>(id: string, work: (stored: StoredEndpoint) => Promise<T>): Promise<T> {
    return this.services.outbox.transaction(async () => {
      const stored = isUuid(id) ? await this.services.store.lock(this.tenant, id) : undefined;
      if (stored === undefined) throw new WebhookNotFoundError('endpoint');
      return work(stored);
    });
  }

  /**
   * The second event covers the messages whose attempt or fan-out had already read the endpoint's old state. It replaces
   * that of an earlier call, which may have had other options, if the role may cancel events.
   */
  private async emitChange(fields: EndpointChanged): Promise<void> {
    const { outbox, tables } = this.services;
    const event = createEvent(EndpointChanged, fields);
    const keyOf = (change: string): string => `webhook endpoint ${fields.endpointId} ${change}`;
    const cancelKey = (await tables.mayCancelEvents()) ? keyOf(fields.change) : undefined;
    if (cancelKey !== undefined) {
      if (fields.change === 'enabled') await outbox.cancel({ key: keyOf('moved') });
      await outbox.cancel({ key: cancelKey });
    }
    await outbox.emit(event);
    await outbox.emit(event, { delayMs: SECOND_PASS_MS, cancelKey });
  }

  /** Returns undefined for the endpoint's stored URL if that would be refused today, so that a form can send it back. */
  private async checkUrlOf(id: string, url: string): Promise<string | undefined> {
    const { sender, store, outbox } = this.services;
    try {
      return await sender.checkUrl(url);
    } catch (error) {
      // A savepoint of its own keeps the read out of that of a concurrent call, which may be rolled back.
      const [stored] = isUuid(id) ? await outbox.transaction(() => store.byIds([id])) : [];
      if (stored?.endpoint.tenant === this.tenant && stored.endpoint.url === url) return undefined;
      throw error;
    }
  }

  private checkSettings(fields: Partial<WebhookEndpointFields>): Settings {
    const { applicationHeaders } = this.services;
    const types = checkTypes(fields.types, this.services.types);
    const description = checkDescription(fields.description);
    const headers = checkHeaders(fields.headers, applicationHeaders);
    return { types, description, headers };
  }
}

interface Settings extends Pick<WebhookEndpoint, 'types' | 'description'> {
  readonly headers?: Readonly<Record<string, string>>;
}

function newSecret(): string {
  return `whsec_${randomBytes(32).toString('base64')}`;
}

function requireEnabled({ disabledAt }: WebhookEndpoint): void {
  if (disabledAt !== undefined) reject('The endpoint is disabled. Enable it first.');
}

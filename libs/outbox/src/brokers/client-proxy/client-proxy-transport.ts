import { types } from 'node:util';
import { lastValueFrom, type Observable } from 'rxjs';
import { STALE_EVENT } from '../../core/event/out-of-order.js';
import { runIsolated } from '../../core/support/background.js';
import { isClassNamed } from '../../core/support/class-name.js';
import { ConfigurationError, ConnectionError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { checkOptions, type OptionNames } from '../../core/support/options.js';
import { untilAborted } from '../../core/support/timing.js';
import {
  type Dead,
  delivered,
  outcomeOfThrown,
  type PublishOutcome,
  withCause,
} from '../../core/transport/publish-outcome.js';
import {
  type OutgoingEvent,
  requireSource,
  type Transport,
  type TransportCapabilities,
} from '../../core/transport/transport.js';
import { isDead, toCloudEventJson } from '../../formats/cloud-event-message.js';
import { type CustomValue, invalidEncoding, type PreparedEvent } from '../../formats/custom-message.js';
import { type Encoding, resolveEncoding } from '../../formats/encode-batch.js';
import { kafkaFailure } from '../kafka/kafka-failure.js';
import { rejectInvalidTopic } from '../kafka/kafka-record.js';
import { LazyConnection, unanswered } from '../shared/sending/lazy-connection.js';

/** The `ClientProxy` methods that the transport uses. */
export interface EmittingClient {
  /** Resolves when the client is connected. */
  connect(): Promise<unknown>;
  /** Sends an event without waiting for a response. */
  emit(pattern: unknown, data: unknown): Observable<unknown>;
  /** Sends a request and completes with its response. */
  send(pattern: unknown, data: unknown): Observable<unknown>;
}

/** The client, pattern and send method of ClientProxyTransport. */
export interface ClientProxyTransportOptions {
  /** A `ClientProxy` from ClientsModule or ClientProxyFactory. The transport does not close it. */
  readonly client: EmittingClient;
  /** Pattern of the handler; default: the event's type. */
  readonly pattern?: (event: OutgoingEvent) => unknown;
  /**
   * `send` completes when a `@MessagePattern` handler has processed the event and responded. `emit` completes when the client
   * has sent it, even if nothing receives it. Required, except for a Kafka client and a RabbitMQ client that sends to a
   * named, durable queue that it declares: these use `emit`, and wait until the broker has stored the event.
   */
  readonly method?: 'emit' | 'send';
  /** Returns the value or record to send instead of a CloudEvent, or a promise of it. It must contain the event id. */
  readonly encode?: (event: OutgoingEvent) => unknown;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<ClientProxyTransportOptions> = {
  client: 'opaque',
  pattern: true,
  method: true,
  encode: true,
  source: true,
};

/**
 * Publishes JSON CloudEvents through a Nest `ClientProxy`. The guarantee of `delivered` depends on the client; see
 * docs/transports/client-proxy.md.
 */
export class ClientProxyTransport implements Transport {
  readonly capabilities: TransportCapabilities = { batch: false, keepsOrderPerKey: false, deduplicates: false };
  readonly #client: EmittingClient;
  readonly #replacement: (EmittingClient & NestClient) | undefined;
  readonly #pattern: (event: OutgoingEvent) => unknown;
  readonly #method: 'emit' | 'send';
  readonly #encoding: Encoding<CustomValue>;
  readonly #source: string;
  readonly #lazyConnection: LazyConnection<EmittingClient>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: ClientProxyTransportOptions) {
    checkOptions('ClientProxyTransport', options, OPTION_NAMES);
    const { client, pattern, method = 'emit', encode, source } = options;
    if (typeof client?.emit !== 'function' || typeof client.connect !== 'function') {
      throw new ConfigurationError('ClientProxyTransport: "client" is not a ClientProxy of @nestjs/microservices.');
    }
    if (method !== 'emit' && method !== 'send') {
      throw new ConfigurationError(
        `ClientProxyTransport: "method" is ${JSON.stringify(method)}; use 'emit' or 'send'.`,
      );
    }
    if (options.method === undefined) requireAcknowledgingClient(client);
    this.#replacement = method === 'emit' ? replaceUnsafeClient(client, options) : undefined;
    this.#client = this.#replacement ?? client;
    this.#pattern = pattern ?? (({ envelope }) => envelope.type);
    this.#method = method;
    this.#encoding = resolveEncoding('ClientProxyTransport', encode, (value, { envelope }) =>
      toCustomPacket(options.method === undefined ? toPersistent(value) : value, envelope.id, client),
    );
    this.#source = requireSource('ClientProxyTransport', source);
    this.#lazyConnection = new LazyConnection({ open: () => this.#open(), close: async () => undefined });
  }

  async connect(): Promise<void> {
    await this.#lazyConnection.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#encoding(batch, signal, (events) =>
      this.#lazyConnection.publish(events, signal, () =>
        Promise.all(events.map((event) => untilAborted(this.#publishOne(event), signal, () => unanswered))),
      ),
    );
  }

  async close(): Promise<void> {
    await this.#lazyConnection.close();
    await this.#replacement?.close();
  }

  async #open(): Promise<EmittingClient> {
    try {
      await this.#client.connect();
    } catch (error) {
      throw unwrapRmqFailure(error);
    }
    return this.#client;
  }

  /** Never rejects. */
  async #publishOne(event: PreparedEvent<CustomValue>): Promise<PublishOutcome> {
    const message = event.custom?.value ?? toCloudEventJson(event, this.#source);
    if (event.custom === undefined && isDead(message)) return message;
    let pattern: unknown;
    try {
      pattern = runIsolated(() => this.#pattern(event));
    } catch (error) {
      return outcomeOfThrown(error, 'the "pattern" function threw');
    }
    // Nest converts a numeric pattern to text.
    const isTopic = isKafkaClient(this.#client) && typeof pattern !== 'number';
    return (isTopic ? rejectInvalidTopic(pattern) : undefined) ?? this.#send(pattern, message);
  }

  async #send(pattern: unknown, message: unknown): Promise<PublishOutcome> {
    try {
      // An empty response also counts as success.
      await lastValueFrom(this.#client[this.#method](pattern, message), { defaultValue: undefined });
      return delivered;
    } catch (error) {
      // A handler's NonRetryableError or RetryLaterError arrives as a plain object.
      const { code, delayMs, reason } = Object(error);
      if (code === 'NON_RETRYABLE') {
        const dead: Dead = { kind: 'dead', error: describeError(error) };
        return withCause(reason === STALE_EVENT ? { ...dead, code: STALE_EVENT } : dead, error);
      }
      if (code === 'RETRY_LATER') return { kind: 'defer', reason: describeError(error), delayMs: Number(delayMs) };
      // The next publish asks the client to connect again, which it does only if it has to.
      this.#lazyConnection.drop(this.#client);
      if (isKafkaError(this.#client, this.#method, error)) return kafkaFailure(error, pattern);
      return outcomeOfThrown(unwrapRmqFailure(error), 'the client failed to send the event');
    }
  }
}

/** `ClientRMQ` rejects with `{ err, url }`. Only the text is kept, because `url` and `err.input` contain the password. */
function unwrapRmqFailure(thrown: unknown): unknown {
  const { err, message } = Object(thrown);
  return message === undefined && types.isNativeError(err) ? new ConnectionError(describeError(err)) : thrown;
}

/** The options of an `RmqRecord` override the client's `persistent`. */
function toPersistent(value: unknown): unknown {
  const { constructor: type, data, options } = Object(value);
  return isClassNamed(type, 'RmqRecord') ? new type(data, { ...options, persistent: true }) : value;
}

/** Nest's clients have no common place for headers, so the encoded value has to carry the event id itself. */
export function toCustomPacket(value: unknown, eventId: string, client: object): CustomValue | Dead {
  const record: Record<string, unknown> = Object(value);
  // ClientKafka can treat an object with `key` or `value` as a record and drop its other properties.
  const isKafkaRecord = 'subscribeToResponseOf' in client && ('key' in record || 'value' in record);
  if (contains(isKafkaRecord ? [record.key, record.value, record.headers] : value, eventId)) {
    return { value: isKafkaRecord && needsExactRecords(client) ? toExactRecord(record) : value };
  }
  return invalidEncoding('a value that contains envelope.id, in its data or its record headers');
}

/**
 * Whether this version of Nest sends a record with an unknown field as data, without its key and headers. A subclass or
 * a custom serializer may need that field.
 */
function needsExactRecords(client: object): boolean {
  if (!isKafkaClient(client) || client.options?.serializer !== undefined) return false;
  return client.serializer?.serialize({ key: '', value: '', unknown: '' }).key === undefined;
}

function toExactRecord(record: Record<string, unknown>): object {
  // Without headers, the object may be data, whose other fields must not be lost.
  if (!('headers' in record)) return record;
  const kept = ['key', 'value', 'headers', 'partition', 'timestamp'];
  return Object.fromEntries(Object.entries(record).filter(([field]) => kept.includes(field)));
}

function contains(value: unknown, id: string): boolean {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return value.includes(id);
  if (typeof value !== 'object' || value === null) return false;
  return (types.isMap(value) ? [...value.values()] : Object.values(value)).some((member) => contains(member, id));
}

interface ClientOptions {
  readonly producer?: { readonly idempotent?: boolean };
  readonly send?: { readonly acks?: number };
  readonly producerOnlyMode?: boolean;
  readonly serializer?: unknown;
  readonly persistent?: boolean;
  readonly wildcards?: boolean;
  readonly exchangeType?: string;
}

/** The queue of a `ClientRMQ`, with the defaults of its version of Nest. */
interface QueueSettings {
  readonly queue?: string;
  readonly noAssert?: boolean;
  readonly queueOptions?: {
    readonly durable?: boolean;
    readonly exclusive?: boolean;
    readonly autoDelete?: boolean;
    readonly expires?: number;
    readonly arguments?: Readonly<Record<string, unknown>>;
  };
}

/** The used members of Nest's `ClientKafka` and `ClientRMQ`. */
interface NestClient {
  readonly options?: ClientOptions;
  readonly serializer?: { serialize(value: unknown): { readonly key?: unknown } };
  close(): Promise<void>;
}

/** False for subclasses, which may have another constructor and may map patterns to topics. */
function isKafkaClient(client: object): client is NestClient {
  return isClassNamed(client.constructor, 'ClientKafka');
}

/** Whether an error of a `ClientKafka` or a subclass comes from Kafka. With `send`, it can also be a handler's reply. */
export function isKafkaError(client: object, method: 'emit' | 'send', error: unknown): boolean {
  if (!('subscribeToResponseOf' in client)) return false;
  return method === 'emit' || (error instanceof Error && error.name.startsWith('KafkaJS'));
}

function optionsOf(client: object): ClientOptions {
  return Object(Reflect.get(client, 'options'));
}

/** @throws ConfigurationError if the client's `emit` can complete for an event that no broker keeps. */
function requireAcknowledgingClient(client: object): void {
  if ('subscribeToResponseOf' in client) return;
  const isRabbitmq = 'setupChannel' in client;
  const risk = isRabbitmq ? findQueueRisk(client) : 'cannot tell whether anything has received an emitted event';
  if (risk === undefined) return;
  const choice = `"method": 'send' to wait for a @MessagePattern handler, or 'emit' to accept that events can be lost.`;
  const advice = isRabbitmq
    ? `Send to a named, durable queue that the client declares. Or set ${choice} With 'emit', also give the client "persistent": true.`
    : `Set ${choice}`;
  throw new ConfigurationError(`ClientProxyTransport: this client ${risk}. ${advice}`);
}

/** `ClientRMQ` does not notice that a message has reached no queue, so it must send to a lasting one that it has declared. */
function findQueueRisk(client: object): string | undefined {
  const { wildcards, exchangeType } = optionsOf(client);
  const { queue, noAssert, queueOptions }: QueueSettings = client;
  const { durable = true, exclusive, autoDelete, expires, arguments: queueArguments } = queueOptions ?? {};
  if (wildcards || exchangeType === 'fanout') return 'sends to an exchange, which may have no queue for an event';
  if (!queue) return 'names no "queue"';
  if (noAssert) return 'does not declare its queue, which may be missing';
  if (!durable) return 'has a queue that is not durable';
  const isTemporary = exclusive || autoDelete || (expires ?? queueArguments?.['x-expires']) !== undefined;
  return isTemporary ? 'has a queue that RabbitMQ deletes when it is not in use' : undefined;
}

/**
 * Returns a copy of a client whose settings let `emit` complete for a message that is not stored: on RabbitMQ, Nest's
 * default of transient messages; on Kafka, `acks` of 0 or 1, or KafkaJS's idempotent producer, which reuses sequence
 * numbers after an error. The caller closes the copy.
 *
 * @throws ConfigurationError for a subclass, which may have another constructor.
 */
function replaceUnsafeClient(
  client: EmittingClient,
  { method }: ClientProxyTransportOptions,
): (EmittingClient & NestClient) | undefined {
  const options = optionsOf(client);
  const copy = (name: string, safe: ClientOptions, step: string): EmittingClient & NestClient => {
    // Taken from the instance, because @nestjs/microservices is an optional peer.
    if (isClassNamed(client.constructor, name)) return Reflect.construct(client.constructor, [{ ...options, ...safe }]);
    throw new ConfigurationError(
      `ClientProxyTransport: this subclass of ${name} can lose events. ${step} its options.`,
    );
  };
  const { producer, send, persistent } = options;
  if ('setupChannel' in client && method === undefined && !persistent) {
    return copy('ClientRMQ', { persistent: true }, 'Set "persistent: true" in');
  }
  if (!('subscribeToResponseOf' in client) || (!producer?.idempotent && (send?.acks ?? -1) === -1)) return undefined;
  const safe = { producer: { ...producer, idempotent: false }, send: { ...send, acks: -1 }, producerOnlyMode: true };
  return copy('ClientKafka', safe, 'Remove "producer.idempotent" and "send.acks" from');
}

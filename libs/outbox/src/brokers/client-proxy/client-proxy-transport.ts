import { lastValueFrom, type Observable } from 'rxjs';
import { describeError } from '../../core/support/errors/describe-error.js';
import type { OptionNames } from '../../core/support/errors/option-names.js';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import { warnAboutUnknownOptions } from '../../core/support/errors/unknown-options.js';
import { runIsolated } from '../../core/support/runtime/detached.js';
import { untilAborted } from '../../core/support/runtime/until-aborted.js';
import { outcomeOfThrown } from '../../core/transport/outcome-of-thrown.js';
import { delivered, type PublishOutcome, withCause } from '../../core/transport/publish-outcome.js';
import { requireSource } from '../../core/transport/source.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { isDead, toCloudEventJson } from '../../formats/encoding/cloud-event-message.js';
import { type Encoding, resolveEncoding } from '../../formats/encoding/custom-encoding.js';
import type { CustomValue, PreparedEvent } from '../../formats/encoding/custom-message.js';
import { kafkaFailure } from '../kafka/kafka-failure.js';
import { rejectInvalidTopic } from '../kafka/kafka-topic.js';
import { Link } from '../shared/sending/link.js';
import { unanswered } from '../shared/sending/unanswered.js';
import { toCustomPacket } from './custom-packet.js';
import { isKafkaClient, isKafkaError, type KafkaClient, replaceUnsafeKafkaClient } from './kafka-client.js';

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
   * `emit` (default) completes when the client has sent the event, which some brokers do not acknowledge. `send`
   * completes when a `@MessagePattern` handler has processed the event and responded.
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
  readonly #replacement: (EmittingClient & KafkaClient) | undefined;
  readonly #pattern: (event: OutgoingEvent) => unknown;
  readonly #method: 'emit' | 'send';
  readonly #encoding: Encoding<CustomValue>;
  readonly #source: string;
  readonly #link: Link<EmittingClient>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: ClientProxyTransportOptions) {
    warnAboutUnknownOptions('ClientProxyTransport', options, OPTION_NAMES);
    const { client, pattern, method = 'emit', encode, source } = options;
    if (typeof client?.emit !== 'function' || typeof client.connect !== 'function') {
      throw new ConfigurationError('ClientProxyTransport: "client" is not a ClientProxy of @nestjs/microservices.');
    }
    if (method !== 'emit' && method !== 'send') {
      throw new ConfigurationError(
        `ClientProxyTransport: "method" is ${JSON.stringify(method)}; use 'emit' or 'send'.`,
      );
    }
    this.#replacement = method === 'emit' ? replaceUnsafeKafkaClient(client) : undefined;
    this.#client = this.#replacement ?? client;
    this.#pattern = pattern ?? (({ envelope }) => envelope.type);
    this.#method = method;
    this.#encoding = resolveEncoding('ClientProxyTransport', encode, (value, { envelope }) =>
      toCustomPacket(value, envelope.id, client),
    );
    this.#source = requireSource('ClientProxyTransport', source);
    this.#link = new Link({ open: () => this.#open(), close: async () => undefined });
  }

  async connect(): Promise<void> {
    await this.#link.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#encoding(batch, signal, (events) =>
      this.#link.publish(events, signal, () =>
        Promise.all(events.map((event) => untilAborted(this.#publishOne(event), signal, () => unanswered))),
      ),
    );
  }

  async close(): Promise<void> {
    await this.#link.close();
    await this.#replacement?.close();
  }

  async #open(): Promise<EmittingClient> {
    await this.#client.connect();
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
      // An answer without a value is an answer.
      await lastValueFrom(this.#client[this.#method](pattern, message), { defaultValue: undefined });
      return delivered;
    } catch (error) {
      // A handler's retry control arrives as a plain object.
      const { code, delayMs } = Object(error);
      if (code === 'NON_RETRYABLE') return withCause({ kind: 'dead', error: describeError(error) }, error);
      if (code === 'RETRY_LATER') return { kind: 'defer', reason: describeError(error), delayMs: Number(delayMs) };
      // The next publish asks the client to connect again, which it does only if it has to.
      this.#link.drop(this.#client);
      if (isKafkaError(this.#client, this.#method, error)) return kafkaFailure(error);
      return outcomeOfThrown(error, 'the client failed to send the event');
    }
  }
}

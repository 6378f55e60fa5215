import { type JetStreamClient, jetstream } from '@nats-io/jetstream';
import { errors, type NatsConnection, headers as natsHeaders } from '@nats-io/transport-node';
import { untilAborted } from '../../core/support/runtime/until-aborted.js';
import { type Dead, delivered, type PublishOutcome } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { type CloudEventMessage, isDead, toCloudEventMessage } from '../../formats/encoding/cloud-event-message.js';
import { encodeBatch, isSilent } from '../../formats/encoding/encode-batch.js';
import { percentEncode } from '../../formats/encoding/percent-encode.js';
import { dedupeId } from '../shared/sending/dedupe-id.js';
import { Link } from '../shared/sending/link.js';
import { unanswered } from '../shared/sending/unanswered.js';
import { deniedOperation, natsFailure } from './nats-failure.js';
import { type NatsTransportOptions, type ResolvedNatsOptions, resolveNatsOptions } from './nats-transport-options.js';
import { toSubject } from './subject.js';

/** Of the CloudEvents binding for NATS, binary mode. */
const ATTRIBUTE_PREFIX = 'ce-';

interface NatsMessage extends CloudEventMessage {
  readonly subject: string;
}

interface JetStreamLink {
  readonly connection: NatsConnection;
  readonly client: JetStreamClient;
}

/**
 * Publishes to NATS JetStream. `delivered` means that the stream acknowledged the message, or reported its
 * `Nats-Msg-Id` as a duplicate within the `duplicate_window`.
 *
 * The payload is the data; the CloudEvents attributes are headers with the prefix `ce-`.
 */
export class NatsTransport implements Transport {
  /** Messages can fail independently, so the next event of an aggregate waits for the acknowledgement. */
  readonly capabilities: TransportCapabilities = { batch: true, keepsOrderPerKey: false, deduplicates: true };
  readonly #options: ResolvedNatsOptions;
  readonly #link: Link<JetStreamLink>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: NatsTransportOptions) {
    this.#options = resolveNatsOptions(options);
    this.#link = new Link({ open: () => this.#open(), close: ({ connection }) => connection.close() });
  }

  async connect(): Promise<void> {
    await this.#link.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) => this.#publish(events, signal));
  }

  #publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#link.publish(batch, signal, async (link) => {
      const encodedBatch = encodeBatch(batch, (event) => this.#messageOf(event));
      const { encoded, outcomes } = encodedBatch;
      const publishing = encoded.map(async ({ event, message }) => {
        const outcome = await this.#publishOne(link, event, message);
        if (outcome !== undefined) outcomes.set(event, outcome);
      });
      await untilAborted(Promise.all(publishing), signal, () => undefined);
      // Of a network that is gone nobody tells; the client itself would notice it minutes later.
      if (isSilent(encodedBatch)) this.#link.discard(link);
      return batch.map((event) => outcomes.get(event) ?? unanswered);
    });
  }

  close(): Promise<void> {
    return this.#link.close();
  }

  async #open(): Promise<JetStreamLink> {
    const connection = await this.#options.connect();
    const link: JetStreamLink = { connection, client: jetstream(connection) };
    void connection.closed().then(() => this.#link.drop(link));
    return link;
  }

  #messageOf(event: OutgoingEvent): NatsMessage | Dead {
    const subject = toSubject(this.#options.subject(event));
    if (isDead(subject)) return subject;
    const message = toCloudEventMessage(event, this.#options.source);
    return isDead(message) ? message : { ...message, subject };
  }

  /** Undefined when the stream did not answer in time. Never rejects. */
  async #publishOne(
    link: JetStreamLink,
    event: OutgoingEvent,
    message: NatsMessage,
  ): Promise<PublishOutcome | undefined> {
    const { subject } = message;
    try {
      const { stream, seq, duplicate } = await link.client.publish(subject, message.body, {
        msgID: dedupeId(event),
        headers: headersOf(message),
        timeout: this.#options.ackTimeoutMs,
      });
      // The client accepts any JSON from any subscriber. Only a stream and a sequence number show that it is stored.
      if (typeof stream !== 'string' || !(seq > 0)) {
        return { kind: 'retry', error: `the response on "${subject}" does not identify a stored message.` };
      }
      return duplicate ? { kind: 'delivered', duplicate } : delivered;
    } catch (error) {
      // The client subscribes to its reply subject once per connection.
      if (deniedOperation(error) === 'subscription') this.#link.discard(link);
      return error instanceof errors.TimeoutError ? undefined : natsFailure(error, subject);
    }
  }
}

function headersOf({ attributes, contentType, headers: custom }: CloudEventMessage): ReturnType<typeof natsHeaders> {
  const headers = natsHeaders();
  for (const [name, value] of Object.entries(custom)) headers.set(name, value);
  headers.set('content-type', contentType);
  for (const [name, value] of Object.entries(attributes))
    headers.set(`${ATTRIBUTE_PREFIX}${name}`, percentEncode(value));
  return headers;
}

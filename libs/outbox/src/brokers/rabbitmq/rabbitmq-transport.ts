import { describeError } from '../../core/support/log-text.js';
import { warnAboutVersions } from '../../core/support/optional-packages.js';
import { untilAborted } from '../../core/support/timing.js';
import {
  type Dead,
  delivered,
  type PublishOutcome,
  type Unreachable,
  withCause,
} from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import {
  type CloudEventMessage,
  isDead,
  prefixedHeaders,
  toCloudEventMessage,
} from '../../formats/cloud-event-message.js';
import { invalidEncoding } from '../../formats/custom-message.js';
import { encodeBatch, isSilent } from '../../formats/encode-batch.js';
import { LazyConnection, unanswered } from '../shared/sending/lazy-connection.js';
import { type Confirmation, ConfirmingChannel } from './confirming-channel.js';
import {
  MAX_SHORT_STRING_BYTES,
  type RabbitmqTransportOptions,
  type ResolvedRabbitmqOptions,
  resolveRabbitmqOptions,
} from './rabbitmq-transport-options.js';

/** Defined by the CloudEvents binding for AMQP 1.0, and commonly used with AMQP 0-9-1 too. */
const ATTRIBUTE_PREFIX = 'cloudEvents_';

/** amqplib encodes the properties of a message in a buffer of 64 KiB. */
const MAX_HEADER_BYTES = 64_000;

interface RoutedMessage extends CloudEventMessage {
  readonly routingKey: string;
}

/**
 * Publishes persistent messages to a RabbitMQ exchange with publisher confirms. `delivered` means that RabbitMQ took
 * responsibility for the message in at least one queue; one that reached no queue is not delivered.
 *
 * With `format: 'cloudevents'`, the payload is the body, and the attributes are headers with the prefix `cloudEvents_`.
 */
export class RabbitmqTransport implements Transport {
  /** Messages can fail independently, so the next event of an aggregate waits for the acknowledgement. */
  readonly capabilities: TransportCapabilities = { batch: true, keepsOrderPerKey: false, deduplicates: false };
  readonly #options: ResolvedRabbitmqOptions;
  readonly #lazyConnection: LazyConnection<ConfirmingChannel>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: RabbitmqTransportOptions) {
    this.#options = resolveRabbitmqOptions(options);
    warnAboutVersions('amqplib');
    this.#lazyConnection = new LazyConnection({
      open: () => ConfirmingChannel.open(this.#options, (lost) => this.#lazyConnection.drop(lost)),
      close: (channel) => channel.close(),
    });
  }

  async connect(): Promise<void> {
    await this.#lazyConnection.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) => this.#publish(events, signal));
  }

  #publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#lazyConnection.publish(batch, signal, async (channel) => {
      const { blockReason } = channel;
      if (blockReason !== undefined) return batch.map(() => blocked(blockReason));
      const encodedBatch = encodeBatch(batch, (event) => this.#messageOf(event));
      const { encoded, outcomes } = encodedBatch;
      const confirming = encoded.map(async ({ event, message }) => {
        outcomes.set(event, this.#outcomeOf(await this.#send(channel, event, message), message.routingKey));
      });
      await untilAborted(Promise.all(confirming), signal, () => undefined);
      // RabbitMQ reports a block only after a publish, and still processes that message when the block ends.
      const isBlocked = channel.blockReason !== undefined;
      // Silence may mean a lost network, which the heartbeat would notice only a minute later.
      if (!isBlocked && isSilent(encodedBatch)) {
        this.#lazyConnection.drop(channel);
        void channel.close();
      }
      const unconfirmed = isBlocked ? blocked(`${channel.blockReason}. It may have the event`) : unanswered;
      return batch.map((event) => outcomes.get(event) ?? unconfirmed);
    });
  }

  close(): Promise<void> {
    return this.#lazyConnection.close();
  }

  #messageOf(event: OutgoingEvent): RoutedMessage | Dead {
    const { routingKey: routingKeyOf, source, maxMessageBytes } = this.#options;
    const message = toCloudEventMessage(event, source);
    if (isDead(message)) return message;
    const routingKey = routingKeyOf(event);
    if (typeof routingKey !== 'string') return { kind: 'dead', error: 'its routing key is not a string.' };
    if (Buffer.byteLength(routingKey) > MAX_SHORT_STRING_BYTES) {
      return { kind: 'dead', error: `its routing key has more than ${MAX_SHORT_STRING_BYTES} bytes.` };
    }
    // RabbitMQ closes the channel unless the headers CC and BCC are arrays.
    if ('CC' in message.headers || 'BCC' in message.headers) return invalidEncoding('no header named "CC" or "BCC"');
    const texts = [...Object.values(message.attributes), ...Object.entries(message.headers).flat()];
    if (Buffer.byteLength(texts.join('')) > MAX_HEADER_BYTES) {
      return { kind: 'dead', error: `its headers have more than ${MAX_HEADER_BYTES} bytes.` };
    }
    if (message.body.length > maxMessageBytes) {
      return {
        kind: 'dead',
        error: `its payload has ${message.body.length} bytes, but the limit is ${maxMessageBytes}.`,
      };
    }
    return { ...message, routingKey };
  }

  #send(channel: ConfirmingChannel, { envelope }: OutgoingEvent, message: RoutedMessage): Promise<Confirmation> {
    const { routingKey, contentType, body } = message;
    return channel.publish(this.#options.exchange, routingKey, body, envelope.id, {
      headers: prefixedHeaders(message, ATTRIBUTE_PREFIX),
      contentType,
      persistent: true,
      type: Buffer.byteLength(envelope.type) > MAX_SHORT_STRING_BYTES ? undefined : envelope.type,
      timestamp: Math.floor(envelope.createdAt.getTime() / 1000),
    });
  }

  #outcomeOf(confirmation: Confirmation, routingKey: string): PublishOutcome {
    const { exchange, unroutable } = this.#options;
    switch (confirmation.kind) {
      case 'accepted':
        return delivered;
      case 'unroutable':
        return {
          kind: unroutable,
          error:
            exchange === ''
              ? `queue "${routingKey}" does not exist (${confirmation.reply}). Declare it.`
              : `no queue of exchange "${exchange}" is bound to routing key "${routingKey}" (${confirmation.reply}). Bind one.`,
        };
      case 'forbidden':
        return withCause({ kind: 'unreachable', error: describeError(confirmation.error) }, confirmation.error);
      case 'refused':
        return {
          kind: 'unreachable',
          error: `RabbitMQ rejected the message: a queue bound to "${exchange}" is full or has failed.`,
        };
      case 'unknown':
        return withCause(
          {
            kind: 'retry',
            error: `RabbitMQ may have the event, but did not confirm it: ${withSizeAdvice(describeError(confirmation.error))}`,
            mayBeOutage: true,
          },
          confirmation.error,
        );
    }
  }
}

/** RabbitMQ confirms nothing during a resource alarm. That counts as an outage, which spends no attempt. */
function blocked(reason: string): Unreachable {
  return { kind: 'unreachable', error: `RabbitMQ blocks publishers: ${reason}.` };
}

/** RabbitMQ reveals its size limit only when it closes the channel, which fails every unconfirmed message. */
function withSizeAdvice(error: string): string {
  const limit = /is larger than (?:configured )?max size (\d+)/.exec(error)?.[1];
  if (limit === undefined) return error;
  return `${error}. This event or one sent with it exceeds the broker's max_message_size. Set "maxMessageBytes" to ${limit}, so that only the large event fails.`;
}

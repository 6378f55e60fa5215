import { SQSClient, type SQSClientConfig } from '@aws-sdk/client-sqs';
import { ConfigurationError } from '../../core/support/errors.js';
import type { OptionNames } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type EventEncoder, toCustomMessage } from '../../formats/custom-message.js';
import { resolveEncoding } from '../../formats/encode-batch.js';

/** The queue and client of SqsTransport. */
export interface SqsTransportOptions {
  /** URL of the queue. One that ends in `.fifo` is a FIFO queue: it keeps the order of each group and drops duplicates. */
  readonly queueUrl: string;
  /** `SQSClient` options, or an existing client, which the transport does not close. Default: from the environment. */
  readonly sqs?: SQSClientConfig | SQSClient;
  /**
   * The message group of a FIFO queue. A value that is not a valid group id of 1 to 128 characters is hashed. Default:
   * the aggregate.
   */
  readonly groupId?: (event: OutgoingEvent) => string;
  /** Returns the body, content type and headers to send instead of a CloudEvent. The transport adds the event id. */
  readonly encode?: EventEncoder;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

export const OPTION_NAMES: OptionNames<SqsTransportOptions> = {
  queueUrl: true,
  sqs: 'opaque',
  groupId: true,
  encode: true,
  source: true,
};

export type ResolvedSqsOptions = Readonly<ReturnType<typeof resolveSqsOptions>>;

export function resolveSqsOptions(user: string, options: SqsTransportOptions) {
  const { queueUrl, sqs = {} } = options;
  if (typeof queueUrl !== 'string' || !URL.canParse(queueUrl)) {
    throw new ConfigurationError(
      `${user}: "queueUrl" must be the URL of a queue, for example "https://sqs.eu-central-1.amazonaws.com/123456789012/orders.fifo".`,
    );
  }
  const isOwn = !isClient(sqs);
  return {
    queueUrl,
    isFifo: queueUrl.endsWith('.fifo'),
    // The SDK's retries are off, because the dispatcher retries with a stored backoff.
    createClient: () => (isOwn ? new SQSClient({ maxAttempts: 1, ...sqs }) : sqs),
    closesClient: isOwn,
    groupId: options.groupId ?? (({ envelope }) => `${envelope.aggregateType}:${envelope.aggregateId}`),
    encoding: resolveEncoding('SqsTransport', options.encode, toCustomMessage),
    source: requireSource(user, options.source),
  };
}

function isClient(sqs: SQSClientConfig | SQSClient): sqs is SQSClient {
  return 'send' in sqs && typeof sqs.send === 'function';
}

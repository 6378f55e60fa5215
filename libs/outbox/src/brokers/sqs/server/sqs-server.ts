import {
  ChangeMessageVisibilityCommand,
  DeleteMessageCommand,
  type Message,
  ReceiveMessageCommand,
  type SQSClient,
} from '@aws-sdk/client-sqs';
import { withDeadline } from '../../../core/support/deadline.js';
import { warnAboutVersions } from '../../../core/support/optional-packages.js';
import { checkOptions, type OptionNames, requireWhole } from '../../../core/support/options.js';
import type { ConsumedMessage } from '../../shared/message-server/message-context.js';
import { MessageServer, readParts } from '../../shared/message-server/message-server.js';
import {
  type MessageServerOptions,
  resolveLimits,
  SERVER_OPTION_NAMES,
} from '../../shared/message-server/message-server-options.js';
import type { Activity } from '../../shared/message-server/server-activities.js';
import type { UnorderedQueue } from '../../shared/unordered-queue.js';
import { resolveSqsOptions, type SqsTransportOptions } from '../sqs-transport-options.js';

/** The queue, concurrency and polling of SqsServer. */
export interface SqsServerOptions extends Pick<SqsTransportOptions, 'queueUrl' | 'sqs'>, MessageServerOptions {
  /** Messages processed concurrently; default 10. A FIFO queue still keeps the order of each group. */
  readonly concurrency?: number;
  /** Visibility timeout, after which the messages of a crashed process are redelivered; 1 to 43,200, default 60. */
  readonly visibilitySeconds?: number;
  /** Long-polling wait time; default 20 seconds. */
  readonly waitSeconds?: number;
}

const OPTION_NAMES: OptionNames<SqsServerOptions> = {
  ...SERVER_OPTION_NAMES,
  queueUrl: true,
  sqs: 'opaque',
  concurrency: true,
  visibilitySeconds: true,
  waitSeconds: true,
};

const MAX_VISIBILITY_SECONDS = 43_200;
/** The maximum number of messages that SQS returns for one request. */
const MAX_BATCH = 10;

/**
 * A NestJS microservice server that polls an Amazon SQS queue. A message is deleted after its handlers, and the
 * messages of a crashed process are redelivered after `visibilitySeconds`.
 *
 * A handler is selected by the event type or the queue name.
 */
export class SqsServer extends MessageServer {
  private readonly queueUrl: string;
  private readonly queue: string;
  private readonly client: SQSClient;
  private readonly closesClient: boolean;
  private readonly isFifo: boolean;
  private readonly visibilitySeconds: number;
  private readonly waitSeconds: number;
  /** Messages that are running or waiting for their turn, each with its latest renewal. */
  private readonly unsettled = new Map<Message, Promise<void> | undefined>();

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: SqsServerOptions) {
    super(resolveLimits('SqsServer', options, options.concurrency ?? MAX_BATCH));
    checkOptions('SqsServer', options, OPTION_NAMES);
    warnAboutVersions('@aws-sdk/client-sqs');
    const { queueUrl, isFifo, createClient, closesClient } = resolveSqsOptions('SqsServer', options);
    this.queueUrl = queueUrl;
    this.queue = new URL(queueUrl).pathname.split('/').at(-1) ?? '';
    this.client = createClient();
    this.closesClient = closesClient;
    this.isFifo = isFifo;
    this.visibilitySeconds = requireWhole('SqsServer', 'visibilitySeconds', options.visibilitySeconds ?? 60, {
      max: MAX_VISIBILITY_SECONDS,
    });
    this.waitSeconds = requireWhole('SqsServer', 'waitSeconds', options.waitSeconds ?? 20, { min: 0, max: 20 });
  }

  /** @internal InboxModule reads it before the server listens. */
  get unorderedQueue(): UnorderedQueue | undefined {
    if (this.isFifo) return undefined;
    return {
      description: `the standard SQS queue "${this.queue}", which delivers messages in any order, even to one process`,
      remedy: 'To keep the order, move to a FIFO queue.',
    };
  }

  unwrap<T>(): T {
    return this.client as T;
  }

  protected async open(): Promise<readonly Activity[]> {
    if (this.messageHandlers.size > 0) await this.receive(0);
    // After a failure, a short poll shows the recovery without delay.
    const step = (failures: number): Promise<void> => this.receive(failures === 0 ? this.waitSeconds : 0);
    return [{ name: `receiving from SQS queue ${this.queue}`, step }];
  }

  protected async renew(): Promise<void> {
    for (const message of this.unsettled.keys())
      this.unsettled.set(message, this.hide(message, this.visibilitySeconds));
    const results = await Promise.allSettled(this.unsettled.values());
    const failure = results.find((result) => result.status === 'rejected');
    if (failure !== undefined) throw failure.reason;
  }

  protected redeliveryTimeoutMs(): number {
    return this.visibilitySeconds * 1000;
  }

  protected override async readsPlace(pattern: string): Promise<boolean> {
    return pattern === this.queue;
  }

  protected async disconnect(): Promise<void> {
    if (this.closesClient) this.client.destroy();
  }

  private async receive(waitSeconds: number): Promise<void> {
    const command = new ReceiveMessageCommand({
      QueueUrl: this.queueUrl,
      MaxNumberOfMessages: Math.min(MAX_BATCH, await this.capacity()),
      WaitTimeSeconds: waitSeconds,
      VisibilityTimeout: this.visibilitySeconds,
      MessageAttributeNames: ['All'],
      // Older SDK versions and emulators know only AttributeNames, not MessageSystemAttributeNames.
      AttributeNames: ['All'],
      MessageSystemAttributeNames: ['All'],
    });
    const received = await this.request((options) => this.client.send(command, options), waitSeconds, this.closing);
    // A response can hold several messages of a group. SQS withholds the rest of the group until they are settled.
    const lastOfGroup = new Map<string | undefined, Promise<boolean>>();
    for (const message of received.Messages ?? []) {
      const group = message.Attributes?.MessageGroupId;
      const result = this.takeMessage(message, lastOfGroup.get(group));
      if (this.isFifo) lastOfGroup.set(group, result);
    }
  }

  private takeMessage(message: Message, predecessor: Promise<boolean> | undefined): Promise<boolean> {
    const consumed = toConsumedMessage(this.queue, message);
    const settlement = {
      isRedelivered: Number(message.Attributes?.ApproximateReceiveCount) > 1,
      accept: async () => {
        await this.stopRenewing(message);
        const command = new DeleteMessageCommand({ QueueUrl: this.queueUrl, ReceiptHandle: message.ReceiptHandle });
        await this.request((options) => this.client.send(command, options));
      },
      deliverAgain: async (delayMs: number) => {
        await this.stopRenewing(message);
        await this.hide(message, Math.min(MAX_VISIBILITY_SECONDS, Math.ceil(delayMs / 1000)));
      },
    };
    this.unsettled.set(message, undefined);
    return this.take(consumed, readParts(consumed, undefined, this.queue), settlement, predecessor);
  }

  /** Waits for a renewal in flight, which could otherwise overtake the settlement. */
  private async stopRenewing(message: Message): Promise<void> {
    const renewal = this.unsettled.get(message);
    this.unsettled.delete(message);
    await renewal?.catch(() => undefined); // renew() reports it
  }

  private async hide({ ReceiptHandle }: Message, seconds: number): Promise<void> {
    const input = { QueueUrl: this.queueUrl, ReceiptHandle, VisibilityTimeout: seconds };
    await this.request((options) => this.client.send(new ChangeMessageVisibilityCommand(input), options));
  }

  /** Adds a deadline. The SDK has none by default, and its abort signal does not cover the lookup of credentials. */
  private async request<T>(
    send: (options: { abortSignal: AbortSignal }) => Promise<T>,
    waitSeconds = 0,
    signal?: AbortSignal,
  ): Promise<T> {
    const cancellation = new AbortController();
    const timeoutMs = waitSeconds * 1000 + this.limits.requestTimeoutMs;
    try {
      return await withDeadline('SQS', timeoutMs, send({ abortSignal: cancellation.signal }), signal);
    } catch (error) {
      cancellation.abort();
      throw error;
    }
  }
}

function toConsumedMessage(
  queue: string,
  { Body = '', MessageAttributes = {}, MessageId = '' }: Message,
): ConsumedMessage {
  const headers = Object.entries(MessageAttributes).map(
    ([name, { StringValue }]) => [name, StringValue ?? ''] as const,
  );
  const texts = Object.fromEntries(headers);
  return {
    source: `SQS queue "${queue}", message ${MessageId}`,
    contentType: texts['content-type'] ?? '',
    headers: texts,
    body: Buffer.from(Body),
  };
}

import { SendMessageBatchCommand, type SendMessageBatchRequestEntry, type SQSClient } from '@aws-sdk/client-sqs';
import { warnAboutUnknownOptions } from '../../core/support/errors/unknown-options.js';
import { untilAborted } from '../../core/support/runtime/until-aborted.js';
import { type Dead, delivered, type PublishOutcome } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { isDead } from '../../formats/encoding/cloud-event-message.js';
import { type EncodedEvent, encodeBatch } from '../../formats/encoding/encode-batch.js';
import { computedName } from '../shared/sending/computed-name.js';
import { dedupeId } from '../shared/sending/dedupe-id.js';
import { unanswered } from '../shared/sending/unanswered.js';
import { chunksOf } from './chunks.js';
import { toGroupId } from './group-id.js';
import { bytesOf, type SqsContent, toSqsContent } from './sqs-content.js';
import { entryFailure, maySucceedIndividually, sqsFailure } from './sqs-failure.js';
import {
  OPTION_NAMES,
  type ResolvedSqsOptions,
  resolveSqsOptions,
  type SqsTransportOptions,
} from './sqs-transport-options.js';

/** Amazon's limit for a message and for a request: 1 MiB, attributes included. */
const MAX_BYTES = 1_048_576;

interface SqsMessage extends SqsContent {
  readonly bytes: number;
  /** FIFO queues only. */
  readonly group: string | undefined;
}

/**
 * Sends events to an Amazon SQS queue, up to ten per request. `delivered` means that SQS reported the message as
 * stored.
 *
 * The body is the whole CloudEvent as JSON, because SQS allows only ten attributes per message.
 */
export class SqsTransport implements Transport {
  readonly capabilities: TransportCapabilities;
  readonly #options: ResolvedSqsOptions;
  #client: SQSClient | undefined;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: SqsTransportOptions) {
    warnAboutUnknownOptions('SqsTransport', options, OPTION_NAMES);
    this.#options = resolveSqsOptions('SqsTransport', options);
    // Of one request some messages may be stored and others not, so an aggregate's next one waits for the answer.
    this.capabilities = { batch: true, keepsOrderPerKey: false, deduplicates: this.#options.isFifo };
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) => this.#publish(events, signal));
  }

  async #publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    this.#client ??= this.#options.createClient();
    const client = this.#client;
    const { encoded, outcomes } = encodeBatch(batch, (event) => this.#messageOf(event));
    const chunks = chunksOf(encoded, { items: 10, bytes: MAX_BYTES, bytesOf: ({ message }) => message.bytes });
    const sending = chunks.map((chunk) => this.#send(client, chunk, outcomes, signal));
    await untilAborted(Promise.all(sending), signal, () => undefined);
    return batch.map((event) => outcomes.get(event) ?? unanswered);
  }

  async close(): Promise<void> {
    if (this.#options.closesClient) this.#client?.destroy();
    this.#client = undefined;
  }

  #messageOf(event: OutgoingEvent): SqsMessage | Dead {
    const { isFifo, groupId, source } = this.#options;
    const group = isFifo ? computedName('groupId', groupId(event)) : undefined;
    if (isDead(group)) return group;
    const content = toSqsContent(event, source);
    if (isDead(content)) return content;
    const bytes = bytesOf(content);
    if (bytes <= MAX_BYTES) return { ...content, bytes, group };
    return { kind: 'dead', error: `the message has ${bytes} bytes, but the SQS limit is ${MAX_BYTES}.` };
  }

  /** Notes an outcome for each event of one request. Never rejects. */
  async #send(
    client: SQSClient,
    chunk: readonly EncodedEvent<SqsMessage>[],
    outcomes: Map<OutgoingEvent, PublishOutcome>,
    signal: AbortSignal,
  ): Promise<void> {
    try {
      const command = new SendMessageBatchCommand({
        QueueUrl: this.#options.queueUrl,
        Entries: chunk.map((one, index) => this.#entryOf(one, index)),
      });
      const { Successful = [], Failed = [] } = await client.send(command, { abortSignal: signal });
      const eventOf = (id: string | undefined): OutgoingEvent | undefined => chunk[Number(id)]?.event;
      for (const { Id } of Successful) note(outcomes, eventOf(Id), delivered);
      for (const failed of Failed) note(outcomes, eventOf(failed.Id), entryFailure(failed));
    } catch (error) {
      if (signal.aborted) return;
      if (maySucceedIndividually(error) && chunk.length > 1) {
        await Promise.all(chunk.map((one) => this.#send(client, [one], outcomes, signal)));
      } else for (const { event } of chunk) outcomes.set(event, sqsFailure(error));
    }
  }

  #entryOf({ event, message }: EncodedEvent<SqsMessage>, index: number): SendMessageBatchRequestEntry {
    const entry = {
      Id: String(index),
      MessageBody: message.body,
      MessageAttributes: Object.fromEntries(
        Object.entries(message.attributes).map(([name, value]) => [name, { DataType: 'String', StringValue: value }]),
      ),
    };
    if (message.group === undefined) return entry;
    return { ...entry, MessageGroupId: toGroupId(message.group), MessageDeduplicationId: dedupeId(event) };
  }
}

function note(
  outcomes: Map<OutgoingEvent, PublishOutcome>,
  event: OutgoingEvent | undefined,
  outcome: PublishOutcome,
): void {
  if (event !== undefined) outcomes.set(event, outcome);
}

import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import {
  type BatchResultErrorEntry,
  SendMessageBatchCommand,
  type SendMessageBatchRequestEntry,
  type SQSClient,
} from '@aws-sdk/client-sqs';
import { describeError } from '../../core/support/log-text.js';
import { warnAboutVersions } from '../../core/support/optional-packages.js';
import { checkOptions } from '../../core/support/options.js';
import { untilAborted } from '../../core/support/timing.js';
import {
  type Dead,
  delivered,
  type PublishOutcome,
  type Retry,
  type Unreachable,
  withCause,
} from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { isDead, STRUCTURED_TYPE, toStructuredCloudEvent } from '../../formats/cloud-event-message.js';
import { invalidEncoding, type PreparedEvent } from '../../formats/custom-message.js';
import { type EncodedEvent, encodeBatch } from '../../formats/encode-batch.js';
import { unanswered } from '../shared/sending/lazy-connection.js';
import { computedName, dedupeId } from '../shared/sending/message-names.js';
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
    checkOptions('SqsTransport', options, OPTION_NAMES);
    warnAboutVersions('@aws-sdk/client-sqs');
    this.#options = resolveSqsOptions('SqsTransport', options);
    // Messages can fail independently, so the next event of an aggregate waits for the acknowledgement.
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

const MAX_ATTRIBUTES = 10;
const FORBIDDEN_CHARACTER = /[^\t\n\r -\uFFFD]/;

export interface SqsContent {
  readonly body: string;
  readonly attributes: Readonly<Record<string, string>>;
}

function toSqsContent(event: PreparedEvent, source: string): SqsContent | Dead {
  const { custom, envelope } = event;
  if (custom === undefined) {
    const json = toStructuredCloudEvent(event, source);
    if (isDead(json)) return json;
    // JSON.stringify() escapes every other character that SQS forbids.
    const body = json.replaceAll('\uFFFE', '\\ufffe').replaceAll('\uFFFF', '\\uffff');
    return { body, attributes: { 'content-type': STRUCTURED_TYPE } };
  }
  const body = custom.body.toString();
  if (body === '' || !isUtf8(custom.body) || FORBIDDEN_CHARACTER.test(body)) {
    return invalidEncoding('non-empty text without control characters for SQS; use base64 for binary data');
  }
  const attributes = { ...custom.headers, 'content-type': custom.contentType, ce_id: envelope.id };
  if (Object.keys(attributes).length > MAX_ATTRIBUTES)
    return invalidEncoding(`at most ${MAX_ATTRIBUTES - 2} headers for SQS`);
  return { body, attributes };
}

/** SQS counts the name, data type and value of each attribute. */
export function bytesOf({ body, attributes }: SqsContent): number {
  const texts = Object.entries(attributes).map(([name, value]) => `${name}String${value}`);
  return Buffer.byteLength(body) + Buffer.byteLength(texts.join(''));
}

/** What Amazon allows in a message group id (SQS API Reference, "SendMessageBatchRequestEntry"). */
const ALLOWED = /^[\w!"#$%&'()*+,./:;<=>?@[\\\]^`{|}~-]{1,128}$/;

/** Returns the text if it is a valid group id, and otherwise its SHA-256, so equal texts stay in one group. */
function toGroupId(text: string): string {
  return ALLOWED.test(text) ? text : createHash('sha256').update(text).digest('hex');
}

interface ChunkLimits<T> {
  readonly items: number;
  readonly bytes: number;
  bytesOf(item: T): number;
}

/** Splits the items into as few chunks as the limits allow, in order. An oversized item gets its own chunk. */
export function chunksOf<T>(items: readonly T[], { items: maxItems, bytes: maxBytes, bytesOf }: ChunkLimits<T>): T[][] {
  const chunks: T[][] = [];
  let current: T[] = [];
  let bytes = 0;
  for (const item of items) {
    const size = bytesOf(item);
    if (current.length > 0 && (current.length >= maxItems || bytes + size > maxBytes)) {
      chunks.push(current);
      current = [];
      bytes = 0;
    }
    current.push(item);
    bytes += size;
  }
  return current.length === 0 ? chunks : [...chunks, current];
}

/** Errors that concern the whole queue or account. Some servers prefix them with the service name. */
const QUEUE_REFUSES =
  /(^|\.)(QueueDoesNotExist|NonExistentQueue|AccessDenied\w*|InvalidClientTokenId|UnrecognizedClientException|SignatureDoesNotMatch|ExpiredToken\w*|InvalidAddress|InvalidSecurity|CredentialsProviderError|Kms\w+)$/;

/** The service is throttling or unavailable, or cannot use the queue's key. */
const OUTAGE = /Throttl|ServiceUnavailable|^KMS\./;

/** Errors that the size or the content of a message causes. */
const INVALID_MESSAGE = /(^|\.)(BatchRequestTooLong|InvalidMessageContents)$/;

/** Errors that the size or the content of a message can cause, but that have other causes too. */
const INVALID_VALUE = /(^|\.)Invalid(Attribute|Parameter)Value$/;

/** No connection was made, so nothing can have been sent on it. */
const NO_CONNECTION = new Set(['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'ENETUNREACH']);

function sqsFailure(error: unknown): Dead | Retry | Unreachable {
  return withCause(classify(error), error);
}

function classify(error: unknown): Dead | Retry | Unreachable {
  const { name, code } = (typeof error === 'object' && error !== null ? error : {}) as {
    name?: unknown;
    code?: unknown;
  };
  const text = describeError(error);
  if (isOutage(String(name))) return { kind: 'unreachable', error: `SQS rejected the request for this queue: ${text}` };
  if (INVALID_MESSAGE.test(String(name))) return { kind: 'dead', error: `SQS rejected the message: ${text}` };
  if (NO_CONNECTION.has(String(code))) return { kind: 'unreachable', error: `SQS cannot be reached: ${text}` };
  return {
    kind: 'retry',
    error: `SQS did not acknowledge the event: ${text}`,
    mayBeOutage: !INVALID_VALUE.test(String(name)),
  };
}

/** Whether messages of the rejected request may be accepted when they are sent individually. */
function maySucceedIndividually(error: unknown): boolean {
  return error instanceof Error && (INVALID_MESSAGE.test(error.name) || INVALID_VALUE.test(error.name));
}

function entryFailure({
  Code = 'unknown',
  Message = '',
  SenderFault,
}: BatchResultErrorEntry): Dead | Retry | Unreachable {
  const error = `SQS rejected the message (${Code}): ${Message}`;
  if (isOutage(Code)) return { kind: 'unreachable', error };
  return { kind: SenderFault ? 'dead' : 'retry', error };
}

function isOutage(code: string): boolean {
  return QUEUE_REFUSES.test(code) || OUTAGE.test(code);
}

import { JetStreamApiError, type JetStreamClient, jetstream } from '@nats-io/jetstream';
import { errors, type NatsConnection, headers as natsHeaders } from '@nats-io/transport-node';
import { describeError } from '../../core/support/log-text.js';
import { warnAboutVersions } from '../../core/support/optional-packages.js';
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
import { type CloudEventMessage, isDead, toCloudEventMessage } from '../../formats/cloud-event-message.js';
import { encodeBatch, isSilent } from '../../formats/encode-batch.js';
import { percentEncode } from '../../formats/message.js';
import { LazyConnection, unanswered } from '../shared/sending/lazy-connection.js';
import { computedName, dedupeId } from '../shared/sending/message-names.js';
import { type NatsTransportOptions, type ResolvedNatsOptions, resolveNatsOptions } from './nats-transport-options.js';
import { deniedOperation, LookupTimeoutError, StreamRetention } from './stream-retention.js';

/** Defined by the CloudEvents binding for NATS, binary mode. */
const ATTRIBUTE_PREFIX = 'ce-';

interface NatsMessage extends CloudEventMessage {
  readonly subject: string;
}

interface JetStreamSession {
  readonly connection: NatsConnection;
  readonly client: JetStreamClient;
  /** Undefined if any retention is allowed. */
  readonly retention: StreamRetention | undefined;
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
  readonly #lazyConnection: LazyConnection<JetStreamSession>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: NatsTransportOptions) {
    this.#options = resolveNatsOptions(options);
    warnAboutVersions('@nats-io/jetstream', '@nats-io/transport-node');
    this.#lazyConnection = new LazyConnection({
      open: () => this.#open(),
      close: ({ connection }) => connection.close(),
    });
  }

  async connect(): Promise<void> {
    await this.#lazyConnection.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) => this.#publish(events, signal));
  }

  #publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#lazyConnection.publish(batch, signal, async (session) => {
      const encodedBatch = encodeBatch(batch, (event) => this.#messageOf(event));
      const { encoded, outcomes } = encodedBatch;
      const dropping = session.retention?.findDropping(encoded.map(({ message }) => message.subject));
      const publishing = encoded.map(async ({ event, message }) => {
        const outcome = await this.#publishOne(session, event, message, dropping, signal);
        if (outcome !== undefined) outcomes.set(event, outcome);
      });
      await untilAborted(Promise.all(publishing), signal, () => undefined);
      // Silence may mean a lost network, which the client would notice only minutes later.
      if (isSilent(encodedBatch)) this.#lazyConnection.discard(session);
      return batch.map((event) => outcomes.get(event) ?? unanswered);
    });
  }

  close(): Promise<void> {
    return this.#lazyConnection.close();
  }

  async #open(): Promise<JetStreamSession> {
    const connection = await this.#options.connect();
    const session: JetStreamSession = {
      connection,
      client: jetstream(connection),
      retention: this.#options.allowInterestRetention ? undefined : new StreamRetention(connection),
    };
    void connection.closed().then(() => this.#lazyConnection.drop(session));
    return session;
  }

  #messageOf(event: OutgoingEvent): NatsMessage | Dead {
    const subject = toSubject(this.#options.subject(event));
    if (isDead(subject)) return subject;
    const message = toCloudEventMessage(event, this.#options.source);
    return isDead(message) ? message : { ...message, subject };
  }

  /** Undefined when the stream did not respond in time. Never rejects. */
  async #publishOne(
    session: JetStreamSession,
    event: OutgoingEvent,
    message: NatsMessage,
    dropping: Promise<ReadonlyMap<string, string>> | undefined,
    signal: AbortSignal,
  ): Promise<PublishOutcome | undefined> {
    const { subject } = message;
    try {
      const refused = (await dropping)?.get(subject);
      if (signal.aborted) return undefined;
      if (refused !== undefined) {
        const error = `the stream "${refused}" has interest retention, so it drops an event that no consumer selects. Use a stream with limits retention, or set "allowInterestRetention: true" to accept that.`;
        return { kind: 'unreachable', error };
      }
      const { stream, seq, duplicate } = await session.client.publish(subject, message.body, {
        msgID: dedupeId(event),
        headers: headersOf(message),
        timeout: this.#options.ackTimeoutMs,
      });
      // The client accepts any subscriber's JSON reply. Only `stream` and `seq` prove that the message is stored.
      if (typeof stream !== 'string' || !(seq > 0)) {
        return { kind: 'retry', error: `the response on "${subject}" does not identify a stored message.` };
      }
      return duplicate ? { kind: 'delivered', duplicate } : delivered;
    } catch (error) {
      if (error instanceof LookupTimeoutError) {
        this.#lazyConnection.discard(session); // the connection may be dead
        return { kind: 'unreachable', error: error.message };
      }
      // Reconnect, because the client subscribes to its reply subject only once per connection.
      if (deniedOperation(error) === 'subscription') this.#lazyConnection.discard(session);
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

/** NATS closes the connection when a protocol line exceeds 4,096 bytes. The line also contains the reply subject. */
const MAX_SUBJECT_BYTES = 4000;

/** Subjects of the NATS API, which would treat an event as a command, and of JetStreamServer's leases. */
const RESERVED_PREFIXES = ['$JS.API.', '$JS.ACK.', '$SYS.', '$OUTBOX.active.'];

/** Returns the subject if an event can be published to it. */
function toSubject(value: unknown): string | Dead {
  const subject = computedName('subject', value);
  if (isDead(subject)) return subject;
  if (Buffer.byteLength(subject) > MAX_SUBJECT_BYTES) {
    return { kind: 'dead', error: `its subject is longer than ${MAX_SUBJECT_BYTES} bytes.` };
  }
  const problem = subjectProblem(subject);
  return problem === undefined
    ? subject
    : { kind: 'dead', error: `its subject ${JSON.stringify(subject)} ${problem}.` };
}

function subjectProblem(subject: string): string | undefined {
  const tokens = subject.split('.');
  if (!tokens.every((token) => /^[^ \t\r\n]+$/.test(token))) return 'contains whitespace or an empty token';
  // The server stores such a message, but no filter can select its subject alone.
  if (tokens.includes('*') || tokens.includes('>')) return 'contains a wildcard, which is valid only in a subscription';
  const prefix = RESERVED_PREFIXES.find((reserved) => subject.startsWith(reserved));
  return prefix === undefined ? undefined : `has the reserved prefix "${prefix}"`;
}

/** JetStream error codes: the message, or its headers, exceed the limit. */
const TOO_LARGE = new Set([10054, 10097]);
/** JetStream error codes: the account's resources are exhausted, or the stream is sealed. */
const NOT_WRITABLE = new Set([10002, 10109]);
/** Statuses of a server that is overloaded or cannot store the message, for example because the stream is full. */
const OUTAGE_STATUSES = new Set([429, 503]);

function natsFailure(error: unknown, subject: string): Dead | Retry | Unreachable {
  return withCause(classify(error, subject), error);
}

function classify(error: unknown, subject: string): Dead | Retry | Unreachable {
  const text = describeError(error);
  if (error instanceof JetStreamApiError && TOO_LARGE.has(error.code)) {
    return { kind: 'dead', error: `the stream rejected the message: ${text}` };
  }
  if (error instanceof JetStreamApiError && (OUTAGE_STATUSES.has(error.status) || NOT_WRITABLE.has(error.code))) {
    return { kind: 'unreachable', error: `the stream is not accepting messages: ${text}` };
  }
  if (deniedOperation(error) !== undefined) return { kind: 'unreachable', error: `NATS denied permission: ${text}` };
  // Refused by the client before anything is sent: larger than the server's limit, or no subject at all.
  if (error instanceof errors.InvalidArgumentError || error instanceof errors.InvalidSubjectError) {
    return { kind: 'dead', error: `it cannot be published to "${subject}": ${text}` };
  }
  if (error instanceof errors.ClosedConnectionError || error instanceof errors.DrainingConnectionError) {
    return { kind: 'unreachable', error: `the connection to NATS is closed: ${text}` };
  }
  if (hasNoResponders(error)) {
    return {
      kind: 'retry',
      error: `no stream captures the subject "${subject}", or JetStream is disabled. Create a stream for it: ${text}`,
      mayBeOutage: true,
    };
  }
  return {
    kind: 'retry',
    error: `the stream did not acknowledge: ${text}`,
    mayBeOutage: !(error instanceof JetStreamApiError),
  };
}

/** Whether nothing subscribes to the subject. JetStream wraps that error in its own. */
function hasNoResponders(error: unknown): boolean {
  for (let current = error; current instanceof Error; current = current.cause) {
    if (current instanceof errors.NoRespondersError || current.name === 'JetStreamNotEnabled') return true;
    if (current instanceof errors.RequestError && current.isNoResponders()) return true;
  }
  return false;
}

import type { Cluster, Redis } from 'ioredis';
import { groupBy } from '../../core/support/group-by.js';
import { warnAboutVersions } from '../../core/support/optional-packages.js';
import { untilAborted } from '../../core/support/timing.js';
import type { Dead, PublishOutcome } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import {
  type CloudEventMessage,
  isDead,
  prefixedHeaders,
  toCloudEventMessage,
} from '../../formats/cloud-event-message.js';
import { invalidEncoding } from '../../formats/custom-message.js';
import { type EncodedEvent, encodeBatch, orderedKey } from '../../formats/encode-batch.js';
import { LazyConnection, unanswered } from '../shared/sending/lazy-connection.js';
import { computedName } from '../shared/sending/message-names.js';
import {
  closeClient,
  errorOutcome,
  needsNewConnection,
  openSender,
  REPLICATION_TIMEOUT_MS,
  replyOutcome,
  unconfirmedOutcome,
  waitForReplicas,
} from './redis-client.js';
import {
  type RedisStreamsTransportOptions,
  type ResolvedRedisStreamsOptions,
  resolveRedisStreamsOptions,
} from './redis-streams-transport-options.js';

interface StreamMessage extends CloudEventMessage {
  readonly stream: string;
}

type ScriptArgument = string | number | Buffer;

/** A client on which the script is defined as a command. */
type StreamClient = (Redis | Cluster) & {
  appendEvents(stream: string, ...values: ScriptArgument[]): Promise<string[]>;
};

/**
 * Appends events to Redis Streams, in one round trip for each stream of a batch. `delivered` means that Redis returned
 * the id of the entry; durability depends on the server's `appendfsync` and replication.
 *
 * An entry has a field for each CloudEvents attribute (`ce_id`, `ce_type`, …), `content-type`, and the payload in
 * `data`.
 */
export class RedisStreamsTransport implements Transport {
  readonly capabilities: TransportCapabilities;
  readonly #options: ResolvedRedisStreamsOptions;
  readonly #lazyConnection: LazyConnection<StreamClient>;
  /** Why a connection was discarded. Calls still running on it get the same outcome, and so spend no attempt. */
  readonly #outages = new WeakMap<StreamClient, PublishOutcome>();

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: RedisStreamsTransportOptions) {
    this.#options = resolveRedisStreamsOptions(options);
    warnAboutVersions('ioredis');
    // Only the default `stream` function is sure to keep an aggregate in one stream.
    this.capabilities = { batch: true, keepsOrderPerKey: options.stream === undefined, deduplicates: false };
    this.#lazyConnection = new LazyConnection<StreamClient>({ open: () => this.#open(), close: closeClient });
  }

  async connect(): Promise<void> {
    await this.#lazyConnection.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) => this.#publish(events, signal));
  }

  #publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#lazyConnection.publish(batch, signal, async (client) => {
      const { encoded, outcomes } = encodeBatch(batch, (event) => this.#messageOf(event));
      const appending = [...groupBy(encoded, ({ message }) => message.stream)].map(([name, entries]) =>
        this.#append(client, name, entries, outcomes),
      );
      // Discard the connection on abort, or its pending commands would be sent after their timeout.
      await untilAborted(Promise.all(appending), signal, () => this.#lazyConnection.discard(client));
      return batch.map((event) => outcomes.get(event) ?? unanswered);
    });
  }

  close(): Promise<void> {
    return this.#lazyConnection.close();
  }

  async #open(): Promise<StreamClient> {
    const client = this.#options.createClient() as StreamClient; // the next line defines the command
    client.defineCommand('appendEvents', { lua: APPEND_EVENTS_LUA, numberOfKeys: 1 });
    client.on('close', () => this.#lazyConnection.discard(client));
    return openSender(client, this.#options.minReplicas);
  }

  #messageOf(event: OutgoingEvent): StreamMessage | Dead {
    const stream = computedName('stream', this.#options.stream(event));
    if (isDead(stream)) return stream;
    if (stream === '') return { kind: 'dead', error: 'the "stream" function returned an empty name.' };
    const message = toCloudEventMessage(event, this.#options.source);
    if (isDead(message)) return message;
    return 'data' in message.headers
      ? invalidEncoding('no header named "data", which holds the body')
      : { ...message, stream };
  }

  /** Notes an outcome for each entry of one stream. Never rejects. */
  async #append(
    client: StreamClient,
    stream: string,
    entries: readonly EncodedEvent<CloudEventMessage>[],
    outcomes: Map<OutgoingEvent, PublishOutcome>,
  ): Promise<void> {
    const { minReplicas } = this.#options;
    const unconfirmed = minReplicas && client.isCluster && (await waitForReplicas(client, minReplicas, stream));
    if (unconfirmed) {
      for (const { event } of entries) outcomes.set(event, unconfirmed);
      return this.#discard(client, unconfirmed);
    }
    const values = entries.flatMap(({ event, message }) => {
      const fields = fieldsOf(message);
      return [orderedKey(event) ?? '', fields.length, ...fields];
    });
    const results = await this.#runScript(client, stream, [this.#options.maxLength, ...values]).catch(
      (error: unknown) => entries.map(() => this.#outages.get(client) ?? errorOutcome(error)),
    );
    for (const [index, { event }] of entries.entries()) outcomes.set(event, results[index] ?? unanswered);
    const stale = results.find(needsNewConnection);
    if (stale !== undefined) this.#discard(client, stale);
  }

  async #runScript(client: StreamClient, stream: string, args: readonly ScriptArgument[]): Promise<PublishOutcome[]> {
    const { minReplicas } = this.#options;
    if (!minReplicas) return (await client.appendEvents(stream, ...args)).map(replyOutcome);
    // WAIT covers the writes of its own connection. In a cluster, only a pipeline sends both commands to the same node.
    const pipeline = client.pipeline().eval(APPEND_EVENTS_LUA, 1, stream, ...args);
    const [[error, replies] = [], waitReply] = (await pipeline.wait(minReplicas, REPLICATION_TIMEOUT_MS).exec()) ?? [];
    if (!Array.isArray(replies)) throw error;
    const results = replies.map(replyOutcome);
    const unconfirmed = unconfirmedOutcome(waitReply, minReplicas);
    if (unconfirmed === undefined) return results;
    this.#discard(client, unconfirmed); // the replicas may be following a new primary
    return results.map((result) => (result.kind === 'delivered' ? unconfirmed : result));
  }

  #discard(client: StreamClient, outage: PublishOutcome): void {
    this.#outages.set(client, outage);
    this.#lazyConnection.discard(client);
  }
}

function fieldsOf(message: CloudEventMessage): (string | Buffer)[] {
  const prefixed = Object.entries(prefixedHeaders(message, 'ce_')).flat();
  return ['content-type', message.contentType, ...prefixed, 'data', message.body];
}

/**
 * Appends events to one stream, KEYS[1], in their order. An event that Redis refuses holds the later ones of its
 * aggregate back, which a pipeline of XADD could not do.
 *
 * ARGV[1] is about how many entries the stream keeps, 0 for all. Then, for each event: the key of its aggregate (empty
 * for unordered events), the number of its fields and values, and these. Returns a text for each: `+` and the id of the
 * entry, `-` and the error, or `held`.
 */
const APPEND_EVENTS_LUA = `
local maxLength, answers, stopped, at = ARGV[1], {}, {}, 2
while at <= #ARGV do
  local key, count = ARGV[at], tonumber(ARGV[at + 1])
  if key ~= '' and stopped[key] then
    answers[#answers + 1] = 'held'
  else
    local command = { 'XADD', KEYS[1] }
    if maxLength ~= '0' then
      command[3], command[4], command[5] = 'MAXLEN', '~', maxLength
    end
    command[#command + 1] = '*'
    for field = at + 2, at + 1 + count do
      command[#command + 1] = ARGV[field]
    end
    local answer = redis.pcall(unpack(command))
    if type(answer) == 'table' and answer.err then
      stopped[key] = true
      answers[#answers + 1] = '-' .. answer.err
    else
      answers[#answers + 1] = '+' .. answer
    end
  end
  at = at + 2 + count
end
return answers`;

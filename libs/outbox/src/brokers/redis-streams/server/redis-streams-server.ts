import { type Cluster, Command, type Redis } from 'ioredis';
import { withDeadline } from '../../../core/support/deadline.js';
import { groupBy } from '../../../core/support/group-by.js';
import { logLine } from '../../../core/support/log-text.js';
import { warnAboutVersions } from '../../../core/support/optional-packages.js';
import { waitFor } from '../../../core/support/timing.js';
import { ActiveConsumer, type ConsumerLease } from '../../shared/message-server/active-consumer.js';
import type { ConsumedMessage } from '../../shared/message-server/message-context.js';
import { MessageServer, readParts } from '../../shared/message-server/message-server.js';
import { resolveLimits } from '../../shared/message-server/message-server-options.js';
import type { Activity } from '../../shared/message-server/server-activities.js';
import { LazyConnection } from '../../shared/sending/lazy-connection.js';
import { closeClient, openClient } from '../redis-client.js';
import {
  type RedisStreamsServerOptions,
  type ResolvedRedisStreamsServerOptions,
  resolveRedisStreamsServerOptions,
} from './redis-streams-server-options.js';

const SCANS_PER_TAKE_OVER = 3;
/** How often the active reader looks whether another consumer has finished an earlier entry. */
const BLOCKED_POLL_MS = 100;

/**
 * A NestJS microservice server that reads Redis Streams in a consumer group. An entry is acknowledged after its handlers,
 * and the pending entries of a dead consumer are taken over.
 *
 * A handler is selected by the event type or the stream name.
 */
export class RedisStreamsServer extends MessageServer {
  private readonly settings: ResolvedRedisStreamsServerOptions;
  /** Entries that are running, or waiting for their turn or a retry, by stream and id. */
  private readonly unsettled = new Map<string, StreamEntry>();
  private readonly commands: GroupConnection;
  private readonly readers: GroupConnection[] = [];
  private readonly elections: ActiveConsumer[] = [];

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: RedisStreamsServerOptions) {
    super(resolveLimits('RedisStreamsServer', options, options.concurrency ?? 1));
    this.settings = resolveRedisStreamsServerOptions(options);
    warnAboutVersions('ioredis');
    this.commands = new GroupConnection(this.settings, this.limits.requestTimeoutMs);
  }

  /** The connection that is not blocked by reading. */
  unwrap<T>(): T {
    return this.commands.client as T;
  }

  protected async open(): Promise<readonly Activity[]> {
    const { streams, startAt, takeOverAfterMs } = this.settings;
    for (const stream of streams) await this.commands.createGroup(stream, startAt, this.closing);
    if (this.settings.activeConsumer) return streams.map((stream) => this.createActiveReader(stream));
    // In a cluster, one command cannot read keys of different hash slots.
    const reads = this.commands.client?.isCluster ? streams.map((stream) => [stream]) : [streams];
    const takeOvers = streams.map((stream) => ({
      name: `taking over entries of Redis stream ${stream}`,
      step: () => this.takeOver(stream),
      intervalMs: () => takeOverAfterMs / SCANS_PER_TAKE_OVER,
    }));
    return [
      ...takeOvers,
      ...reads.map((names) =>
        this.createReader(names, async (reader) =>
          this.takeAll(await reader.read(names, await this.capacity(), this.closing)),
        ),
      ),
    ];
  }

  protected async renew(): Promise<void> {
    // After losing a lease, let the entries become idle: the active reader waits for them.
    const lost = this.elections.filter(({ isOnStandby }) => isOnStandby).map(({ source }) => source);
    const own = [...this.unsettled.values()].filter(({ stream }) => !lost.includes(stream));
    const renewals = [...groupBy(own, ({ stream }) => stream)].map(([stream, entries]) => {
      const ids = entries.map(({ id }) => id);
      return this.commands.renew(stream, ids);
    });
    await Promise.all([...renewals, ...this.elections.map((election) => election.renew())]);
  }

  protected redeliveryTimeoutMs(): number {
    return this.settings.takeOverAfterMs;
  }

  protected override async readsPlace(pattern: string): Promise<boolean> {
    return this.settings.streams.includes(pattern);
  }

  protected override async readsOnly(): Promise<boolean> {
    return this.settings.streams.length === 1;
  }

  protected async disconnect(): Promise<void> {
    await Promise.all(this.elections.map((election) => election.resign()));
    await Promise.all([this.commands, ...this.readers].map((connection) => connection.close()));
  }

  private createReader(streams: readonly string[], receive: (reader: GroupConnection) => Promise<void>): Activity {
    const reader = new GroupConnection(this.settings, this.limits.requestTimeoutMs);
    this.readers.push(reader);
    return {
      name: `reading Redis stream ${streams.join(', ')}`,
      step: async (failures) => {
        if (failures > 0) await this.restoreGroups(reader, streams);
        await receive(reader);
      },
    };
  }

  /**
   * Creates the reader for `activeConsumer`. XREADGROUP only makes entries pending. They are then claimed oldest first,
   * so that no entry overtakes an earlier one that another process received or whose response was lost.
   */
  private createActiveReader(stream: string): Activity {
    const election = new ActiveConsumer(stream, this.commands.leaseOf(stream), this.logger);
    this.elections.push(election);
    return this.createReader([stream], async (reader) => {
      const count = await this.capacity();
      if (!(await election.elect(this.closing))) return;
      const known = new Set(
        [...this.unsettled.values()].filter((entry) => entry.stream === stream).map(({ id }) => id),
      );
      const claimed = await reader.claimOldest(stream, known, count, this.closing);
      if (claimed.entries.length + claimed.deletedIds.length > 0) await this.takeClaimed(stream, claimed);
      else if (claimed.isBlocked) await waitFor(BLOCKED_POLL_MS, this.closing);
      else await reader.read([stream], count, this.closing);
    });
  }

  /** Ignores `startAt`: `$` would skip the entries that were added while the group was missing. */
  private async restoreGroups(connection: GroupConnection, streams: readonly string[]): Promise<void> {
    for (const stream of streams) {
      if (!(await connection.createGroup(stream, '0', this.closing))) continue;
      this.logger.warn(logLine('consumer group was missing and has been recreated', { stream }));
    }
  }

  private async takeOver(stream: string): Promise<void> {
    let cursor = SCAN_BOUNDARY;
    do {
      const page = await this.commands.takeOver(stream, cursor, await this.capacity(), this.closing);
      await this.takeClaimed(stream, page);
      cursor = page.cursor;
    } while (cursor !== SCAN_BOUNDARY);
  }

  private async takeClaimed(stream: string, { entries, deletedIds }: Claimed): Promise<void> {
    this.takeAll(entries);
    if (deletedIds.length === 0) return;
    const fields = { stream, group: this.settings.group, entries: deletedIds.join(' ') };
    this.logger.error(logLine('pending entries were trimmed or deleted; replay their events', fields));
    await this.commands.acknowledge(stream, deletedIds, this.closing); // Redis 6.2 keeps them pending
  }

  private takeAll(entries: readonly StreamEntry[]): void {
    for (const entry of entries) {
      const key = `${entry.stream} ${entry.id}`;
      if (this.unsettled.has(key)) continue;
      this.unsettled.set(key, entry);
      this.takeEntry(key, entry);
    }
  }

  private takeEntry(key: string, entry: StreamEntry): void {
    const message = toConsumedMessage(entry);
    void this.take(message, readParts(message, message.headers.ce_type, entry.stream), {
      isRedelivered: entry.isRedelivered ?? false,
      // If the acknowledgement fails, the entry is no longer renewed and is taken over.
      accept: () => this.commands.acknowledge(entry.stream, [entry.id]).finally(() => this.unsettled.delete(key)),
      deliverAgain: async (delayMs) => {
        void waitFor(delayMs, this.closing).then(() => {
          if (this.closing.aborted) this.unsettled.delete(key);
          else this.takeEntry(key, entry);
        });
      },
    });
  }
}

const BLOCK_MS = 1000;
/** More than a reader holds at the highest `concurrency`. */
const MOST_ABANDONED = 10_000;
/** The cursor with which a scan of the pending entries starts and ends. */
const SCAN_BOUNDARY = '0-0';

/** Gives the lease KEYS[1] to ARGV[1] for ARGV[2] ms, unless another consumer has it. */
const HOLD_LEASE = `if (redis.call('GET', KEYS[1]) or ARGV[1]) ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
return 1`;

/** Redis 6.2 returns null in place of a deleted entry. */
type EntryReply = readonly [id: Buffer, fields: Buffer[] | null] | null;

type PendingReply = readonly [id: string, consumer: string, idleMs: number, deliveries: number];

interface Claimed {
  readonly entries: readonly StreamEntry[];
  /** Pending entries that are no longer in the stream. */
  readonly deletedIds: readonly string[];
}

/**
 * The commands of one consumer of a group, each with a deadline. Any failure replaces the connection, because it may be
 * dead or lead to a demoted primary.
 */
class GroupConnection {
  private readonly lazyConnection: LazyConnection<Redis | Cluster>;

  constructor(
    private readonly settings: ResolvedRedisStreamsServerOptions,
    private readonly timeoutMs: number,
  ) {
    this.lazyConnection = new LazyConnection({
      open: () => {
        const client = settings.createClient();
        client.on('close', () => this.lazyConnection.discard(client));
        return openClient(client, timeoutMs);
      },
      close: closeClient,
    });
  }

  get client(): Redis | Cluster | undefined {
    return this.lazyConnection.current;
  }

  /** Returns false if the group already exists. */
  createGroup(stream: string, startAt: string, signal: AbortSignal): Promise<boolean> {
    return this.request(async (client) => {
      try {
        // ioredis does not apply keyPrefix to XGROUP. A raw command stays correct if a later version does.
        const key = `${keyPrefixOf(client)}${stream}`;
        await client.sendCommand(new Command('xgroup', ['CREATE', key, this.settings.group, startAt, 'MKSTREAM']));
        return true;
      } catch (error) {
        if (error instanceof Error && error.message.startsWith('BUSYGROUP')) return false;
        // A full Redis refuses the command before it looks for the group, but can still be read.
        if (error instanceof Error && error.message.startsWith('OOM') && (await this.hasGroup(client, stream)))
          return false;
        throw error;
      }
    }, signal);
  }

  /** Returns up to `count` new entries of each stream. Blocks the connection while there are none. */
  read(streams: readonly string[], count: number, signal: AbortSignal): Promise<StreamEntry[]> {
    const { group, consumer } = this.settings;
    const positions = ['STREAMS', ...streams, ...streams.map(() => '>')];
    const args = ['GROUP', group, consumer, 'COUNT', count, 'BLOCK', BLOCK_MS, ...positions];
    const send = async (client: Redis | Cluster): Promise<StreamEntry[]> => {
      const reply = await client.callBuffer('xreadgroup', ...args);
      // With `replyMapping: 'resp3'`, the reply is an object.
      const pairs = Array.isArray(reply) ? reply : Object.entries(reply ?? {});
      const byKey = pairs as [Buffer | string, EntryReply[]][]; // ioredis does not type stream replies
      return byKey.flatMap(([key, entries]) => toEntries(String(key).slice(keyPrefixOf(client).length), entries));
    };
    return this.request(send, signal, BLOCK_MS);
  }

  /** Claims a page of abandoned entries. Uses JUSTID first, because Redis 6.2 otherwise omits deleted entries' ids. */
  takeOver(
    stream: string,
    from: string,
    count: number,
    signal: AbortSignal,
  ): Promise<Claimed & { readonly cursor: string }> {
    const { group, consumer, takeOverAfterMs } = this.settings;
    return this.request(async (client) => {
      const page = await client.xautoclaim(stream, group, consumer, takeOverAfterMs, from, 'COUNT', count, 'JUSTID');
      const [cursor, ids, removed = []] = page as [string, string[], string[]?]; // the third came with Redis 7
      const { entries, deletedIds } = await this.claim(client, stream, ids, new Set(ids));
      return { cursor, entries, deletedIds: [...removed, ...deletedIds] };
    }, signal);
  }

  /** Claims the oldest pending entries that are not `known`. It `isBlocked` at one that another consumer still renews. */
  claimOldest(
    stream: string,
    known: ReadonlySet<string>,
    count: number,
    signal: AbortSignal,
  ): Promise<Claimed & { readonly isBlocked: boolean }> {
    const { group, consumer, takeOverAfterMs } = this.settings;
    return this.request(async (client) => {
      const pending = await client.xpending(stream, group, '-', '+', known.size + count);
      const oldest = (pending as PendingReply[]).filter(([id]) => !known.has(id)).slice(0, count); // as in read()
      const blockedAt = oldest.findIndex(([, owner, idleMs]) => owner !== consumer && idleMs < takeOverAfterMs);
      const rows = blockedAt < 0 ? oldest : oldest.slice(0, blockedAt);
      const ids = rows.map(([id]) => id);
      // Reading has counted the first delivery, and each claim counts another.
      const redelivered = rows.filter(([, , , deliveries]) => deliveries > 1).map(([id]) => id);
      return { ...(await this.claim(client, stream, ids, new Set(redelivered))), isBlocked: blockedAt >= 0 };
    }, signal);
  }

  leaseOf(stream: string): ConsumerLease {
    const { group, consumer, takeOverAfterMs } = this.settings;
    const holdFor = async (ms: number): Promise<boolean> =>
      Number(await this.request((client) => client.eval(HOLD_LEASE, 1, `${stream}:active:${group}`, consumer, ms))) ===
      1;
    const release = async (): Promise<void> => {
      await this.abandon(stream);
      await holdFor(1);
    };
    return { hold: () => holdFor(takeOverAfterMs), release };
  }

  /** Makes this consumer's pending entries look idle, so that the next active reader need not wait for them. */
  private abandon(stream: string): Promise<void> {
    const { group, consumer, takeOverAfterMs } = this.settings;
    return this.request(async (client) => {
      const pending = await client.xpending(stream, group, '-', '+', MOST_ABANDONED, consumer);
      const ids = (pending as PendingReply[]).map(([id]) => id); // as in read()
      if (ids.length === 0) return;
      await client.call('xclaim', [stream, group, consumer, 0, ...ids, 'IDLE', takeOverAfterMs, 'JUSTID']);
    });
  }

  /** Resets the idle time of entries. With JUSTID, Redis does not count a delivery. */
  async renew(stream: string, ids: readonly string[]): Promise<void> {
    const { group, consumer } = this.settings;
    await this.request((client) => client.call('xclaim', [stream, group, consumer, 0, ...ids, 'JUSTID']));
  }

  async acknowledge(stream: string, ids: readonly string[], signal?: AbortSignal): Promise<void> {
    await this.request((client) => client.xack(stream, this.settings.group, ...ids), signal);
  }

  close(): Promise<void> {
    return this.lazyConnection.close();
  }

  /** Claims an id that no entry can have, because XINFO would need another permission. */
  private hasGroup(client: Redis | Cluster, stream: string): Promise<boolean> {
    return this.claim(client, stream, ['0-0'], new Set()).then(
      () => true,
      () => false,
    );
  }

  private async claim(
    client: Redis | Cluster,
    stream: string,
    ids: readonly string[],
    redelivered: ReadonlySet<string>,
  ): Promise<Claimed> {
    const { group, consumer } = this.settings;
    const reply = ids.length === 0 ? [] : await client.callBuffer('xclaim', stream, group, consumer, 0, ...ids);
    const claimed = toEntries(stream, reply as EntryReply[]); // as in read()
    const entries = claimed.map((entry) => ({ ...entry, isRedelivered: redelivered.has(entry.id) }));
    const found = new Set(entries.map(({ id }) => id));
    return { entries, deletedIds: ids.filter((id) => !found.has(id)) };
  }

  private async request<T>(
    send: (client: Redis | Cluster) => Promise<T>,
    signal?: AbortSignal,
    blockMs = 0,
  ): Promise<T> {
    const client = await this.lazyConnection.get(signal);
    try {
      return await withDeadline('Redis', blockMs + this.timeoutMs, send(client), signal);
    } catch (error) {
      // At shutdown, running handlers still need the connection. A blocked read must end, or it would receive entries.
      if (!signal?.aborted || blockMs > 0) this.lazyConnection.discard(client);
      throw error;
    }
  }
}

function keyPrefixOf(client: Redis | Cluster): string {
  return client.options.keyPrefix ?? '';
}

function toEntries(stream: string, replies: readonly EntryReply[]): StreamEntry[] {
  return replies.flatMap((reply) => (reply?.[1] ? [{ stream, id: String(reply[0]), fields: reply[1] }] : []));
}

export interface StreamEntry {
  readonly stream: string;
  readonly id: string;
  /** Names and values, alternating. */
  readonly fields: readonly Buffer[];
  /** Whether the entry has been delivered to a consumer before. */
  readonly isRedelivered?: boolean;
}

export function toConsumedMessage({ stream, id, fields }: StreamEntry): ConsumedMessage {
  const headers: Record<string, string> = {};
  let body = Buffer.alloc(0);
  for (let index = 0; index + 1 < fields.length; index += 2) {
    const [name, value] = [String(fields[index]), fields[index + 1] ?? Buffer.alloc(0)];
    if (name === 'data') body = Buffer.from(value);
    else headers[name] = value.toString('utf8');
  }
  return { source: `Redis stream "${stream}", entry ${id}`, contentType: headers['content-type'] ?? '', headers, body };
}

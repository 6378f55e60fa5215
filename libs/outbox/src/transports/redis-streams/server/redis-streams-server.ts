import { logLine, waitFor } from '../../../runtime/index.js';
import { type Activity, MessageServer, readParts, resolveLimits } from '../../consuming/index.js';
import { groupBy } from '../../group-by.js';
import { GroupConnection, SCAN_BOUNDARY } from './group-connection.js';
import {
  type RedisStreamsServerOptions,
  type ResolvedRedisStreamsServerOptions,
  resolveRedisStreamsServerOptions,
} from './redis-streams-server-options.js';
import { type StreamEntry, toConsumedMessage } from './stream-entry.js';

const SCANS_PER_TAKE_OVER = 3;

/**
 * A NestJS microservice server that reads Redis Streams in a consumer group. An entry is acknowledged after its handlers,
 * and the pending entries of a dead consumer are taken over.
 *
 * A handler is selected by the event type or the stream name. Entries start in stream order while the group has one
 * consumer and `concurrency` is 1; an entry that failed does not block later ones.
 */
export class RedisStreamsServer extends MessageServer {
  private readonly settings: ResolvedRedisStreamsServerOptions;
  /** Entries that are running, or waiting for their turn or a retry, by stream and id. */
  private readonly unsettled = new Map<string, StreamEntry>();
  private readonly commands: GroupConnection;
  private readonly readers: GroupConnection[] = [];

  /** @throws ConfigurationError when an option is missing or out of its bounds. */
  constructor(options: RedisStreamsServerOptions) {
    super(resolveLimits('RedisStreamsServer', options, options.concurrency ?? 1));
    this.settings = resolveRedisStreamsServerOptions(options);
    this.commands = new GroupConnection(this.settings, this.limits.requestTimeoutMs);
  }

  /** The connection that is not blocked by reading. */
  unwrap<T>(): T {
    return this.commands.client as T;
  }

  protected async open(): Promise<readonly Activity[]> {
    const { streams, startAt, takeOverAfterMs } = this.settings;
    for (const stream of streams) await this.commands.createGroup(stream, startAt, this.closing);
    // In a cluster, one command cannot read keys of different hash slots.
    const reads = this.commands.client?.isCluster ? streams.map((stream) => [stream]) : [streams];
    const takeOvers = streams.map((stream) => ({
      name: `taking over entries of Redis stream ${stream}`,
      step: () => this.takeOver(stream),
      intervalMs: () => takeOverAfterMs / SCANS_PER_TAKE_OVER,
    }));
    return [...takeOvers, ...reads.map((names) => this.createReader(names))];
  }

  protected async renew(): Promise<void> {
    const renewals = [...groupBy([...this.unsettled.values()], ({ stream }) => stream)].map(([stream, entries]) => {
      const ids = entries.map(({ id }) => id);
      return this.commands.renew(stream, ids);
    });
    await Promise.all(renewals);
  }

  protected redeliveryTimeoutMs(): number {
    return this.settings.takeOverAfterMs;
  }

  protected async disconnect(): Promise<void> {
    await Promise.all([this.commands, ...this.readers].map((connection) => connection.close()));
  }

  private createReader(streams: readonly string[]): Activity {
    const reader = new GroupConnection(this.settings, this.limits.requestTimeoutMs);
    this.readers.push(reader);
    return {
      name: `reading Redis stream ${streams.join(', ')}`,
      step: async (failures) => {
        if (failures > 0) await this.restoreGroups(reader, streams);
        this.takeAll(await reader.read(streams, await this.capacity(), this.closing));
      },
    };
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
      this.takeAll(page.entries);
      if (page.deletedIds.length > 0) {
        const fields = { stream, group: this.settings.group, entries: page.deletedIds.join(' ') };
        this.logger.error(logLine('pending entries were trimmed or deleted; replay their events', fields));
        await this.commands.acknowledge(stream, page.deletedIds, this.closing); // Redis 6.2 keeps them pending
      }
      cursor = page.cursor;
    } while (cursor !== SCAN_BOUNDARY);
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

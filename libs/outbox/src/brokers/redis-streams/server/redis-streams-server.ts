import { groupBy } from '../../../core/support/group-by.js';
import { logLine } from '../../../core/support/log-text.js';
import { waitFor } from '../../../core/support/timing.js';
import { ActiveConsumer } from '../../shared/message-server/active-consumer.js';
import { type Activity, MessageServer, readParts } from '../../shared/message-server/message-server.js';
import { resolveLimits } from '../../shared/message-server/message-server-options.js';
import {
  type Claimed,
  GroupConnection,
  SCAN_BOUNDARY,
  type StreamEntry,
  toConsumedMessage,
} from './group-connection.js';
import {
  type RedisStreamsServerOptions,
  type ResolvedRedisStreamsServerOptions,
  resolveRedisStreamsServerOptions,
} from './redis-streams-server-options.js';

const SCANS_PER_TAKE_OVER = 3;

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
    const renewals = [...groupBy([...this.unsettled.values()], ({ stream }) => stream)].map(([stream, entries]) => {
      const ids = entries.map(({ id }) => id);
      return this.commands.renew(stream, ids);
    });
    await Promise.all([...renewals, ...this.elections.map((election) => election.renew())]);
  }

  protected redeliveryTimeoutMs(): number {
    return this.settings.takeOverAfterMs;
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
   * Reading only makes entries pending. They are taken from the pending list, oldest first, so that none overtakes an
   * entry that another process received or whose response was lost.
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

import type { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import { DataSourceClient } from '../../core/database/data-source-client.js';
import type { SqlClient, SqlSteps } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { describeError, storableText } from '../../core/support/errors/describe-error.js';
import { fullJitterMs } from '../../core/support/runtime/full-jitter.js';
import { logLine } from '../../core/support/runtime/log-line.js';
import { systemRandom } from '../../core/support/runtime/random.js';
import { waitFor } from '../../core/support/runtime/wait.js';
import { PostgresRelayControl } from '../control/postgres-relay-control.js';
import { milestoneOf } from '../control/relay-catch-up.js';
import { eventPrefixOf } from '../event-message.js';
import { RelayUpkeep } from '../relay-upkeep.js';
import { PostgresReadingStore } from './postgres-reading-store.js';
import type { Reading } from './reading-store.js';
import { RestoredEvents } from './restored-events.js';
import { WalReading } from './wal-reading.js';

export interface WalRelayParts {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly options: ResolvedOptions;
  /** The dispatcher's own connections. */
  readonly client: SqlClient & SqlSteps;
  readonly logger: Logger;
  /** Names of the destinations that have something new in the queue. */
  readonly onQueued: (destinations: readonly string[]) => void;
}

/** How often it is looked whether somebody has to read. */
const LOOK_EVERY_MS = 2000;
/** Full jitter after failure n: uniform in 0 to min(cap, base × 2^n). */
const RETRY_BASE_MS = 200;
const RETRY_CAP_MS = 10_000;

/**
 * Reads the WAL whenever it is to be read and no other process does, until it is stopped. A failure does not end it: the
 * slot keeps what was not read.
 */
export class WalRelay {
  private readonly stopped = new AbortController();
  private readonly store: PostgresReadingStore;
  private readonly control: PostgresRelayControl;
  private readonly upkeep: RelayUpkeep;
  private running: Promise<void> = Promise.resolve();
  private failures = 0;

  constructor(private readonly parts: WalRelayParts) {
    const { dataSource, names, options, client, logger } = parts;
    this.store = new PostgresReadingStore(client, names, options.wal.leaseMs);
    this.control = new PostgresRelayControl(dataSource, names);
    const restored = new RestoredEvents(new DataSourceClient(dataSource), names);
    this.upkeep = new RelayUpkeep(this.control, restored, options, logger, parts.onQueued);
  }

  start(): void {
    this.running = this.keepReading();
  }

  /** Finishes what is being queued, and lets others read on. */
  async stop(): Promise<void> {
    this.stopped.abort();
    await this.running;
  }

  private async keepReading(): Promise<void> {
    const { signal } = this.stopped;
    while (!signal.aborted) {
      try {
        await this.upkeep.look();
        const reading = await this.store.begin(this.parts.options.dispatcher.instanceName);
        if (reading === undefined) await waitFor(LOOK_EVERY_MS, signal);
        else await this.read(reading);
      } catch (error) {
        this.report(error);
        this.failures += 1;
        await waitFor(fullJitterMs(this.failures, RETRY_BASE_MS, RETRY_CAP_MS, systemRandom), signal);
      }
    }
  }

  private async read(reading: Reading): Promise<void> {
    const { dataSource, names, options, logger, onQueued } = this.parts;
    try {
      const state = await this.control.read();
      // That of a reader which hung, and was fenced off when its lease had ended.
      if (state.senderPid !== undefined) await this.control.endSender(state.senderPid);
      await new WalReading(reading, {
        dataSource,
        store: this.store,
        connection: options.wal.connection,
        leaseMs: options.wal.leaseMs,
        prefixes: { milestone: milestoneOf(names), event: eventPrefixOf(names) },
        logger,
        onQueued,
        onRead: () => this.recover(),
        look: () => this.upkeep.look(),
      }).run(this.stopped.signal);
    } catch (error) {
      // A switch ends the connection of the reader, which is no failure.
      if (await this.isStillOurs(reading, error)) throw error;
    } finally {
      await this.store.giveBack(reading).catch(() => undefined); // the lease ends by itself
    }
  }

  private async isStillOurs(reading: Reading, error: unknown): Promise<boolean> {
    try {
      return await this.store.noteError(reading, storableText(describeError(error)));
    } catch {
      return true; // the database does not answer; what it did before is what counts
    }
  }

  private report(error: unknown): void {
    if (this.failures > 0) return;
    this.parts.logger.error(logLine('the WAL cannot be read, retrying', { error: describeError(error) }));
  }

  private recover(): void {
    if (this.failures > 0) this.parts.logger.log('WAL reading resumed');
    this.failures = 0;
  }
}

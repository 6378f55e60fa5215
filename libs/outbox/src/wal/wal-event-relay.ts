import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../core/config/resolved-options.js';
import type { DispatcherPool } from '../core/database/dispatcher-pool.js';
import type { SqlRow } from '../core/database/sql-client.js';
import type { OutboxNames } from '../core/database/table-names.js';
import type { EventRelay, PendingEmit, RunningRelay } from '../core/emit/store/event-relay.js';
import type { Signal } from '../core/support/runtime/signal.js';
import { WalRelay } from './reader/wal-relay.js';
import { WalOnlyWriter } from './wal-only-writer.js';

/**
 * Connects the WAL relay to emit and dispatch. Every process has one, because the mode is stored in the database: a
 * process with `relay: 'poll'` never reads the WAL, but must emit in every mode.
 *
 * `poll` takes over nothing, `wal` the deliveries, and `wal-only` the events.
 */
export class WalEventRelay implements EventRelay {
  private readonly writer: WalOnlyWriter;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly options: ResolvedOptions,
    /** Receives the name of each destination that has new deliveries. */
    private readonly emitted: Signal<string>,
  ) {
    this.writer = new WalOnlyWriter(names, options);
  }

  store(emit: PendingEmit): Promise<SqlRow> {
    return this.writer.store(emit);
  }

  start(pool: DispatcherPool): RunningRelay | undefined {
    const { dataSource, names, options, emitted } = this;
    if (options.relay === 'poll') return undefined;
    const relay = new WalRelay({
      dataSource,
      names,
      options,
      client: pool,
      logger: new Logger('OutboxRelay'),
      onQueued: (destinations) => {
        for (const destination of destinations) emitted.announce(destination);
      },
    });
    relay.start();
    return relay;
  }
}

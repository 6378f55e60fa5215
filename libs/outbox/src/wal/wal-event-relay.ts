import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../core/config/resolved-options.js';
import { DataSourceClient } from '../core/database/application-clients.js';
import type { DispatcherPool } from '../core/database/dispatcher-pool.js';
import type { OutboxNames } from '../core/database/table-names.js';
import type { EventRelay, RunningRelay } from '../core/emit/store/event-relay.js';
import type { LocalNotifier } from '../core/support/background.js';
import { suggestedCommand } from '../core/support/log-text.js';
import { WalRelay } from './reader/wal-relay.js';
import { readRelayMode } from './relay-state.js';

/** Connects the WAL relay to dispatch. A process with `relay: 'poll'` never reads the WAL. */
export class WalEventRelay implements EventRelay {
  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly options: ResolvedOptions,
    /** Receives the name of each destination that has new deliveries. */
    private readonly emitted: LocalNotifier<string>,
  ) {}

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

/** Logs a warning if the stored mode is `wal-only`. */
export async function warnOfWalOnly(dataSource: DataSource, names: OutboxNames): Promise<void> {
  // A warning must not prevent startup. The other startup checks report a database that cannot be read.
  const mode = await readRelayMode(new DataSourceClient(dataSource), names).catch(() => undefined);
  if (mode !== 'wal-only') return;
  const command = suggestedCommand(['relay', 'switch', 'poll', '--reason', 'durability'], names.schema);
  new Logger('OutboxRelay').warn(
    `the database is in wal-only mode, which can lose committed events. Events with "ordered: true" cannot be emitted in it, and scheduled ones wait. To leave it, run \`${command}\` while a reader is running, then remove the "relay" option. See docs/guides/upgrading.md#leaving-wal-only.`,
  );
}

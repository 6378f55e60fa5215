import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../core/config/resolved-options.js';
import { DataSourceClient } from '../core/database/application-clients.js';
import type { DispatcherPool } from '../core/database/dispatcher-pool.js';
import type { SqlRow } from '../core/database/sql.js';
import { type ApplicationStatement, statementOf } from '../core/database/statement.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { ALL_EMITTED, type EmittedInput, unlessDuplicate } from '../core/emit/store/emitted-input.sql.js';
import type { EventRelay, PendingEmit, RunningRelay } from '../core/emit/store/event-relay.js';
import type { LocalNotifier } from '../core/support/background.js';
import { suggestedCommand } from '../core/support/log-text.js';
import { WalRelay } from './reader/wal-relay.js';
import { readRelayMode } from './relay-state.js';
import { insertEventsWithoutSlotSql, sendEventsSql, sendEventsToIdleSlotSql } from './send-events.sql.js';

/**
 * Connects the WAL relay to emit and dispatch. Every process has an instance, because the mode is stored in the
 * database: a process with `relay: 'poll'` never reads the WAL, but must emit in every mode.
 *
 * In `poll` mode an emit inserts events and deliveries. In `wal` the reader inserts the deliveries, and in `wal-only`
 * the reader inserts both.
 */
export class WalEventRelay implements EventRelay {
  private readonly writer: WalOnlyWriter;

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly options: ResolvedOptions,
    /** Receives the name of each destination that has new deliveries. */
    private readonly emitted: LocalNotifier<string>,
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

type Statements = Readonly<Record<'toStreamedSlot' | 'toIdleSlot' | 'withoutSlot', ApplicationStatement>>;

/**
 * Stores events while the stored mode is `wal-only`: as WAL messages if a reader will receive them, and otherwise as
 * rows. A row is numbered at once, so it would get a lower sequence than the unread messages before it.
 */
class WalOnlyWriter {
  private readonly plain: Statements;
  private readonly deduplicating: Statements;

  constructor(names: OutboxNames, options: { readonly preparesStatements: boolean }) {
    const statement = (text: string): ApplicationStatement => statementOf('outbox_emit', text, options);
    const statements = (emitted: EmittedInput): Statements => ({
      toStreamedSlot: statement(sendEventsSql(names, emitted)),
      toIdleSlot: statement(sendEventsToIdleSlotSql(names, emitted)),
      withoutSlot: statement(insertEventsWithoutSlotSql(names, emitted)),
    });
    this.plain = statements(ALL_EMITTED);
    this.deduplicating = statements(unlessDuplicate(names));
  }

  async store(emit: PendingEmit): Promise<SqlRow> {
    const statements = emit.hasDedupeKey ? this.deduplicating : this.plain;
    const streamed = await emit.execute(statements.toStreamedSlot);
    if (isStoredOrDuplicate(streamed) || streamed.takeover !== 'events') return streamed;
    // No reader streams the slot. The transaction now holds the shared `sendersOf` lock, so the mode cannot change.
    if (streamed.may_read_relay === true) {
      const idle = await emit.execute(statements.toIdleSlot);
      if (isStoredOrDuplicate(idle)) return idle;
    }
    return emit.execute(statements.withoutSlot);
  }
}

function isStoredOrDuplicate(row: SqlRow): boolean {
  return Number(row.stored) > 0 || Array.isArray(row.first_ids);
}

/** Logs a warning if the stored mode is `wal-only`. */
export async function warnOfWalOnly(dataSource: DataSource, names: OutboxNames): Promise<void> {
  // A warning must not prevent startup. The other startup checks report a database that cannot be read.
  const mode = await readRelayMode(new DataSourceClient(dataSource), names).catch(() => undefined);
  if (mode !== 'wal-only') return;
  const command = suggestedCommand(['relay', 'switch', 'poll', '--reason', 'durability'], names.schema);
  new Logger('OutboxRelay').warn(
    `the database is in wal-only mode, which can lose committed events. To leave it, run \`${command}\` while a reader is running, then remove the "relay" option. See docs/guides/wal.md#leaving-wal-only.`,
  );
}

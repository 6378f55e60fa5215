import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type {
  BacklogFigures,
  OutboxTelemetry,
  OwnFaultFigures,
  RelayFigures,
} from '../../core/telemetry/outbox-telemetry.js';
import type { PostgresRelayControl } from '../../wal/control/postgres-relay-control.js';
import { relayHealthOf } from '../../wal/relay-state.js';
import { queryRows } from '../query-rows.js';
import { type Backlog, readBacklog } from './backlog.service.js';
import { readOwnFaultsSql } from './health.sql.js';

/** Exposes the backlog as metrics. The database is queried only when metrics are collected. */
export class OutboxGauges implements OnApplicationBootstrap, OnModuleDestroy {
  private unsubscribers: readonly (() => void)[] = [];
  /** Shared by the backlog and relay gauges, so that one collection counts the queue once. */
  private reading: Promise<Backlog> | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** Queried only while the WAL relay is active. */
    private readonly relay: Pick<PostgresRelayControl, 'read'>,
    private readonly destinations: readonly string[],
    private readonly telemetry: OutboxTelemetry,
  ) {}

  onApplicationBootstrap(): void {
    this.unsubscribers = [
      this.telemetry.observeBacklog(() => this.readBacklog()),
      this.telemetry.observeOwnFaults(() =>
        queryRows<OwnFaultFigures>(this.client, readOwnFaultsSql(this.names), [this.destinations]),
      ),
      this.telemetry.observeRelay(() => this.readRelay()),
    ];
  }

  onModuleDestroy(): void {
    for (const unsubscribe of this.unsubscribers) unsubscribe();
    this.unsubscribers = [];
  }

  /** An idle destination reports zeros, because a missing series would be ambiguous. */
  private async readBacklog(): Promise<readonly BacklogFigures[]> {
    const { destinations: backlogs } = await this.read();
    const busy = new Set(backlogs.map(({ destination }) => destination));
    return [...backlogs, ...this.destinations.filter((name) => !busy.has(name)).map(emptyBacklog)];
  }

  private async readRelay(): Promise<RelayFigures | undefined> {
    const { isReadFromWal } = await this.read();
    if (!isReadFromWal) return undefined;
    const { status, unreadBytes, retainedBytes } = relayHealthOf(await this.relay.read());
    return { isRead: status === 'up', unreadBytes, retainedBytes };
  }

  private read(): Promise<Backlog> {
    this.reading ??= readBacklog(this.client, this.names).finally(() => {
      this.reading = undefined;
    });
    return this.reading;
  }
}

function emptyBacklog(destination: string): BacklogFigures {
  return {
    destination,
    oldestUndeliveredMs: undefined,
    pending: 0,
    processing: 0,
    expiredLeases: 0,
    dead: 0,
    attempts: new Map(),
  };
}

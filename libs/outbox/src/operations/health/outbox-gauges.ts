import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { DataSourceClient } from '../../core/database/application-clients.js';
import { resolvesWithin } from '../../core/support/deadline.js';
import { monotonicMs } from '../../core/support/timing.js';
import type {
  BacklogFigures,
  OutboxTelemetry,
  OwnFaultFigures,
  RelayFigures,
} from '../../core/telemetry/outbox-telemetry.js';
import { readRelay, relayHealthOf } from '../../wal/relay-state.js';
import { createHealthService, type ObservedOutbox } from '../operations.js';
import { queryRows } from '../query-rows.js';
import { outboxTables, TableRecovery } from '../recovery/table-recovery.js';
import { type Backlog, readBacklog } from './backlog.service.js';
import { readOwnFaultsSql } from './health.sql.js';

/** Half of the default `scrape_timeout` of Prometheus. */
const COLLECTION_WAIT_MS = 5000;
/** Opening a connection can hang for ever. This is shorter than the five minutes after which that would cause a page. */
const MAX_SHARING_MS = 180_000;

/**
 * Exposes health and the backlog as metrics. The database is queried only when metrics are collected.
 *
 * The SDK repeats the last value of a series that is no longer observed. A value that can raise an alert must therefore be
 * replaced, and not omitted.
 */
export class OutboxGauges implements OnApplicationBootstrap, OnModuleDestroy {
  private unsubscribers: readonly (() => void)[] = [];
  private readonly client: DataSourceClient;
  /** The configured destinations, and all others that have been reported. */
  private readonly reported: Set<string>;
  /** Without a dispatcher, the role may be one that only emits. Such a process reports health once it has read it. */
  private reportsHealth: boolean;
  private reportsRelay = false;

  constructor(
    private readonly outbox: ObservedOutbox,
    private readonly telemetry: OutboxTelemetry,
  ) {
    this.client = new DataSourceClient(outbox.dataSource);
    this.reported = new Set(outbox.destinations);
    this.reportsHealth = Boolean(outbox.dispatches);
  }

  onApplicationBootstrap(): void {
    const { names, destinations } = this.outbox;
    const checkIsUp = shareWithDeadline(() => this.checkIsUp());
    const countQueue = shareWithDeadline(() => readBacklog(this.client, names));
    this.unsubscribers = [
      this.telemetry.observeDown(async () => {
        // The gauge reports the failure.
        const isUp = await checkIsUp().catch(() => false);
        // A check that the shutdown has interrupted is not an outage.
        return this.reportsHealth && this.unsubscribers.length > 0 ? !isUp : undefined;
      }),
      this.telemetry.observeBacklog(() => countQueue().then((backlog) => backlog && this.figuresOf(backlog))),
      this.telemetry.observeOwnFaults(
        shareWithDeadline(() => queryRows<OwnFaultFigures>(this.client, readOwnFaultsSql(names), [destinations])),
      ),
      this.telemetry.observeRelay(
        shareWithDeadline(() => countQueue().then((backlog) => backlog && this.readRelay(backlog))),
      ),
    ];
  }

  onModuleDestroy(): void {
    for (const unsubscribe of this.unsubscribers) unsubscribe();
    this.unsubscribers = [];
  }

  /** `degraded` counts as up. Undefined for a role that may only emit. */
  private async checkIsUp(): Promise<boolean | undefined> {
    const { dataSource, names } = this.outbox;
    if (!this.reportsHealth) {
      const tables = new TableRecovery(dataSource, outboxTables(names));
      if (await tables.hidesAnyOf([names.delivery, names.destination, names.receiver])) return undefined;
    }
    const { status } = await createHealthService(this.outbox).check();
    this.reportsHealth = true;
    return status !== 'down';
  }

  /** An idle or retired destination reports zeros. */
  private figuresOf({ destinations: backlogs }: Backlog): readonly BacklogFigures[] {
    const busy = new Map(backlogs.map((backlog) => [backlog.destination, backlog]));
    for (const name of busy.keys()) this.reported.add(name);
    return [...this.reported].map((name) => busy.get(name) ?? emptyBacklog(name));
  }

  private async readRelay({ isReadFromWal }: Backlog): Promise<RelayFigures | undefined> {
    if (!isReadFromWal) return this.reportsRelay ? { isRead: undefined, unreadBytes: 0, retainedBytes: 0 } : undefined;
    this.reportsRelay = true;
    const { status, unreadBytes, retainedBytes } = relayHealthOf(await readRelay(this.client, this.outbox.names));
    return { isRead: status === 'up', unreadBytes, retainedBytes };
  }
}

interface SharedRead<T> {
  untilMs: number;
  answer?: Promise<T | undefined>;
  /** A result that came after the answer. */
  late?: T | undefined;
}

/**
 * Lets collections share a running `read`, and wait for it until `COLLECTION_WAIT_MS` after its start. They then get
 * undefined, or an earlier result that came too late to be reported, so that a slow database still updates the gauges.
 */
function shareWithDeadline<T>(read: () => Promise<T>): () => Promise<T | undefined> {
  let latest: SharedRead<T> = { untilMs: 0 };
  const answer = async (shared: SharedRead<T>, earlier: T | undefined): Promise<T | undefined> => {
    const result = read().finally(() => {
      shared.untilMs = 0;
    });
    if (await resolvesWithin(COLLECTION_WAIT_MS, result, { ref: false })) return result;
    // A late failure leaves nothing to report.
    result.then((late) => Object.assign(shared, { late })).catch(() => undefined);
    return earlier;
  };
  return async () => {
    if (monotonicMs() >= latest.untilMs) {
      const { late } = latest;
      latest = { untilMs: monotonicMs() + MAX_SHARING_MS };
      latest.answer = answer(latest, late);
    }
    return latest.answer;
  };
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

import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { UnknownOptions, wholeNumber } from '../../core/support/options.js';
import { DAY_MS } from '../../core/support/timing.js';
import type { PostgresRelayControl } from '../../wal/control/postgres-relay-control.js';
import { type RelayHealth, relayHealthOf } from '../../wal/relay-state.js';
import { describeObstacle, type Obstacle } from '../recovery/obstacles.js';
import type { DestinationBacklog } from './backlog.service.js';
import {
  assessDestination,
  DEFAULT_THRESHOLDS,
  type DestinationHealth,
  type HealthStatus,
  type HealthThresholds,
  worstOf,
} from './destination-health.js';
import { readVitalSigns } from './vital-signs.js';

/** The health of the outbox and each of its destinations. */
export interface OutboxHealth {
  /** The worst status of all destinations, the WAL relay and the database. */
  readonly status: HealthStatus;
  readonly destinations: readonly DestinationHealth[];
  /** The health of the WAL relay; undefined in `poll` mode. */
  readonly relay: RelayHealth | undefined;
  /** What keeps every destination from being served, such as row-level security, and its fix; undefined if nothing does. */
  readonly database?: string;
}

/**
 * Reports whether events are being delivered. It reads the database, so it also works in a process without a
 * dispatcher. Its cost does not grow with the backlog.
 */
export class OutboxHealthService {
  private readonly unknownThresholds = new UnknownOptions<HealthThresholds>('The outbox health check', {
    stalledAfterMs: true,
    laggingAfterMs: true,
  });

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** The destinations that this application configures. */
    private readonly configured: readonly string[],
    /** Read only while the WAL relay is active. */
    private readonly relay: Pick<PostgresRelayControl, 'read'>,
    private readonly findObstacles: () => Promise<readonly Obstacle[]>,
  ) {}

  /**
   * @param backlog a result of `BacklogService.read()`, whose exact counts then replace the sampled ones.
   * @throws the database's error if the query fails.
   */
  async check(thresholds: HealthThresholds = {}, backlog: readonly DestinationBacklog[] = []): Promise<OutboxHealth> {
    this.unknownThresholds.warnAbout(thresholds);
    const { stalledAfterMs, laggingAfterMs } = DEFAULT_THRESHOLDS;
    const limits = {
      stalledAfterMs: wholeNumber('stalledAfterMs', thresholds.stalledAfterMs, stalledAfterMs, 1000, DAY_MS),
      laggingAfterMs: wholeNumber('laggingAfterMs', thresholds.laggingAfterMs, laggingAfterMs, 1000, 7 * DAY_MS),
    };
    const known = [...this.configured, ...backlog.map((one) => one.destination)];
    const signs = await readVitalSigns(this.client, this.names, known);
    const obstacles = await this.findObstacles();
    const destinations = signs.map((one) => assessDestination(one, limits, backlog, obstacles));
    const relay = signs.some(({ isReadFromWal }) => isReadFromWal) ? relayHealthOf(await this.relay.read()) : undefined;
    return {
      status: worstOf([...destinations, ...obstacles, ...(relay === undefined ? [] : [relay])]),
      destinations,
      relay,
      ...(obstacles.length > 0 && { database: obstacles.map(describeObstacle).join(' ') }),
    };
  }
}

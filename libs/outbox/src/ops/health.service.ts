import { wholeNumber } from '../config/index.js';
import { type RelayHealth, relayHealthOf } from '../relay/index.js';
import type { DestinationBacklog, VitalSignsStore } from '../store/backlog/index.js';
import type { RelayControl } from '../store/relay/index.js';
import {
  DEFAULT_THRESHOLDS,
  type DestinationHealth,
  type HealthStatus,
  type HealthThresholds,
  judgeDestination,
  worstOf,
} from './health-verdict.js';

const DAY_MS = 86_400_000;

/** The health of the outbox and each of its destinations. */
export interface OutboxHealth {
  /** The worst status of all destinations and the WAL relay. */
  readonly status: HealthStatus;
  readonly destinations: readonly DestinationHealth[];
  /** The health of the WAL relay; undefined in `poll` mode. */
  readonly relay: RelayHealth | undefined;
}

/**
 * Reports whether events are being delivered. It reads the database, so it also works in a process without a
 * dispatcher. Its cost does not grow with the backlog.
 */
export class OutboxHealthService {
  constructor(
    private readonly store: VitalSignsStore,
    /** Names from the configuration of this application. */
    private readonly configured: readonly string[],
    /** Asked only when events come by the WAL. */
    private readonly relay: Pick<RelayControl, 'read'>,
  ) {}

  /**
   * @param backlog a result of `BacklogService.read()`, whose exact counts then replace the sampled ones.
   * @throws the database's error if the query fails.
   */
  async check(thresholds: HealthThresholds = {}, backlog: readonly DestinationBacklog[] = []): Promise<OutboxHealth> {
    const { stalledAfterMs, laggingAfterMs } = DEFAULT_THRESHOLDS;
    const limits = {
      stalledAfterMs: wholeNumber('stalledAfterMs', thresholds.stalledAfterMs, stalledAfterMs, 1000, DAY_MS),
      laggingAfterMs: wholeNumber('laggingAfterMs', thresholds.laggingAfterMs, laggingAfterMs, 1000, 7 * DAY_MS),
    };
    const signs = await this.store.readVitalSigns([...this.configured, ...backlog.map((one) => one.destination)]);
    const destinations = signs.map((one) => judgeDestination(one, limits, backlog));
    const relay = signs.some(({ isReadFromWal }) => isReadFromWal) ? relayHealthOf(await this.relay.read()) : undefined;
    return { status: worstOf(relay === undefined ? destinations : [...destinations, relay]), destinations, relay };
  }
}

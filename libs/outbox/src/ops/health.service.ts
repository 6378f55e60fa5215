import { wholeNumber } from '../config/index.js';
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
import { type RelayHealth, relayHealthOf } from './relay-health.js';

const DAY_MS = 86_400_000;

/** How the outbox does, destination by destination. */
export interface OutboxHealth {
  /** That of the destination which is worst off, or of the relay. */
  readonly status: HealthStatus;
  readonly destinations: readonly DestinationHealth[];
  /** Of the reading of the WAL; undefined while events are polled. */
  readonly relay: RelayHealth | undefined;
}

/**
 * Tells whether events flow, and not whether a process lives: any process of the application may ask, the one that dispatches
 * or another. Costs the same beside a million waiting events.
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

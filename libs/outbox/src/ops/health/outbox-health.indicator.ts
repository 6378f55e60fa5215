import { Inject, Injectable, Optional } from '@nestjs/common';
import type { HealthIndicatorResult, HealthIndicatorService } from '@nestjs/terminus';
import { describeError } from '../../errors/index.js';
import { type OutboxHealth, OutboxHealthService } from '../health.service.js';
import { explainHealth, type HealthThresholds } from '../health-verdict.js';
import { INDICATOR_SERVICE, indicatorSession } from './indicator-session.js';

/** What the health endpoint shows beside the status: for each destination that is not well, and for `the relay`, why. */
interface Details {
  readonly [destination: string]: string;
}

/**
 * Health indicator for `@nestjs/terminus`: down when there is work and nothing progresses, when events come by the WAL
 * and nobody reads it, or when the database cannot be asked;
 * degraded on lag, dead letters, expired leases, a pause, or a failing or unreachable destination; up otherwise. Before Terminus 12.1 there is no
 * `degraded`, so there it is up with its reasons.
 */
@Injectable()
export class OutboxHealthIndicator {
  constructor(
    private readonly health: OutboxHealthService,
    @Optional() @Inject(INDICATOR_SERVICE) private readonly indicators?: HealthIndicatorService,
  ) {}

  /** @throws ConfigurationError for thresholds out of bounds. Terminus 10 also receives `down` as a `HealthCheckError`. */
  async isHealthy<const Key extends string>(
    key: Key,
    thresholds: HealthThresholds = {},
  ): Promise<HealthIndicatorResult<Key>> {
    const indicator = indicatorSession(this.indicators, key);
    let health: OutboxHealth;
    try {
      health = await this.health.check(thresholds);
    } catch (error) {
      return indicator.down({ message: describeError(error) });
    }
    const details = detailsOf(health);
    if (health.status === 'down') return indicator.down(details);
    if (health.status === 'degraded' && indicator.degraded) return indicator.degraded(details);
    return indicator.up(details);
  }
}

function detailsOf({ destinations, relay }: OutboxHealth): Details {
  const unwell = destinations.filter(({ status }) => status !== 'up');
  return {
    ...Object.fromEntries(unwell.map((health) => [health.destination, explainHealth(health)])),
    ...(relay?.status === 'down' && { 'the relay': relay.reasons.join('; ') }),
  };
}

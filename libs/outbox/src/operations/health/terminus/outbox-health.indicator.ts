import { Inject, Injectable, Optional } from '@nestjs/common';
import type { HealthIndicatorResult, HealthIndicatorService } from '@nestjs/terminus';
import { describeError } from '../../../core/support/errors/describe-error.js';
import { type OutboxHealth, OutboxHealthService } from '../health.service.js';
import { explainHealth, type HealthThresholds } from '../health-verdict.js';
import { INDICATOR_SERVICE, indicatorSession } from './indicator-session.js';

/** The reasons for an unhealthy status, keyed by destination name, `the relay` or `the database`. */
interface Details {
  readonly [destination: string]: string;
}

/**
 * Health indicator for `@nestjs/terminus`. It is `down` if due events are not being delivered, the WAL relay has no
 * reader, or the database is unavailable. It is `degraded` on lag, dead letters, expired leases, a pause, failing
 * endpoints, or a failing, undecided or unreachable destination. Before Terminus 12.1, `degraded` is reported as `up`
 * with the same details.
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

function detailsOf({ destinations, relay, database }: OutboxHealth): Details {
  const unwell = destinations.filter(({ status }) => status !== 'up');
  return {
    ...Object.fromEntries(unwell.map((health) => [health.destination, explainHealth(health)])),
    ...(database !== undefined && { 'the database': database }),
    ...(relay?.status === 'down' && { 'the relay': relay.reasons.join('; ') }),
  };
}

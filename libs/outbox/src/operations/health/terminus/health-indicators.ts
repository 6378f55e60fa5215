import { Inject, Injectable, Logger, Optional } from '@nestjs/common';
import type { HealthIndicatorResult, HealthIndicatorService } from '@nestjs/terminus';
import * as terminus from '@nestjs/terminus';
import { ConfigurationError } from '../../../core/support/errors.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { warnAboutVersions } from '../../../core/support/optional-packages.js';
import { type HealthThresholds, type OutboxHealth, OutboxHealthService } from '../health.service.js';
import { InboxHealthService } from '../inbox-health.service.js';

/** Terminus 10 does not export `HealthIndicatorService`, and later versions need not export `HealthCheckError`. */
const exported: Partial<Pick<typeof terminus, 'HealthIndicatorService'>> & {
  readonly HealthCheckError?: new (message: string, causes: unknown) => Error;
} = { ...terminus };

/** The injection token of Terminus's service. Under Terminus 10 nothing provides it. */
const INDICATOR_SERVICE = exported.HealthIndicatorService ?? Symbol('HealthIndicatorService');

type Report<Key extends string> = (details: Record<string, unknown>) => terminus.HealthIndicatorResult<Key>;

interface IndicatorSession<Key extends string> {
  readonly up: Report<Key>;
  readonly down: Report<Key>;
  readonly degraded?: Report<Key>;
}

/** Reports a status in the way that the installed version of Terminus expects. */
function indicatorSession<Key extends string>(
  service: terminus.HealthIndicatorService | undefined,
  key: Key,
): IndicatorSession<Key> {
  if (service !== undefined) return service.check(key);
  const result = (status: 'up' | 'down', details: object) =>
    ({ [key]: { ...details, status } }) as terminus.HealthIndicatorResult<Key>; // A computed key widens to string.
  return {
    up: (details) => result('up', details),
    down: (details) => {
      if (exported.HealthCheckError === undefined) return result('down', details);
      // Terminus 10 recognizes a failed check by this error.
      throw new exported.HealthCheckError(`${key} is down`, result('down', details));
    },
  };
}

/** The conditions behind an unhealthy status, keyed by destination name, `the relay` or `the database`. */
interface Details {
  readonly [destination: string]: string;
}

/**
 * Health indicator for `@nestjs/terminus`. It is `down` if due events are not being delivered, the WAL relay has no
 * reader, or the database is unavailable. It is `degraded` on lag, dead letters, expired leases, a pause, failing
 * endpoints, or a failing, undecided or unreachable destination. Before Terminus 12.1, `degraded` is reported as `up`
 * with the same details. No version fails a check for it, so alert on the status of `OutboxHealthService.check()`.
 *
 * A health route is often public, so the details name conditions and never quote an error. That service has the reasons.
 */
@Injectable()
export class OutboxHealthIndicator {
  constructor(
    private readonly health: OutboxHealthService,
    @Optional() @Inject(INDICATOR_SERVICE) private readonly indicators?: HealthIndicatorService,
  ) {
    warnAboutVersions('@nestjs/terminus');
  }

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
      if (error instanceof ConfigurationError) return indicator.down({ message: describeError(error) });
      new Logger('Outbox').error(logLine('health check failed', { error: describeError(error) }));
      return indicator.down({ message: 'the database could not be read' });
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
    ...Object.fromEntries(unwell.map(({ destination, conditions = [] }) => [destination, conditions.join(', ')])),
    ...(database !== undefined && { 'the database': 'prevents delivery' }),
    ...(relay?.status === 'down' && { 'the relay': 'is not reading the WAL' }),
  };
}

/**
 * Health indicator for `@nestjs/terminus` that reports the consumers of this process. Before Terminus 12.1, `degraded` is
 * reported as `up` with the same details.
 */
@Injectable()
export class InboxHealthIndicator {
  constructor(
    private readonly health: InboxHealthService,
    @Optional() @Inject(INDICATOR_SERVICE) private readonly indicators?: HealthIndicatorService,
  ) {
    warnAboutVersions('@nestjs/terminus');
  }

  /** Returns the status of `InboxHealthService.check()` under the given key. Its `reasons` are the conditions, without any error text. */
  isHealthy<const Key extends string>(key: Key): HealthIndicatorResult<Key> {
    const { status, conditions, ignored } = this.health.check();
    const indicator = indicatorSession(this.indicators, key);
    if (status === 'up') return indicator.up({ ignored });
    const details = { reasons: conditions, ignored };
    if (status === 'down') return indicator.down(details);
    return indicator.degraded ? indicator.degraded(details) : indicator.up(details);
  }
}

import { Inject, Injectable, Optional } from '@nestjs/common';
import type { HealthIndicatorResult, HealthIndicatorService } from '@nestjs/terminus';
import { InboxHealthService } from '../inbox-health.service.js';
import { INDICATOR_SERVICE, indicatorSession } from './indicator-session.js';

/**
 * Health indicator for `@nestjs/terminus` that reports the consumers of this process. Before Terminus 12.1, `degraded` is
 * reported as `up` with the same details.
 */
@Injectable()
export class InboxHealthIndicator {
  constructor(
    private readonly health: InboxHealthService,
    @Optional() @Inject(INDICATOR_SERVICE) private readonly indicators?: HealthIndicatorService,
  ) {}

  /** Returns the result of `InboxHealthService.check()` under the given key. */
  isHealthy<const Key extends string>(key: Key): HealthIndicatorResult<Key> {
    const { status, reasons, ignored } = this.health.check();
    const indicator = indicatorSession(this.indicators, key);
    if (status === 'up') return indicator.up({ ignored });
    const details = { reasons, ignored };
    if (status === 'down') return indicator.down(details);
    return indicator.degraded ? indicator.degraded(details) : indicator.up(details);
  }
}

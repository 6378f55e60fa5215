import { Injectable } from '@nestjs/common';
import { type HealthIndicatorResult, HealthIndicatorService } from '@nestjs/terminus';
import { InboxHealthService } from '../../inbox/index.js';

/** Health indicator for `@nestjs/terminus` that reports the broker consumers of this process. */
@Injectable()
export class InboxHealthIndicator {
  constructor(
    private readonly health: InboxHealthService,
    private readonly indicators: HealthIndicatorService,
  ) {}

  /** Returns the result of `InboxHealthService.check()` under the given key. */
  isHealthy<const Key extends string>(key: Key): HealthIndicatorResult<Key> {
    const { status, reasons, ignored } = this.health.check();
    const indicator = this.indicators.check(key);
    return status === 'up' ? indicator.up({ ignored }) : indicator.down({ reasons, ignored });
  }
}

import * as terminus from '@nestjs/terminus';

/** Terminus 10 does not export `HealthIndicatorService`, and later versions need not export `HealthCheckError`. */
const exported: Partial<Pick<typeof terminus, 'HealthIndicatorService'>> & {
  readonly HealthCheckError?: new (message: string, causes: unknown) => Error;
} = { ...terminus };

/** The injection token of Terminus's service. Under Terminus 10 nothing provides it. */
export const INDICATOR_SERVICE = exported.HealthIndicatorService ?? Symbol('HealthIndicatorService');

type Report<Key extends string> = (details: Record<string, unknown>) => terminus.HealthIndicatorResult<Key>;

interface IndicatorSession<Key extends string> {
  readonly up: Report<Key>;
  readonly down: Report<Key>;
  readonly degraded?: Report<Key>;
}

/** Reports a status in the way that the installed version of Terminus expects. */
export function indicatorSession<Key extends string>(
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

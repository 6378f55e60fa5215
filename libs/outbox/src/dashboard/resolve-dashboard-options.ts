import { ConfigurationError } from '../core/support/errors/startup-errors.js';
import { warnAboutUnknownOptions } from '../core/support/errors/unknown-options.js';
import { DAY_MS } from '../core/support/runtime/clock.js';
import { wholeNumber } from '../core/support/runtime/whole-number.js';
import { DEFAULT_THRESHOLDS } from '../operations/health/destination-health.js';
import {
  DASHBOARD_OPTION_NAMES,
  type OutboxDashboardOptions,
  type ResolvedDashboardOptions,
} from './dashboard-options.js';

const PATH = /^[\w~-][\w.~-]*(\/[\w~-][\w.~-]*)*$/;
const WITHOUT_GUARD: ReadonlySet<string | undefined> = new Set(['development', 'test']);

/** @throws ConfigurationError when the page would be open to everybody, or an option makes no sense. */
export function resolveDashboardOptions(options: OutboxDashboardOptions): ResolvedDashboardOptions {
  warnAboutUnknownOptions('OutboxDashboardModule', options, DASHBOARD_OPTION_NAMES);
  refuseWithoutGuard(options);
  if (options.login !== undefined && options.login !== 'bearer') {
    throw new ConfigurationError(
      `the dashboard's "login" is ${JSON.stringify(options.login)}. Use "bearer" or omit it.`,
    );
  }
  const { decorators = [] } = options;
  if (!Array.isArray(decorators) || decorators.some((decorator) => typeof decorator !== 'function')) {
    throw new ConfigurationError(
      'the dashboard option "decorators" must be an array of decorators, such as [Public()].',
    );
  }
  wholeNumber('dedupeWindowMs', options.dedupeWindowMs, 1, 1, 3650 * DAY_MS);
  const path = options.path?.replace(/^\/|\/$/g, '');
  if (typeof path !== 'string' || !PATH.test(path)) {
    throw new ConfigurationError(
      `the outbox dashboard has the invalid path ${JSON.stringify(options.path)}. Use segments of letters, digits, "-", "_", "~" and ".", such as "outbox".`,
    );
  }
  return {
    path,
    operator: options.operator,
    allowedOrigins: (options.allowedOrigins ?? []).map(originOf),
    sampleEveryMs: wholeNumber('sampleEveryMs', options.sampleEveryMs, 5000, 100, 60_000),
    laggingAfterMs: wholeNumber(
      'laggingAfterMs',
      options.laggingAfterMs,
      DEFAULT_THRESHOLDS.laggingAfterMs,
      1000,
      7 * DAY_MS,
    ),
    stalledAfterMs: wholeNumber(
      'stalledAfterMs',
      options.stalledAfterMs,
      DEFAULT_THRESHOLDS.stalledAfterMs,
      1000,
      DAY_MS,
    ),
  };
}

/** Nobody can tell later that a page was left open; so it is not there at all. */
function refuseWithoutGuard({ guards = [], path }: OutboxDashboardOptions): void {
  const environment = process.env.NODE_ENV;
  if (guards.length > 0 || WITHOUT_GUARD.has(environment)) return;
  throw new ConfigurationError(
    `the outbox dashboard at "${path}" has no guard, and NODE_ENV is ${environment === undefined ? 'not set' : JSON.stringify(environment)}: anyone could read payloads and discard events. Use OutboxDashboardModule.forRoot({ guards: [...] }), or set NODE_ENV=development for local development.`,
  );
}

function originOf(text: string): string {
  const origin = URL.canParse(text) ? new URL(text).origin : undefined;
  if (origin === text) return text;
  throw new ConfigurationError(
    `"allowedOrigins" contains ${JSON.stringify(text)}, which is not an origin. Use only the scheme and host, such as "https://admin.example.com".`,
  );
}

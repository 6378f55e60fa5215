import type { CanActivate, InjectionToken, ModuleMetadata, Type } from '@nestjs/common';
import { ConfigurationError } from '../core/support/errors.js';
import { checkOptions, type OptionNames, wholeNumber } from '../core/support/options.js';
import { DAY_MS } from '../core/support/timing.js';
import { DEFAULT_THRESHOLDS } from '../operations/health/health.service.js';

const PATH = /^[\w~-][\w.~-]*(\/[\w~-][\w.~-]*)*$/;

/** The dashboard's route, access control and thresholds. */
export interface OutboxDashboardOptions {
  /** The route under the application's global prefix, such as `outbox` or `internal/outbox`. */
  readonly path: string;
  /**
   * Guard classes or instances, as for `@UseGuards()`; their dependencies come from `imports`. At least one is
   * required. Anyone who passes them can read payloads, and replay or discard events.
   */
  readonly guards: readonly (Type<CanActivate> | CanActivate)[];
  /** Applied to every controller of the dashboard, for example `[Public(), SkipThrottle()]`. They do not replace `guards`. */
  readonly decorators?: readonly ClassDecorator[];
  /** With `bearer`, the browser prompts for a password, and guards receive it as `Authorization: Bearer <password>`. */
  readonly login?: 'bearer';
  /**
   * Returns the operator's name for the audit log from the authorized request. Without it, the page asks for a name and
   * records it unverified.
   */
  readonly operator?: (request: unknown) => string;
  /** Modules that provide the guards' dependencies, and `OutboxModule` if it is not global. */
  readonly imports?: ModuleMetadata['imports'];
  /** The DataSource of the outbox. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken;
  /** The DataSource of the inbox, if there is one. Default: that of the outbox. */
  readonly inboxDataSource?: InjectionToken;
  /**
   * Additional origins that may make changes, such as `https://admin.example.com`. Needed behind a proxy that replaces
   * Host when the browser does not send Sec-Fetch-Site, as on plain HTTP.
   */
  readonly allowedOrigins?: readonly string[];
  /** The consumers' shortest dedupe window in ms. A replay of older events needs the operator's permission. Default: that of this application's inbox, or 30 days. */
  readonly dedupeWindowMs?: number;
  /**
   * Interval between chart samples, in ms; 100 to 60,000, default 5,000. Samples are taken only while a page is open.
   */
  readonly sampleEveryMs?: number;
  /**
   * A destination is lagging when its oldest undelivered event exceeds this age, in ms; 1,000 to a week, default
   * 300,000.
   */
  readonly laggingAfterMs?: number;
  /**
   * A destination is stopped when events have been due for this long without any delivery, in ms; 1,000 to a day,
   * default 60,000.
   */
  readonly stalledAfterMs?: number;
}

const DASHBOARD_OPTION_NAMES: OptionNames<OutboxDashboardOptions> = {
  path: true,
  guards: 'opaque',
  decorators: 'opaque',
  login: true,
  operator: true,
  imports: 'opaque',
  dataSource: true,
  inboxDataSource: true,
  allowedOrigins: 'opaque',
  dedupeWindowMs: true,
  sampleEveryMs: true,
  laggingAfterMs: true,
  stalledAfterMs: true,
};

export type ResolvedDashboardOptions = Readonly<ReturnType<typeof resolveDashboardOptions>>;

export function resolveDashboardOptions(options: OutboxDashboardOptions) {
  checkOptions('OutboxDashboardModule', options, DASHBOARD_OPTION_NAMES);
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

/** Fails at startup, because an unprotected dashboard could go unnoticed. */
function refuseWithoutGuard({ guards, path }: OutboxDashboardOptions): void {
  if (guards?.length > 0) return;
  throw new ConfigurationError(
    `the outbox dashboard at "${path}" has no guard, so anyone could read payloads and discard events. Use OutboxDashboardModule.forRoot({ guards: [...] }). See "Trying it with a token" in docs/operations/dashboard.md.`,
  );
}

function originOf(text: string): string {
  const origin = URL.canParse(text) ? new URL(text).origin : undefined;
  if (origin === text) return text;
  throw new ConfigurationError(
    `"allowedOrigins" contains ${JSON.stringify(text)}, which is not an origin. Use only the scheme and host, such as "https://admin.example.com".`,
  );
}

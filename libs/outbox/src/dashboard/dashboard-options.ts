import type { CanActivate, InjectionToken, ModuleMetadata, Type } from '@nestjs/common';
import type { OptionNames } from '../core/support/errors/unknown-options.js';

/** The dashboard's route, access control and thresholds. */
export interface OutboxDashboardOptions {
  /** The route under the application's global prefix, such as `outbox` or `internal/outbox`. */
  readonly path: string;
  /**
   * Guard classes or instances, as for `@UseGuards()`; their dependencies come from `imports`. Required unless NODE_ENV
   * is `development` or `test`. Anyone who passes them can read payloads, and replay or discard events.
   */
  readonly guards?: readonly (Type<CanActivate> | CanActivate)[];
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
  /** The consumers' shortest dedupe window in ms. Sending older events again shows a warning. Default: that of this application's inbox, or 30 days. */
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

export const DASHBOARD_OPTION_NAMES: OptionNames<OutboxDashboardOptions> = {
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

/** Options with every default applied. */
export interface ResolvedDashboardOptions {
  readonly path: string;
  readonly operator: ((request: unknown) => string) | undefined;
  readonly allowedOrigins: readonly string[];
  readonly sampleEveryMs: number;
  readonly laggingAfterMs: number;
  readonly stalledAfterMs: number;
}

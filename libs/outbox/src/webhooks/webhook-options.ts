import { checkOptions, type OptionNames } from '../core/support/options.js';
import type { HttpTransportOptions } from '../http/transport/index.js';
import { ConfigurationError, type DestinationSettings } from '../index.js';
import type { WebhookTableOptions } from './endpoint-migration.js';
import type { Webhook } from './webhook-events.js';

/** How endpoints are stored and called. */
export interface WebhooksModuleOptions extends WebhookTableOptions {
  /** Seal the endpoints' secrets and headers. Each is 32 bytes in base64. The first one encrypts, and all of them decrypt. */
  readonly keys: readonly (string | undefined)[];
  /** Accepts `http:` URLs; default false. */
  readonly allowHttp?: boolean;
  /** An endpoint that has only failed for this long is disabled; default two days. */
  readonly disableAfterMs?: number;
  /** A failed message is discarded when it is this old; at least 1,000. Default: it stays until `enable()` or `delete()`. */
  readonly expireFailedAfterMs?: number;
  /** How much of each response's body `delivery()` shows; 0 to 8,192, default 0. */
  readonly keepResponseBytes?: number;
  /** `create()` rejects further endpoints. Default: no limit. */
  readonly maxEndpointsPerTenant?: number;
  /** Options of the HTTP client. The address guard is on, and `timeoutMs` defaults to 15,000. */
  readonly http?: Pick<
    HttpTransportOptions,
    'ssrfGuard' | 'timeoutMs' | 'connections' | 'headers' | 'proxy' | 'tls' | 'lookup' | 'svixHeaders'
  >;
  /** If a migration is pending at startup, `verify` fails. `auto` creates or upgrades the tables; default `verify`. */
  readonly migrate?: 'verify' | 'auto';
}

/** Static settings of `forRoot` and `forRootAsync`, which an options factory cannot supply. */
export interface WebhooksModuleExtras {
  /** The events that customers can receive, each declared with `webhook()`. */
  readonly events: readonly Webhook[];
  /**
   * Turns many events into messages in one transaction, which is faster under load. An event type whose `webhook()`
   * function uses the transaction is not batched. Default false.
   */
  readonly batch?: boolean;
  /** Retries and limits of the destination `customer-webhooks`. An omitted `publishTimeoutMs` or `leaseMs` fits `http.timeoutMs`. */
  readonly destination?: DestinationSettings;
}

const RANGES = [
  { name: 'expireFailedAfterMs', min: 1000, max: Infinity },
  { name: 'keepResponseBytes', min: 0, max: 8192 },
  { name: 'maxEndpointsPerTenant', min: 1, max: Infinity },
] as const;

const OPTION_NAMES: OptionNames<WebhooksModuleOptions> = {
  keys: 'opaque',
  allowHttp: 'boolean',
  disableAfterMs: true,
  expireFailedAfterMs: true,
  keepResponseBytes: true,
  maxEndpointsPerTenant: true,
  // HttpTransport checks them.
  http: 'opaque',
  migrate: true,
  schema: true,
};

export const ASYNC_OPTION_NAMES = {
  events: 'opaque',
  batch: 'boolean',
  destination: 'opaque',
  imports: 'opaque',
  useFactory: true,
  inject: 'opaque',
} as const;

/** @throws ConfigurationError for a misspelled option or an invalid number. */
export function checkWebhookOptions(options: WebhooksModuleOptions): void {
  checkOptions('WebhooksModule', options, OPTION_NAMES, {
    batch: 'It belongs beside "useFactory", not in its result.',
  });
  const { disableAfterMs } = options;
  if (disableAfterMs !== undefined && !(typeof disableAfterMs === 'number' && disableAfterMs > 0))
    rejectOption('disableAfterMs', 'must be a positive number of milliseconds');
  for (const { name, min, max } of RANGES) {
    const value = options[name];
    if (value === undefined || (Number.isSafeInteger(value) && value >= min && value <= max)) continue;
    rejectOption(name, `must be a whole number, ${max === Infinity ? `${min} or more` : `${min} to ${max}`}`);
  }
}

function rejectOption(name: string, problem: string): never {
  throw new ConfigurationError(`WebhooksModule: "${name}" ${problem}.`);
}

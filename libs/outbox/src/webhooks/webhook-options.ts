import type { HttpTransportOptions } from '../http/transport/index.js';
import { ConfigurationError, type DestinationSettings } from '../index.js';
import type { WebhookTableOptions } from './endpoint-migration.js';
import type { Webhook } from './webhook-events.js';

/** How endpoints are stored and called. */
export interface WebhooksModuleOptions extends WebhookTableOptions {
  /** Seal the endpoints' secrets. Each is 32 bytes in base64. The first one encrypts, and all of them decrypt. */
  readonly keys: readonly (string | undefined)[];
  /** Accepts `http:` URLs; default false. */
  readonly allowHttp?: boolean;
  /** An endpoint that has only failed for this long is disabled; default two days. */
  readonly disableAfterMs?: number;
  /** Options of the HTTP client. The address guard is on, and `timeoutMs` defaults to 15,000. */
  readonly http?: Pick<
    HttpTransportOptions,
    'ssrfGuard' | 'timeoutMs' | 'connections' | 'headers' | 'proxy' | 'tls' | 'lookup'
  >;
  /** If the table is missing at startup, `verify` fails and `auto` creates it; default `verify`. */
  readonly migrate?: 'verify' | 'auto';
}

/** Static settings of `forRoot` and `forRootAsync`, which an options factory cannot supply. */
export interface WebhooksModuleExtras {
  /** The events that customers can receive, each declared with `webhook()`. */
  readonly events: readonly Webhook[];
  /**
   * Turns many events into messages in one transaction, which is several times faster under load. The `webhook()`
   * functions of a batch then share that transaction and its time limit. Default false.
   */
  readonly batch?: boolean;
  /** Retries and limits of the destination `customer-webhooks`. `publishTimeoutMs` defaults to 20,000. */
  readonly destination?: DestinationSettings;
}

const OPTION_NAMES: readonly string[] = ['keys', 'allowHttp', 'disableAfterMs', 'http', 'migrate', 'schema'];

/** @throws ConfigurationError for a misspelled option. */
export function rejectUnknownOptions(options: WebhooksModuleOptions): void {
  const unknown = Object.keys(options).find((name) => !OPTION_NAMES.includes(name));
  if (unknown === undefined) return;
  throw new ConfigurationError(`WebhooksModule: "${unknown}" is not one of the options ${OPTION_NAMES.join(', ')}.`);
}

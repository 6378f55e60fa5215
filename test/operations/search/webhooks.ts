import { EventLogService } from 'nestjs-transactional-outbox';
import { type CliResult, outboxHere } from '../../cli/outbox-cli.js';
import { type DashboardApp, startDashboardApp } from '../../dashboard/dashboard-app.js';
import { step } from '../../support/outbox-app.js';

export const CONFIRMED = ['--yes', '--reason', 'the customer left'];

const RETRYING = `attempts = 1, last_error = 'HTTP 404', holds_key = true, available_at = now() + interval '1 hour'`;
const DEAD = `status = 1, attempts = 1, last_error = 'HTTP 422', holds_key = true`;
const POSTPONED = `is_postponed = true, last_error = 'HTTP 404', holds_key = true, available_at = now() + interval '45 minutes'`;

/** The first event of each aggregate: its endpoint and its state. */
const DELIVERIES = {
  acmeRetrying: ['acme', RETRYING],
  acmePostponed: ['acme', POSTPONED],
  acmeDead: ['acme', DEAD],
  globexRetrying: ['globex', RETRYING],
  globexDead: ['globex', DEAD],
} as const;

export interface Webhooks extends DashboardApp {
  readonly events: EventLogService;
  /** Event ids. Each key is also the event's aggregate id. */
  readonly ids: Readonly<Record<keyof typeof DELIVERIES, string>>;
  cli(...args: string[]): Promise<CliResult>;
}

/** The destination `shipping` with undelivered events for the endpoints `acme` and `globex`. */
export async function startWebhooks(): Promise<Webhooks> {
  const app = await startDashboardApp();
  const ids: Record<string, string> = {};
  for (const [name, [endpoint, state]] of Object.entries(DELIVERIES)) {
    const [id = ''] = await app.emit(step(name, 1));
    await app.database.query(`update outbox_delivery set endpoint = $2, ${state} where event_id = $1`, [id, endpoint]);
    ids[name] = id;
  }
  return {
    ...app,
    ids: ids as Webhooks['ids'], // it has every key of DELIVERIES
    events: app.app.get(EventLogService),
    cli: (...args) => outboxHere(args, { env: { DATABASE_URL: app.database.url } }),
  };
}

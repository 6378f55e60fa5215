import { suggestedCommand } from '../../core/support/log-text.js';
import { WEBHOOK_DESTINATIONS } from './backfill.sql.js';

/** The events that a listener may lack. */
export interface Gap {
  readonly destination: string;
  readonly missedTypes: readonly string[];
  readonly expectedSince: Date;
}

/**
 * What to do about a listener that misses events. The log, the health check and the CLI share it.
 *
 * It lists all types in one command, because a later backfill skips ordered events that are older than one already sent.
 */
export function missedEventAdvice({ destination, missedTypes, expectedSince }: Gap, quotedSchema: string): string {
  const cause = `another process has stored events without it since ${expectedSince.toISOString()}`;
  const dismiss = suggestedCommand(['dismiss-missed', destination, '--reason', 'not needed'], quotedSchema);
  if (WEBHOOK_DESTINATIONS.includes(destination)) {
    return `${cause}, so customers get no webhooks for them: import WebhooksModule, with these events, in every process that emits, and then run \`${dismiss}\``;
  }
  const types = missedTypes.flatMap((type) => ['--type', type]);
  const words = ['backfill', destination, ...types, '--emitted-after', expectedSince.toISOString(), '--dry-run'];
  return `${cause}, as old processes do during the deployment that adds it. First check whether old code has done the work for these events, because a backfill would repeat it. If it has not, pause the listener, preview a backfill with \`${suggestedCommand(words, quotedSchema)}\`, run it, and resume the listener. If it has, or the events are not needed, run \`${dismiss}\`. If the listener still misses new events, give every process that emits the same "listeners.classes" and routes`;
}

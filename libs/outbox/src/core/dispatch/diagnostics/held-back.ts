import { suggestedCommand } from '../../support/log-text.js';

/** By default, a destination lags once an event has waited this long. */
export const LAGGING_AFTER_MS = 300_000;

/** What to do about an event that holds back later ones. The log, the health check and the CLI share it. */
export function heldBackAdvice(destination: string, quotedSchema?: string): string {
  const list = suggestedCommand(['keys', 'blocked', '--destination', destination], quotedSchema);
  return `Fix the cause, or deploy the receiver if it does not know the event yet. A dead letter then needs a redrive, and the later events follow in order. To list such events, run \`${list}\``;
}

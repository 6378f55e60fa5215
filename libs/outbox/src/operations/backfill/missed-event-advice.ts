import type { RouteTable } from '../../core/config/resolve-routing.js';
import { suggestedCommand } from '../../core/support/log-text.js';
import { WEBHOOK_DESTINATIONS } from './backfill.sql.js';

const CAUSES =
  'These events were stored without it, by a process that does not know it, or they were scheduled before it was added or before its name was retired.';

/**
 * What to do about a listener that misses events.
 *
 * The command begins at the start of this process, because other code may have done the listener's work before. It lists all
 * types in one command, because a later backfill skips ordered events that are older than one already sent.
 */
export function missedEventAdvice(listener: string, routes: RouteTable, quotedSchema: string, startedAt: Date): string {
  if (WEBHOOK_DESTINATIONS.includes(listener)) {
    return `${CAUSES} Customers get no webhooks for them. Import WebhooksModule, with these events, in the emitting process.`;
  }
  const types = routes.typesTo(listener);
  const filtered = types.filter((type) => isFiltered(routes, type, listener));
  const typeFlags = types.flatMap((type) => (filtered.includes(type) ? [] : ['--type', type]));
  const words = ['backfill', listener, ...typeFlags, '--emitted-after', startedAt.toISOString(), '--dry-run'];
  return [
    CAUSES,
    'Do not backfill events that it lost by a retirement. Do not backfill if the listener was renamed, or if the emitting process filters its events with "when".',
    'Otherwise, first fix the emitting process: list all listener classes, including this one, in its "listeners.classes".',
    `Then preview what the listener has missed since this process started: \`npx ${suggestedCommand(words, quotedSchema)}\`.`,
    'Earlier events may be missing too. Before the first run without --dry-run, replace that time with the last time that other code did this work, even if that is later, or remove --emitted-after if the listener needs the whole history.',
    ...(filtered.length > 0
      ? [`The command omits ${filtered.join(', ')}, because a backfill does not apply "when".`]
      : []),
  ].join(' ');
}

/** Whether each route of the type to the listener has a `when`. */
function isFiltered(routes: RouteTable, type: string, listener: string): boolean {
  return (
    routes.conditionalRoutesOf(type)?.every(({ to, when }) => when !== undefined || !to.includes(listener)) ?? false
  );
}

import { suggestedCommand } from '../../core/support/log-text.js';
import { WEBHOOK_DESTINATIONS } from '../backfill/backfill.sql.js';
import { RETIRE_REASON } from './retirement.js';

/** What to do with the events of destinations that no dispatcher has. The startup, health, `status` and `doctor` share it. */
export function leftoverAdvice(destinations: readonly string[], quotedSchema: string): string {
  const retire = destinations.map((name) =>
    suggestedCommand(['retire', name, '--reason', RETIRE_REASON], quotedSchema),
  );
  return [
    ...destinations.flatMap((name) => renameAdvice(name, quotedSchema) ?? []),
    'To deliver everything that is left, restore the old name or serve it from another process.',
    `Only if the events are no longer needed, discard them with: ${retire.join('; ')}`,
  ].join(' ');
}

/** How the new name of a destination gets the events of the old one. Undefined for a name that cannot change. */
export function renameAdvice(
  destination: string,
  quotedSchema?: string,
  { isPaused = false } = {},
): string | undefined {
  if (WEBHOOK_DESTINATIONS.includes(destination)) return undefined;
  const steps = [...(isPaused ? [] : [['pause', destination]]), ['backfill', 'NEW_NAME', '--replaces', destination]];
  const commands = steps.map((words) => `\`${suggestedCommand([...words, '--reason', 'rename'], quotedSchema)}\``);
  return `If ${destination} was renamed, first give its queued events to the new name: run ${commands.join(', and then ')}. For dead letters and scheduled events, see docs/guides/changing-listeners.md#after-a-plain-rename.`;
}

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
    'If a name was not replaced by another, restore it or serve it from another process.',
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
  const command = (...words: string[]): string =>
    `\`${suggestedCommand([...words, '--reason', 'rename'], quotedSchema)}\``;
  const steps = [
    command('pause', 'NEW_NAME'),
    ...(isPaused ? [] : [command('pause', destination)]),
    command('backfill', 'NEW_NAME', '--replaces', destination),
  ];
  return `If ${destination} was renamed, first copy its queued events to the new name: run ${steps.join(', ')}, and then ${command('resume', 'NEW_NAME')}. Do not resume the old name, which would repeat them. For dead letters and scheduled events, see docs/guides/changing-listeners.md#after-a-plain-rename.`;
}

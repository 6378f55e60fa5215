import type { Command } from 'commander';
import { CONDITIONS, ConditionKey } from '../core/manual-changes/filters.js';
import { parseCause, parseIds } from '../operations/input/typed-text.js';
import { moment, withAll, withRecordedChange } from './arguments.js';
import type { Session } from './session.js';
import { UsageError } from './terminal.js';

export function withFilter(command: Command, keys: readonly ConditionKey[]): Command {
  for (const [key, { type, flag }] of Object.entries(CONDITIONS)) {
    if (flag === undefined || !keys.some((wanted) => wanted === key)) continue;
    if (type === 'time') command.option(...flag, moment);
    else if (key === 'cause') command.option(...flag, parseCause);
    else command.option(...flag);
  }
  return command;
}

/** Adds the flags of an audited change that applies to a filter or to `--all`. */
export function withSelection(command: Command, keys: readonly ConditionKey[]): Command {
  return withAll(withRecordedChange(withFilter(command, keys)));
}

/** The conditions that were given, from the flags and the ids among the arguments. */
export function filterOf<Options extends object, Key extends ConditionKey>(
  keys: readonly Key[],
  options: Options,
  ids: readonly string[] = [],
): Pick<Options, Key & keyof Options> {
  const entries = keys.map((key) => {
    if (key !== 'ids' && key !== 'eventIds') return [key, Reflect.get(options, key)];
    return [key, ids.length === 0 ? undefined : parseIds(ids, key === 'ids' ? 'row' : 'event')];
  });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/**
 * A change applies to everything only with an explicit --all.
 *
 * @throws UsageError unless there is either a filter or --all.
 */
export function requireSelection(filter: object, isAll: boolean | undefined): void {
  const isEmpty = Object.keys(filter).length === 0;
  if (isEmpty && !isAll) {
    throw new UsageError('no filter given. Pass at least one filter, or --all. Nothing was changed.');
  }
  if (!isEmpty && isAll) {
    throw new UsageError('--all cannot be combined with a filter. Nothing was changed.');
  }
}

/** @throws UsageError for a destination that neither the configuration nor the database knows. */
export async function requireKnownDestination(destination: string | undefined, session: Session): Promise<void> {
  if (destination === undefined) return;
  const services = await session.outbox();
  const known = new Set([
    ...(session.outboxOptions?.destinations.keys() ?? []),
    ...(await services.destinations.list()).map((state) => state.destination),
    ...(await services.database.queuedDestinations(session.outboxNames)),
    ...(await services.database.scheduledDestinations(session.outboxNames)),
  ]);
  if (known.has(destination)) return;
  const names = [...known].sort().join(', ') || 'none yet';
  throw new UsageError(`${JSON.stringify(destination)} is not a destination. Known destinations: ${names}.`);
}

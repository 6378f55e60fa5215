import { ConfigurationError } from '../../errors/index.js';
import type { PendingFilter } from '../../store/search/index.js';
import { checkCondition, checkEventIds } from '../check-change.js';
import { checkedFilter } from './check-event-filter.js';

export const PENDING_STATES: readonly NonNullable<PendingFilter['state']>[] = ['pending', 'waiting', 'retrying'];

const CONDITIONS: readonly string[] = [
  'eventIds',
  'destination',
  'endpoint',
  'state',
  'cause',
  'type',
  'aggregateType',
  'aggregateId',
  'correlationId',
  'causationId',
  'emittedAfter',
  'emittedBefore',
] satisfies (keyof PendingFilter)[];

/** @throws ConfigurationError for an empty filter, and for a condition that would be ignored and so widen the change. */
export function checkedPendingFilter(action: string, filter: PendingFilter): PendingFilter {
  checkCondition(action, filter);
  for (const [name, value] of Object.entries(filter)) {
    if (value !== undefined && !CONDITIONS.includes(name)) {
      throw new ConfigurationError(`${action}() cannot filter by "${name}". Use one of: ${CONDITIONS.join(', ')}.`);
    }
    if (value === null) {
      throw new ConfigurationError(
        `${action}() received a filter whose "${name}" is null. Give it a value or omit it.`,
      );
    }
  }
  checkEventIds(filter.eventIds);
  const checked = checkedFilter(filter);
  const state = PENDING_STATES.find((known) => known === checked.state);
  if (state !== checked.state) {
    throw new ConfigurationError(
      `${action}() cannot select the state "${checked.state}". Use one of: ${PENDING_STATES.join(', ')}.`,
    );
  }
  return { ...filter, state };
}

import { sqlStateOf } from '../database/sql-state.js';
import { maskText, sensitiveValues, splitMarks } from '../event/sensitive.js';
import { EventNotStoredError } from '../support/errors.js';
import type { StorableEvent } from './store/event-store.js';

const CONFLICTS: Readonly<Record<string, string>> = {
  '40001': 'a serialization failure',
  '40P01': 'a deadlock',
  '55P03': 'a lock timeout',
};
const MOST_NAMED = 3;

/** The error for a statement that lost against another transaction while it numbered events. Undefined for any other failure. */
export function asCounterConflict(error: unknown, events: readonly StorableEvent[]): EventNotStoredError | undefined {
  const state = sqlStateOf(error) ?? '';
  const numbered = events.filter(({ orderingKey }) => orderingKey !== undefined);
  if (CONFLICTS[state] === undefined || numbered.length === 0) return undefined;
  const aggregates = [...new Map(numbered.map((event) => [event.orderingKey, event])).values()];
  const named = aggregates.slice(0, MOST_NAMED).map(describeAggregate).join(', ');
  const others = aggregates.length > MOST_NAMED ? ` and ${aggregates.length - MOST_NAMED} more` : '';
  return new EventNotStoredError(
    `PostgreSQL rejected the events with ${CONFLICTS[state]} (${state}), and the transaction can only be rolled back. "ordered: true" locks the counter of ${named}${others} until the commit. Run the transaction again, or remove that option unless a receiver needs the sequence, as "onStale" does. See docs/guides/ordering.md#numbered-events.`,
    { retryable: true, cause: error },
  );
}

function describeAggregate({ aggregateType, aggregateId, payload, headers }: StorableEvent): string {
  const { paths = [] } = splitMarks(JSON.parse(headers));
  return `${aggregateType} ${JSON.stringify(maskText(aggregateId, sensitiveValues(JSON.parse(payload), paths)))}`;
}

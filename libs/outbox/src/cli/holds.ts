import { describeError, printable } from '../core/support/log-text.js';
import { renameAdvice } from '../operations/destinations/leftover-advice.js';
import { RETIRE_REASON } from '../operations/destinations/retirement.js';
import type { RetryFilter } from '../operations/search/event-views.js';
import type { Hold } from '../operations/search/held-deliveries.sql.js';
import type { Invocation } from './command.js';
import { commandLine, forSameTables } from './command-line.js';
import type { RecordedChangeOptions } from './confirm.js';
import type { Session } from './session.js';

type Change = Pick<Invocation<RecordedChangeOptions>, 'session' | 'options' | 'terminal'>;

/** After a change that should let events flow, says why they will not. It uses stderr, which scripts do not parse. */
export async function explainHolds(change: Change, { destination, endpoint }: RetryFilter): Promise<void> {
  // The change has been made, so the command must not fail over its advice.
  const holds = await findHolds(change.session, { destination, endpoint }).catch((error: unknown) => {
    change.terminal.log(
      printable(`Could not check whether anything still holds these events: ${describeError(error)}`),
    );
    return [];
  });
  for (const hold of holds) change.terminal.log(describeHold(hold, change.options, endpoint));
}

/** Includes retired destinations, which have no row that could hold their events. */
async function findHolds(session: Session, filter: RetryFilter): Promise<readonly Hold[]> {
  const { events, destinations, database } = await session.outbox();
  const holds = await events.findHolds(filter);
  const listed = (await destinations.list()).map(({ destination }) => destination);
  const retired = (await destinations.listUnconfigured()).filter(
    (name) => !listed.includes(name) && name === (filter.destination ?? name),
  );
  const queued = retired.length === 0 ? [] : await database.queuedDestinations(session.outboxNames);
  const waiting = retired.filter((name) => queued.includes(name));
  return [...holds, ...waiting.map((destination): Hold => ({ destination, reason: 'unconfigured' }))];
}

export function describeHold(
  { destination, reason: cause }: Hold,
  options: Change['options'],
  endpoint?: string,
): string {
  const reason = options.reason ?? 'fixed'; // a dry run has none
  const name = printable(destination);
  switch (cause) {
    case 'paused':
      return `${name} is paused, so nothing is sent until you run:\n  ${commandLine(['resume', destination], { reason }, options)}`;
    case 'unconfigured':
      return `No dispatcher is known to have the destination ${name}, so nothing is sent. Start one that has it. ${renameStep(destination, options)}Only if it is gone for good, discard all of its queued events, dead letters and scheduled events:\n  ${commandLine(['retire', destination], { reason: RETIRE_REASON }, options)}`;
    case 'breaker':
      return `Events for ${name} wait for an open circuit breaker. To try the receiver now, and end the backoff of its retrying events, run:\n  ${commandLine(['events', 'retry'], { destination, endpoint, reason }, options)}`;
  }
}

function renameStep(destination: string, options: Change['options']): string {
  const advice = renameAdvice(destination);
  return advice === undefined ? '' : `${printable(forSameTables(advice, options))} `;
}

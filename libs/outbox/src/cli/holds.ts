import { describeError } from '../core/support/log-text.js';
import { RETIRE_REASON } from '../operations/destinations/retirement.js';
import type { RetryFilter } from '../operations/search/event-views.js';
import type { Hold } from '../operations/search/held-deliveries.sql.js';
import type { Invocation } from './command.js';
import { commandLine } from './command-line.js';
import type { RecordedChangeOptions } from './confirm.js';
import { printable } from './terminal.js';

type Change = Pick<Invocation<RecordedChangeOptions>, 'session' | 'options' | 'terminal'>;

/** After a change that should let events flow, says why they will not. It uses stderr, which scripts do not parse. */
export async function explainHolds(change: Change, { destination, endpoint }: RetryFilter): Promise<void> {
  const { events } = await change.session.outbox();
  // The change has been made, so the command must not fail over its advice.
  const holds = await events.findHolds({ destination, endpoint }).catch((error: unknown) => {
    change.terminal.log(
      printable(`Could not check whether anything still holds these events: ${describeError(error)}`),
    );
    return [];
  });
  for (const hold of holds) change.terminal.log(describeHold(hold, change.options));
}

export function describeHold({ destination, reason: cause }: Hold, options: Change['options']): string {
  const { reason } = options;
  const name = printable(destination);
  switch (cause) {
    case 'paused':
      return `${name} is paused, so nothing is sent until you run:\n  ${commandLine(['resume', destination], { reason }, options)}`;
    case 'unconfigured':
      return `No dispatcher is known to have the destination ${name}, so nothing is sent until one starts. If it is gone for good, run:\n  ${commandLine(['retire', destination], { reason: RETIRE_REASON }, options)}`;
    case 'breaker':
      return `Events for ${name} wait for an open circuit breaker. To try the receiver now, run:\n  ${commandLine(['events', 'retry'], { destination, reason }, options)}`;
  }
}

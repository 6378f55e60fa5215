import { printable } from '../../core/support/log-text.js';
import { CUSTOMERS_LOSE_MESSAGES } from '../../operations/dead-letters/external-dead-letters.js';
import { renameAdvice } from '../../operations/destinations/leftover-advice.js';
import type { RetirementPreview } from '../../operations/destinations/retirement.js';
import { withRecordedChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { commandLine, forSameTables } from '../command-line.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { requireKnownDestination } from '../selection.js';
import { pluralize, table } from '../terminal.js';

export function addRetire(cli: CommandContext): void {
  const description = "discard a destination's queue, dead letters and share of scheduled events";
  withRecordedChange(addCommand(cli, cli.program, 'retire <destination>', description, retire));
}

async function retire({ session, options, args, terminal }: Invocation<RecordedChangeOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const [destination = ''] = args;
  const name = printable(destination);
  const { destinations } = await session.outbox();
  await requireKnownDestination(destination, session);
  const plan = await destinations.planRetirement(destination);
  const { preview } = plan;
  const dropped = preview.pending + preview.dead + preview.scheduled;
  const isPaused = (await destinations.list()).some((state) => state.destination === destination && state.pause);
  const rename = renameAdvice(destination, session.outboxNames.schema, { isPaused });
  if (dropped > 0 && rename !== undefined) terminal.log(printable(forSameTables(rename, options)));
  if (preview.mayBeServed) {
    terminal.log(
      `Warning: a running dispatcher may still have ${name}. It then stays listed, and receives new events.`,
    );
  } else if (isPaused) {
    terminal.log(`Warning: this also ends the pause of ${name}. If a process still has it, pause it again.`);
  }
  if (dropped > 0 && (await destinations.listExternal()).includes(destination)) {
    terminal.log(
      `Warning: this discards ${pluralize(dropped, 'message')} for customers' endpoints. ${CUSTOMERS_LOSE_MESSAGES}`,
    );
  }
  const summary = `Retire ${name}, and discard ${inWords(preview)}. In all, ${name} loses ${pluralize(dropped, 'event')}${describeUnfinished(preview)}.`;
  return runConfirmed(
    { summary, details: describePreview(name, preview), data: { preview, dropped } },
    options,
    terminal,
    async () => {
      const result = await destinations.retireAsPlanned(destination, change, plan);
      const again = commandLine(['retire', destination], { reason: options.reason }, options);
      const left = `\nNot discarded: ${pluralize(result.remaining, 'event')} in flight, locked or not in the preview. Run again:\n  ${again}`;
      const hasProblem = result.remaining > 0;
      return {
        data: { destination, ...result },
        text: `Discarded ${inWords(result)}.${hasProblem ? left : ''}`,
        hasProblem,
      };
    },
  );
}

/** An operator who waits for an empty queue may read only the last sentence. */
function describeUnfinished({ inFlight, unread }: RetirementPreview): string {
  const parts = [
    ...(inFlight > 0 ? [`${pluralize(inFlight, 'event')} in flight`] : []),
    ...(unread > 0 ? [`${pluralize(unread, 'event')} unread in the WAL`] : []),
  ];
  return parts.length === 0 ? '' : `, but it is not finished: it still has ${parts.join(' and ')}`;
}

function inWords({ pending, dead, scheduled }: Pick<RetirementPreview, 'pending' | 'dead' | 'scheduled'>): string {
  return `${pluralize(pending, 'queued event')}, ${pluralize(dead, 'dead letter')} and its share of ${pluralize(scheduled, 'scheduled event')}`;
}

function describePreview(
  name: string,
  { pending, dead, scheduled, shared, inFlight, unread }: RetirementPreview,
): string {
  const rows = [
    { what: 'queued', count: pending, outcome: 'discarded' },
    { what: 'dead letters', count: dead, outcome: 'discarded' },
    { what: 'scheduled only for it', count: scheduled - shared, outcome: 'canceled' },
    { what: 'scheduled for others too', count: shared, outcome: `kept for the others, dropped for ${name}` },
    { what: 'in flight or unread', count: inFlight + unread, outcome: 'left for a repetition' },
  ];
  return table(rows, [
    ['events', ({ what }) => what],
    ['count', ({ count }) => count],
    ['outcome', ({ outcome }) => outcome],
  ]);
}

import {
  type CheckedErasure,
  checkErasure,
  type ErasedEvents,
  type InboxErasureResult,
} from '../../core/manual-changes/erasure.js';
import { printable } from '../../core/support/log-text.js';
import { namesInWords } from '../../operations/doctor/in-words.js';
import { inboxErasure } from '../../operations/erasure/message-erasure.js';
import { type Aggregate, PostgresEventErasure } from '../../operations/erasure/postgres-event-erasure.js';
import { withRecordedChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { findComponents } from '../session.js';
import { pluralize } from '../terminal.js';

interface EraseOptions extends RecordedChangeOptions {
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly includeCaused?: boolean;
}

interface Waiting {
  readonly destination: string;
  readonly count: number;
}

/** The outbox or inbox is undefined if the database or the configuration does not have it. */
interface Erased {
  readonly outbox: ErasedEvents | undefined;
  readonly inbox: InboxErasureResult | undefined;
  /** The scheduled and pending deliveries and the dead letters that are dropped. Absent if there are none. */
  readonly waiting?: readonly Waiting[];
  /** The aggregates whose caused events are left to `retention.aggregateTypes`. Absent if there are none. */
  readonly left?: readonly Aggregate[];
}

interface Outcome {
  readonly erased: Erased;
  /** The destination of each dropped delivery that the outbox's options might have kept, if the command lacks them. */
  readonly unchecked: readonly string[];
}

export function addErase(cli: CommandContext): void {
  withRecordedChange(addCommand(cli, cli.program, 'erase', 'permanently delete the data of one aggregate', erase))
    .requiredOption('--aggregate-type <type>', 'type of the aggregate')
    .requiredOption('--aggregate-id <id>', 'id of the aggregate')
    .option('--include-caused', 'also erase the events of other aggregates that its events caused');
}

async function erase({ session, options, terminal }: Invocation<EraseOptions>): Promise<CommandResult> {
  const { aggregateType, aggregateId, includeCaused } = options;
  const request = checkErasure({ aggregateType, aggregateId, includeCaused, ...manualChangeOf(options) });
  const { hasOutbox: expectsOutbox, hasInbox } = await findComponents(session);
  // An outbox with unknown table names fails the command, but does not prevent the erasure from the inbox.
  const missesEvents = hasInbox && (await session.otherTables('outbox'))?.isRenamed === true;
  if (missesEvents)
    terminal.log(`The outbox's events cannot be erased. If it is another application's, configure only "inbox".`);
  const hasOutbox = expectsOutbox && !missesEvents;
  if (hasOutbox) await session.outbox(); // checks the tables
  const messages = hasInbox ? (await session.inbox()).erasure : undefined;

  const dataSource = await session.dataSource();
  const { outboxOptions } = session;
  const application = { hasBackgroundRoutes: true, retention: outboxOptions?.retention };
  const run = (checked: CheckedErasure): Promise<Outcome> =>
    dataSource.transaction(async (manager) => {
      let dropped: readonly string[] = [];
      let unchecked: readonly string[] = [];
      const left = new Map<string, Aggregate>();
      const observer = {
        onDropped(destinations: readonly string[]): void {
          dropped = dropped.concat(destinations);
        },
        onCausedDropped(destinations: readonly string[]): void {
          if (outboxOptions === undefined) unchecked = destinations;
        },
        onLeft(aggregates: readonly Aggregate[]): void {
          for (const aggregate of aggregates) left.set(JSON.stringify(aggregate), aggregate);
        },
      };
      const events = hasOutbox ? new PostgresEventErasure(session.outboxNames, application, observer) : undefined;
      const queues = events ? [{ erase: () => events.erase(manager, checked, 'received') }] : [];
      const outbox = await events?.erase(manager, checked, 'emitted');
      const inbox = messages && (await inboxErasure(messages, () => queues)(manager, checked));
      const erased = {
        outbox,
        inbox,
        ...(dropped.length > 0 && { waiting: countWaiting(dropped) }),
        ...(left.size > 0 && { left: [...left.values()] }),
      };
      return { erased, unchecked };
    });

  const components = [...(hasOutbox ? ['outbox'] : []), ...(hasInbox ? ['inbox'] : [])];
  let summary = `Erase ${aggregateType} ${aggregateId} from the ${components.join(' and the ')}: its undelivered events will never be delivered.`;
  const preview = options.yes && !options.dryRun ? undefined : await run({ ...request, dryRun: true });
  if (preview?.unchecked.length) {
    terminal.log(uncheckedWarning(preview.unchecked, 'would drop', 'pass those options with --config'));
    summary += ' The events that it caused are erased too, even those that "retention.aggregateTypes" would keep.';
  }
  const details = preview && formatErasure(preview.erased, 'would erase');
  const plan = { summary, details, data: { aggregateType, aggregateId, sides: components, ...preview?.erased } };
  const result = await runConfirmed(plan, options, terminal, async () => {
    const { erased, unchecked } = await run(request);
    if (unchecked.length > (preview?.unchecked.length ?? 0)) {
      const advice = 'check what these destinations have missed, and pass those options with --config from now on';
      terminal.log(uncheckedWarning(unchecked, 'dropped', advice));
    }
    return { data: erased, text: formatErasure(erased, 'erased') };
  });
  return { ...result, hasProblem: missesEvents };
}

function countWaiting(destinations: readonly string[]): Waiting[] {
  const counts = new Map<string, number>();
  for (const destination of destinations) counts.set(destination, (counts.get(destination) ?? 0) + 1);
  return [...counts]
    .map(([destination, count]) => ({ destination, count }))
    .sort((a, b) => a.destination.localeCompare(b.destination));
}

function formatWaiting(waiting: readonly Waiting[]): string {
  return waiting.map(({ destination, count }) => `${count} for ${destination}`).join(', ');
}

function uncheckedWarning(destinations: readonly string[], verb: string, advice: string): string {
  const deliveries = `${destinations.length} waiting ${destinations.length === 1 ? 'delivery' : 'deliveries'}`;
  return `Warning: this ${verb} ${deliveries} of caused events (${formatWaiting(countWaiting(destinations))}), which may include a request to forget the person. "retention.aggregateTypes" keeps such events, but this command does not have the options of OutboxModule. If the application sets it, ${advice}, as "outbox" in that file.`;
}

function formatErasure({ outbox, inbox, waiting, left }: Erased, verb: string): string {
  const lines: string[] = [];
  if (outbox !== undefined) {
    const { events, scheduled, caused, causedLeft, untraced, inFlight } = outbox;
    lines.push(`Outbox: ${verb} ${pluralize(events, 'event')} and ${pluralize(scheduled, 'scheduled event')}.`);
    if (caused) lines.push(`This includes ${pluralize(caused, 'caused event')} of other aggregates.`);
    if (causedLeft) lines.push(formatLeft(pluralize(causedLeft, 'caused event'), left));
    if (untraced) {
      lines.push(
        `Copies may remain in ${pluralize(untraced, 'caused event')} of unknown origin: from a batch or another service, or stored without an origin.`,
      );
    }
    if (inFlight > 0) lines.push(`${pluralize(inFlight, 'event')} in flight may still arrive.`);
  }
  if (inbox !== undefined) {
    const { parked, results, stored, unattributed } = inbox;
    lines.push(
      `Inbox: ${verb} ${pluralize(parked, 'parked message')}, ${pluralize(results, 'result')} and ${pluralize(stored, 'stored event')}.`,
    );
    if (unattributed > 0) {
      lines.push(
        `This leaves ${pluralize(unattributed, 'record')} of an unknown aggregate: parked messages, results, errors or stored events.`,
      );
    }
  }
  if (waiting !== undefined) lines.push(`This drops waiting deliveries: ${formatWaiting(waiting)}.`);
  return lines.join('\n');
}

function formatLeft(events: string, aggregates: Erased['left']): string {
  if (aggregates === undefined) return `Without --include-caused, this leaves ${events} of other aggregates.`;
  const names = namesInWords(aggregates.map(({ aggregateType, aggregateId }) => `${aggregateType} ${aggregateId}`));
  return `This leaves ${events} of ${printable(names)}. Waiting events are still sent, and dead letters stay until you redrive or discard them. "retention.aggregateTypes" deletes the events after that. To cancel an event, erase its own aggregate.`;
}

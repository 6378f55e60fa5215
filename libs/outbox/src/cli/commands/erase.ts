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
import { findComponents, type Session } from '../session.js';
import { Failure, pluralize, UsageError } from '../terminal.js';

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

export function addErase(cli: CommandContext): void {
  withRecordedChange(addCommand(cli, cli.program, 'erase', 'permanently delete the data of one aggregate', erase))
    .requiredOption('--aggregate-type <type>', 'type of the aggregate')
    .requiredOption('--aggregate-id <id>', 'id of the aggregate')
    .option('--include-caused', 'also erase the events of other aggregates that its events caused');
}

async function erase({ session, options, terminal }: Invocation<EraseOptions>): Promise<CommandResult> {
  const { aggregateType, aggregateId, includeCaused } = options;
  const request = checkErasure({ aggregateType, aggregateId, includeCaused, ...manualChangeOf(options) });
  await refuseSkippedTables(session);
  const { hasOutbox, hasInbox } = await findComponents(session);
  if (hasOutbox) await session.outbox(); // checks the tables
  const messages = hasInbox ? (await session.inbox()).erasure : undefined;

  const dataSource = await session.dataSource();
  const { outboxOptions } = session;
  if (includeCaused && hasOutbox && outboxOptions === undefined) {
    throw new UsageError(
      '--include-caused needs the options of OutboxModule, because "retention.aggregateTypes" keeps some caused events, such as a request to forget the person. Pass --config with a file that has them as "outbox". Nothing was changed.',
    );
  }
  const application = { hasBackgroundRoutes: true, retention: outboxOptions?.retention };
  const run = (checked: CheckedErasure, confirmed?: Erased): Promise<Erased> =>
    dataSource.transaction(async (manager) => {
      let dropped: readonly string[] = [];
      const left = new Map<string, Aggregate>();
      const observer = {
        onDropped(destinations: readonly string[]): void {
          dropped = dropped.concat(destinations);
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
      if (confirmed !== undefined) requireNoMore(erased, confirmed);
      return erased;
    });

  const components = [...(hasOutbox ? ['outbox'] : []), ...(hasInbox ? ['inbox'] : [])];
  const summary = `Erase ${aggregateType} ${aggregateId} from the ${components.join(' and the ')}: its undelivered events will never be delivered.`;
  const preview = options.yes && !options.dryRun ? undefined : await run({ ...request, dryRun: true });
  const details = preview && formatErasure(preview, 'would erase');
  const plan = { summary, details, data: { aggregateType, aggregateId, sides: components, ...preview } };
  return runConfirmed(plan, options, terminal, async () => {
    const erased = await run(request, preview);
    return { data: erased, text: formatErasure(erased, 'erased') };
  });
}

/** An erasure cannot leave some of an aggregate's data. @throws Failure, which rolls it back, if it exceeds its preview. */
function requireNoMore(erased: Erased, confirmed: Erased): void {
  const countsOf = ({ outbox, inbox }: Erased): number[] =>
    [outbox?.events, outbox?.scheduled, outbox?.undelivered, inbox?.parked, inbox?.results, inbox?.stored].map(
      (count) => count ?? 0,
    );
  const limits = countsOf(confirmed);
  if (countsOf(erased).every((count, index) => count <= (limits[index] ?? 0))) return;
  throw new Failure(
    'the aggregate has more data than the preview showed. Repeat the command, or pass --yes to erase whatever it has. Nothing was changed.',
  );
}

/** @throws Failure if the database has an outbox or an inbox in place of, or beside, one that the command would erase from. */
async function refuseSkippedTables(session: Session): Promise<void> {
  const scope = { includesBeside: true };
  const other = (await session.otherTables('outbox', scope)) ?? (await session.otherTables('inbox', scope));
  if (other === undefined) return;
  const advice = other.isRenamed ? '' : " --schema with the schema of the application's tables or, if they are in two,";
  throw new Failure(
    `${other.found}, which the erasure would miss. Pass${advice} --config with a file that has the application's "outbox" and "inbox"; see docs/operations/cli.md. Nothing was changed.`,
  );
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

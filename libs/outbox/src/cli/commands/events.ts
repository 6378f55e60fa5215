import { EVENT_FILTER, PENDING_FILTER, RETRY_FILTER } from '../../core/manual-changes/filters.js';
import { printable } from '../../core/support/log-text.js';
import { parseId } from '../../operations/input/typed-text.js';
import { EVENT_NOT_FOUND, PENDING_STATES } from '../../operations/search/event-log.service.js';
import {
  EVENT_STATES,
  type EventFilter,
  type PendingFilter,
  type RetryFilter,
} from '../../operations/search/event-views.js';
import { durationMs, withChange, withLimit, withRecordedChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { type ConnectionOptions, forSameTables } from '../command-line.js';
import { type ChangeOptions, manualChangeOf, type RecordedChangeOptions, runConfirmed } from '../confirm.js';
import { describeHold } from '../holds.js';
import { filterOf, requireKnownDestination, withFilter } from '../selection.js';
import { Failure, formatTime, pluralize, UsageError } from '../terminal.js';
import { eventPageText, timelineText } from './format-events.js';

export function addEvents(cli: CommandContext): void {
  const group = cli.program.command('events').description('search events and show what happened to them');
  withLimit(withFilter(addCommand(cli, group, 'list', 'search, newest first', list), EVENT_FILTER))
    .option('--state <state>', EVENT_STATES.join(', '))
    .option('--after <cursor>', 'continue after the previous page')
    .option('--time-budget <duration>', 'how long to search the event log (default: 5s)', durationMs);
  addCommand(cli, group, 'show <id>', 'show the timeline of an event', show).option(
    '--payload',
    'include the payload and headers, which may be confidential',
  );
  const retryCommand = withRecordedChange(
    addCommand(cli, group, 'retry [id]', 'end the backoff of retrying events', retry),
  );
  withFilter(withFilter(retryCommand, ['endpoint', 'cause']), ['destination']);
  const discardCommand = addCommand(cli, group, 'discard [ids...]', 'discard pending events', discardEvents);
  withRecordedChange(withFilter(discardCommand, PENDING_FILTER)).option('--state <state>', PENDING_STATES.join(', '));
  withRecordedChange(addCommand(cli, group, 'cancel <id>', 'cancel a scheduled event', cancel));
  const indexCommand = withChange(addCommand(cli, group, 'index', 'build the search index concurrently', index));
  indexCommand.option('--destination <name>', 'index only the correlation ids of this destination');
}

type ListOptions = EventFilter & { readonly limit: number; readonly after?: string; readonly timeBudget?: number };

async function list({ session, options }: Invocation<ListOptions>): Promise<CommandResult> {
  const services = await session.outbox();
  const page = await services.events.search(options, { ...options, timeBudgetMs: options.timeBudget });
  // Check the destination only if nothing matched, because the event log may name a removed destination.
  if (page.events.length === 0) await requireKnownDestination(options.destination, session);
  return { data: page, text: eventPageText({ ...page, notes: notesFor(page, options) }) };
}

function notesFor({ notes }: { readonly notes: readonly string[] }, connection: ConnectionOptions): string[] {
  return notes.map((note) => forSameTables(note, connection));
}

async function show({ session, options, args }: Invocation<{ readonly payload?: boolean }>): Promise<CommandResult> {
  const { events } = await session.outbox();
  const id = parseId(args[0] ?? '', 'event');
  const timeline = await events.timeline(id);
  if (timeline === undefined) throw new Failure(EVENT_NOT_FOUND);
  const data = { ...timeline, ...(options.payload && (await events.payload(id))) };
  return { data, text: timelineText({ ...data, notes: notesFor(data, options) }) };
}

async function retry({
  session,
  options,
  args,
  terminal,
}: Invocation<RetryFilter & RecordedChangeOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const eventId = args[0] === undefined ? undefined : parseId(args[0], 'event');
  const filter = filterOf(RETRY_FILTER, { ...options, eventId });
  if (Object.keys(filter).length === 0)
    throw new UsageError('specify an event id, --destination, --endpoint or --cause. Nothing was changed.');
  const services = await session.outbox();
  await requireKnownDestination(filter.destination, session);

  const confirmedIds = await services.events.findRetrying(filter);
  const selected = confirmedIds.length;
  const holds = await services.events.findHolds(filter);
  const probes = holds.some(({ reason }) => reason === 'breaker');
  for (const hold of holds) if (hold.reason !== 'breaker') terminal.log(describeHold(hold, options));
  if (selected === 0 && !probes)
    throw new Failure(
      'no retrying event matches. `outbox events show <id>` shows the state of an event, and `outbox failures` prints the commands that redrive dead letters.',
    );
  const summary = selected === 0 ? 'Probe the receiver now.' : `Retry ${pluralize(selected, 'event')} now.`;
  return runConfirmed({ summary, data: { selected } }, options, terminal, async () => {
    const retried = await services.events.retryNow(filter, change, { confirmedIds });
    if (probes)
      terminal.log('A circuit breaker is open, so one event is sent first. The others follow unless it is refused.');
    return {
      data: { retried },
      text: selected === 0 ? 'The probe is due now.' : `${pluralize(retried, 'event')} due now.`,
    };
  });
}

async function cancel({ session, options, args, terminal }: Invocation<RecordedChangeOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const { events } = await session.outbox();
  const id = parseId(args[0] ?? '', 'event');
  const [event] = (await events.search({ eventId: id, state: 'scheduled' })).events;
  const notScheduled = `event ${id} is not scheduled. Nothing was changed.`;
  if (event === undefined) throw new Failure(notScheduled);
  const summary = printable(
    `Cancel ${event.type} of ${event.aggregateType} ${event.aggregateId}, due ${formatTime(event.dueAt)}.`,
  );
  return runConfirmed({ summary, data: { selected: 1 } }, options, terminal, async () => {
    if (!(await events.cancel(id, change))) throw new Failure(notScheduled);
    return { data: { canceled: 1 }, text: 'Event canceled.' };
  });
}

type IndexOptions = ChangeOptions & { readonly destination?: string };

async function index({ session, options, terminal }: Invocation<IndexOptions>): Promise<CommandResult> {
  const { events } = await session.outbox();
  const summary = 'Build the search index. This reads the whole event log while emits continue.';
  return runConfirmed({ summary, data: {} }, options, terminal, async () => {
    const isCreated = await events.createIndex({ destination: options.destination });
    return { data: { isCreated }, text: isCreated ? 'Search index built.' : 'The search index already exists.' };
  });
}

type DiscardOptions = Omit<PendingFilter, 'eventIds'> & RecordedChangeOptions;

const IN_FLIGHT_ADVICE = 'Run the command again after the attempt, or pause the destination first.';

/** `outbox events discard`. It discards only the events that were counted for the prompt. */
async function discardEvents({ session, options, args, terminal }: Invocation<DiscardOptions>): Promise<CommandResult> {
  const change = manualChangeOf(options);
  const filter = filterOf(PENDING_FILTER, options, args);
  if (Object.keys(filter).length === 0) {
    throw new UsageError('no filter given. Pass event ids or at least one filter. Nothing was changed.');
  }
  const services = await session.outbox();
  await requireKnownDestination(filter.destination, session);
  const { ids: confirmedIds, inFlight, unlabeled } = await services.events.findPending(filter);
  const discardable = confirmedIds.length;
  if (discardable === 0 && inFlight > 0) {
    throw new Failure(`every matching event is in flight. ${IN_FLIGHT_ADVICE} Nothing was changed.`);
  }
  if (discardable === 0) {
    throw new Failure(
      'no pending event matches. For dead letters, see `outbox dead-letters discard --help`. Nothing was changed.',
    );
  }
  const skips = inFlight === 0 ? '' : ` This skips ${pluralize(inFlight, 'event')} in flight.`;
  const summary = `Discard ${pluralize(discardable, 'pending event')}: they will never be delivered.${skips}${unlabeledText(unlabeled)}`;
  return runConfirmed(
    { summary, data: { selected: discardable, inFlight, unlabeled } },
    options,
    terminal,
    async () => {
      const result = await services.events.discardPending(filter, change, { confirmedIds });
      const skipped =
        result.inFlight === 0 ? '' : ` Skipped ${pluralize(result.inFlight, 'event')} in flight. ${IN_FLIGHT_ADVICE}`;
      return {
        data: result,
        text: `${pluralize(result.discarded, 'pending event')} discarded.${skipped}${unlabeledText(result.unlabeled)}`,
      };
    },
  );
}

function unlabeledText(count: number | undefined): string {
  if (count === undefined) return '';
  return ` This leaves ${pluralize(count, 'event')} without an endpoint label, which may still be sent there. Select those by aggregate.`;
}

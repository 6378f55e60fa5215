import type { Command } from 'commander';
import { parseId } from '../../operations/input/parse-ids.js';
import { EVENT_NOT_FOUND, PENDING_STATES } from '../../operations/search/event-log.service.js';
import { EVENT_STATES, type EventFilter, type RetryFilter } from '../../operations/search/event-views.js';
import type { Answer } from '../answer.js';
import { approved, type ChangeOptions, changeBy, type RecordedChangeOptions } from '../approve.js';
import { durationMs } from '../arguments.js';
import { Failure, UsageError } from '../cli-error.js';
import {
  addCommand,
  type Call,
  type Shelf,
  withAggregate,
  withChange,
  withEndpoint,
  withLimit,
  withRecordedChange,
  withTimes,
} from '../command.js';
import { counted } from '../print/counted.js';
import { visible } from '../print/table.js';
import { when } from '../print/when.js';
import { requireKnownDestination } from '../selection.js';
import { discardEvents } from './discard-events.js';
import { eventPageText, timelineText } from './event-words.js';
import { withCause } from './failures.js';

export function addEvents(shelf: Shelf): void {
  const group = shelf.program.command('events').description('search events and show what happened to them');
  withLimit(withEventFilter(addCommand(shelf, group, 'list', 'search, newest first', list)))
    .option('--state <state>', EVENT_STATES.join(', '))
    .option('--after <cursor>', 'continue after the previous page')
    .option('--time-budget <duration>', 'how long to search the event log (default: 5s)', durationMs);
  addCommand(shelf, group, 'show <id>', 'show the timeline of an event', show).option(
    '--payload',
    'include the payload and headers, which may be confidential',
  );
  withCause(
    withEndpoint(
      withRecordedChange(addCommand(shelf, group, 'retry [id]', 'end the backoff of retrying events', retry)),
    ),
  ).option('--destination <name>', 'filter by destination');
  withRecordedChange(
    withEventFilter(addCommand(shelf, group, 'discard [ids...]', 'discard pending events', discardEvents)),
  ).option('--state <state>', PENDING_STATES.join(', '));
  withRecordedChange(addCommand(shelf, group, 'cancel <id>', 'cancel a scheduled event', cancel));
  withChange(addCommand(shelf, group, 'index', 'build the search index concurrently', index));
}

function withEventFilter(command: Command): Command {
  return withCause(withTimes(withEndpoint(withAggregate(command)), 'emitted'))
    .option('--type <type>', 'filter by event type')
    .option('--correlation-id <id>', 'filter by correlation id')
    .option('--causation-id <id>', 'caused by this event');
}

async function list({
  session,
  options,
}: Call<
  EventFilter & { readonly limit: number; readonly after?: string; readonly timeBudget?: number }
>): Promise<Answer> {
  const services = await session.outbox();
  const page = await services.events.search(options, { ...options, timeBudgetMs: options.timeBudget });
  // The log may name a destination that has been removed since.
  if (page.events.length === 0) await requireKnownDestination(options.destination, session, services);
  return { data: page, text: eventPageText(page) };
}

async function show({ session, options, args }: Call<{ readonly payload?: boolean }>): Promise<Answer> {
  const { events } = await session.outbox();
  const id = parseId(args[0] ?? '', 'event');
  const timeline = await events.timeline(id);
  if (timeline === undefined) throw new Failure(EVENT_NOT_FOUND);
  const data = { ...timeline, ...(options.payload && (await events.payload(id))) };
  return { data, text: timelineText(data) };
}

async function retry({ session, options, args, terminal }: Call<RetryFilter & RecordedChangeOptions>): Promise<Answer> {
  const change = changeBy(options);
  const eventId = args[0] === undefined ? undefined : parseId(args[0], 'event');
  const { destination, endpoint, cause } = options;
  if ((eventId ?? destination ?? endpoint ?? cause) === undefined)
    throw new UsageError('specify an event id, --destination, --endpoint or --cause. Nothing was changed.');
  const services = await session.outbox();
  await requireKnownDestination(destination, session, services);
  const filter = { eventId, destination, endpoint, cause };
  const selected = await services.events.countRetrying(filter);
  if (selected === 0)
    throw new Failure(
      'no retrying event matches. `outbox events show <id>` shows the state of an event, and `outbox failures` prints the commands that redrive dead letters.',
    );
  return approved(
    { says: `Retry ${counted(selected, 'event')} now.`, data: { selected } },
    options,
    terminal,
    async () => {
      const retried = await services.events.retryNow(filter, change);
      return { data: { retried }, text: `${counted(retried, 'event')} due now.` };
    },
  );
}

async function cancel({ session, options, args, terminal }: Call<RecordedChangeOptions>): Promise<Answer> {
  const change = changeBy(options);
  const { events } = await session.outbox();
  const id = parseId(args[0] ?? '', 'event');
  const [event] = (await events.search({ eventId: id, state: 'scheduled' })).events;
  const notScheduled = `event ${id} is not scheduled. Nothing was changed.`;
  if (event === undefined) throw new Failure(notScheduled);
  const says = visible(
    `Cancel ${event.type} of ${event.aggregateType} ${event.aggregateId}, due ${when(event.dueAt)}.`,
  );
  return approved({ says, data: { selected: 1 } }, options, terminal, async () => {
    if (!(await events.cancel(id, change))) throw new Failure(notScheduled);
    return { data: { canceled: 1 }, text: 'Event canceled.' };
  });
}

async function index({ session, options, terminal }: Call<ChangeOptions>): Promise<Answer> {
  const { events } = await session.outbox();
  const says = 'Build the search index. This reads the whole event log while emits continue.';
  return approved({ says, data: {} }, options, terminal, async () => {
    const isCreated = await events.createIndex();
    return { data: { isCreated }, text: isCreated ? 'Search index built.' : 'The search index already exists.' };
  });
}

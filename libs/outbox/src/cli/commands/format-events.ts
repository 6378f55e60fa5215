import { printable } from '../../core/support/log-text.js';
import type {
  ConsumerOutcome,
  EventDelivery,
  EventPage,
  EventTimeline,
  FoundEvent,
  TimelineStep,
} from '../../operations/search/event-views.js';
import { worstFirst } from '../../operations/search/timeline-steps.js';
import { formatTime, keyValueList, table, unlessEmpty } from '../terminal.js';

export function eventPageText({ events, next, searchedFrom, notes }: EventPage): string {
  const isComplete = searchedFrom === undefined;
  const none = isComplete ? 'No events match.' : `No events match since ${formatTime(searchedFrom)}.`;
  const more = isComplete ? `Next page: --after ${next}` : `Continue with --after ${next}, or raise --time-budget.`;
  return paragraphs([events.length === 0 ? none : eventTable(events), notes.join('\n'), next && more]);
}

export function timelineText(event: EventTimeline & { readonly payload?: string; readonly headers?: object }): string {
  const { cancellation } = event;
  const deliveries = event.deliveries.map(({ destination, endpoint, state }) => ({
    state,
    title: receiverText(destination, endpoint),
    steps: event.steps.filter((step) => step.destination === destination),
  }));
  const consumers = event.consumerSteps.map((step) => ({ ...step, title: `consumer ${step.consumer}`, steps: [step] }));
  return paragraphs([
    keyValueList([
      ['id', event.id],
      ['type', event.type],
      ['aggregate', `${event.aggregateType} ${event.aggregateId}`],
      ['sequence', event.sequence?.toString()],
      ['emitted', formatTime(event.emittedAt)],
      ['due', formatTime(event.dueAt ?? cancellation?.dueAt)],
      ['canceled', cancellation && `${formatTime(cancellation.at)} by ${cancellation.by}`],
      ['reason', cancellation?.reason],
      ['correlation id', event.correlationId],
      ['caused by', event.causationId],
      ['headers', event.headers && JSON.stringify(event.headers)],
      ['payload', event.payload],
    ]),
    ...worstFirst([...deliveries, ...consumers]).map(({ title, state, steps }) =>
      sectionText(`${title}: ${state}`, steps),
    ),
    event.caused.length === 0 ? 'No caused events found in this outbox.' : `Caused events\n${eventTable(event.caused)}`,
    event.notes.join('\n'),
  ]);
}

export function receiverText(destination: string, endpoint: string | undefined): string {
  return endpoint === undefined ? destination : `${destination} (${endpoint})`;
}

function sectionText(title: string, steps: readonly Omit<TimelineStep, 'destination'>[]): string {
  const lines = steps.map(
    ({ at, text, error }) => `  ${(formatTime(at) ?? '').padEnd(20)}  ${text}${error ? `: ${error}` : ''}`,
  );
  return [title, ...lines].map(printable).join('\n');
}

/** One line per event and destination. Each line names the consumers that have not processed the event. */
function eventTable(events: readonly FoundEvent[]): string {
  const rows = events.flatMap((event) =>
    (event.deliveries.length === 0 ? [undefined] : event.deliveries).map((delivery) => ({ event, delivery })),
  );
  return table(rows, [
    ['emitted', ({ event }) => formatTime(event.emittedAt)],
    ['id', ({ event }) => event.id],
    ['type', ({ event }) => event.type],
    ['aggregate', ({ event }) => `${event.aggregateType} ${event.aggregateId}`],
    ['destination', ({ delivery }) => delivery?.destination],
    ...unlessEmpty(rows, ['endpoint', ({ delivery }) => delivery?.endpoint]),
    ['state', ({ event, delivery }) => stateText(event, delivery)],
    ['error', ({ event, delivery }) => delivery?.error ?? unprocessed(event)[0]?.error],
  ]);
}

function stateText(event: FoundEvent, delivery: EventDelivery | undefined): string {
  const own = delivery?.state ?? (event.cancellation && 'canceled');
  const consumers = unprocessed(event).map(({ consumer, state }) => `${state} at ${consumer}`);
  return [own, ...consumers].filter(Boolean).join(', ');
}

function unprocessed({ consumers = [] }: FoundEvent): ConsumerOutcome[] {
  return consumers.filter(({ state }) => state !== 'processed');
}

function paragraphs(texts: readonly (string | undefined)[]): string {
  return texts.filter(Boolean).join('\n\n');
}

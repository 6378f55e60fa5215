import type { EventPage, EventTimeline, FoundEvent } from '../../store/search/index.js';
import { facts, table, unlessEmpty, visible } from '../print/table.js';
import { when } from '../print/when.js';

export function eventPageText({ events, next, notes }: EventPage): string {
  return paragraphs([
    events.length === 0 ? 'No events match.' : eventTable(events),
    next && `Next page: --after ${next}`,
    notes.join('\n'),
  ]);
}

export function timelineText(event: EventTimeline & { readonly payload?: string; readonly headers?: object }): string {
  const deliveries = event.deliveries.map(({ destination, endpoint, state }) => {
    const steps = event.steps
      .filter((step) => step.destination === destination)
      .map(({ at, text, error }) => `  ${(when(at) ?? '').padEnd(20)}  ${text}${error ? `: ${error}` : ''}`);
    return [`${receiverText(destination, endpoint)}: ${state}`, ...steps].map(visible).join('\n');
  });
  return paragraphs([
    facts([
      ['id', event.id],
      ['type', event.type],
      ['aggregate', `${event.aggregateType} ${event.aggregateId}`],
      ['sequence', event.sequence?.toString()],
      ['emitted', when(event.emittedAt)],
      ['due', when(event.dueAt)],
      ['correlation id', event.correlationId],
      ['caused by', event.causationId],
      ['headers', event.headers && JSON.stringify(event.headers)],
      ['payload', event.payload],
    ]),
    ...deliveries,
    event.caused.length === 0 ? 'No caused events found in this outbox.' : `Caused events\n${eventTable(event.caused)}`,
    event.notes.join('\n'),
  ]);
}

export function receiverText(destination: string, endpoint: string | undefined): string {
  return endpoint === undefined ? destination : `${destination} (${endpoint})`;
}

/** One line per event and destination. */
function eventTable(events: readonly FoundEvent[]): string {
  const rows = events.flatMap((event) =>
    (event.deliveries.length === 0 ? [undefined] : event.deliveries).map((delivery) => ({ event, delivery })),
  );
  return table(rows, [
    ['emitted', ({ event }) => when(event.emittedAt)],
    ['id', ({ event }) => event.id],
    ['type', ({ event }) => event.type],
    ['aggregate', ({ event }) => `${event.aggregateType} ${event.aggregateId}`],
    ['destination', ({ delivery }) => delivery?.destination],
    ...unlessEmpty(rows, ['endpoint', ({ delivery }) => delivery?.endpoint]),
    ['state', ({ delivery }) => delivery?.state],
    ['error', ({ delivery }) => delivery?.error],
  ]);
}

function paragraphs(texts: readonly (string | undefined)[]): string {
  return texts.filter(Boolean).join('\n\n');
}

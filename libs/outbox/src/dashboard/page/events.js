// @ts-check
import { get } from './api.js';
import { el } from './dom.js';
import { eventsLink, eventTable, notice } from './event-parts.js';
import { timeline } from './event-timeline.js';
import { moment } from './format.js';
import { nothing } from './table.js';

/** @typedef {import('./event-parts.js').Json<import('../../operations/search/event-views.js').EventPage>} Page */

/** Event search and timelines. */
export const events = {
  title: 'Events',
  filter: {
    verb: 'Search',
    fields: [
      ...['aggregateId', 'aggregateType', 'type', 'state', 'destination', 'endpoint'],
      ...['eventId', 'correlationId', 'causationId', 'emittedAfter', 'emittedBefore'],
    ],
  },
  /** @param {Record<string, string>} query @param {AbortSignal} signal */
  load: ({ show, ...filter }, signal) =>
    show ? get(`events/${encodeURIComponent(show)}`, {}, signal) : get('events', filter, signal),
  /** @param {Page | import('./event-timeline.js').Timeline} found @param {Record<string, string>} query */
  draw: (found, query) => ('events' in found ? results(found, query) : timeline(found)),
};

/** @param {Page} page @param {Record<string, string>} filter */
function results({ events, next, searchedFrom, notes }, filter) {
  const none =
    searchedFrom === undefined
      ? nothing('No events match', 'Ids and types must match exactly. Retention may have removed older events.')
      : nothing(`No events match since ${moment(searchedFrom)}`, 'Continue the search to include earlier events.');
  const more = searchedFrom === undefined ? 'Older events' : 'Continue the search';
  return [
    notice(filter.cause ? [`Showing failures with cause ${filter.cause}.`, ...notes] : notes),
    events.length === 0 ? none : eventTable('Events', events),
    el('div', { class: 'pager' }, next && eventsLink(more, { ...filter, after: next })),
  ];
}

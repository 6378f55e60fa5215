// @ts-check
import { el } from './dom.js';
import { aggregateName, moment } from './format.js';
import { table } from './table.js';

/** @import { ConsumerOutcome, EventState, FoundEvent } from '../../operations/search/event-views.js' */
/**
 * A value of the server after JSON serialization.
 * @template T
 * @typedef {T extends Date | bigint ? string : T extends object ? { [K in keyof T]: Json<T[K]> } : T} Json
 */

/** @type {Record<EventState | 'parked', string>} */
export const STATE_LABELS = {
  scheduled: 'Scheduled',
  canceled: 'Canceled',
  unread: 'Unread',
  pending: 'Pending',
  waiting: 'Waiting',
  'in-flight': 'In flight',
  retrying: 'Retrying',
  dead: 'Dead',
  discarded: 'Discarded',
  delivered: 'Delivered',
  parked: 'Parked',
};

/** @param {EventState | ConsumerOutcome['state']} state */
export const stateTag = (state) =>
  el('span', { class: 'state', 'data-state': state }, state === 'processed' ? 'Processed' : STATE_LABELS[state]);

/** @param {string} at */
export const time = (at) => el('time', { datetime: at, title: at }, moment(at));

/**
 * @param {string} text
 * @param {Record<string, string>} query a search filter, or `show` with an event id
 */
export const eventsLink = (text, query) => el('a', { href: `#events?${new URLSearchParams(query)}` }, text);

/** @param {{ aggregateType: string, aggregateId: string }} event */
export const aggregateLink = ({ aggregateType, aggregateId }) =>
  eventsLink(aggregateName({ aggregateType, aggregateId }), { aggregateType, aggregateId });

/**
 * The label of an endpoint, if there is one, as a link to its undelivered events, and its tenant.
 * @param {{ destination: string, endpoint?: string, tenant?: string }} delivery
 */
export const endpointLink = ({ destination, endpoint, tenant }) =>
  endpoint === undefined
    ? ''
    : el(
        'div',
        { class: 'minor' },
        eventsLink(endpoint, { destination, endpoint }),
        tenant !== undefined && el('div', {}, `Tenant: ${tenant}`),
      );

/** @param {readonly string[]} notes */
export const notice = (notes) => (notes.length === 0 ? '' : el('p', { class: 'notice' }, notes.join(' ')));

/**
 * @param {string} label
 * @param {readonly Json<FoundEvent>[]} events
 */
export function eventTable(label, events) {
  const rows = events.map((event) => [
    time(event.emittedAt),
    el('div', {}, eventsLink(event.type, { show: event.id }), el('div', { class: 'minor' }, event.id)),
    aggregateLink(event),
    el(
      'div',
      { class: 'deliveries' },
      ...event.deliveries.map(({ destination, endpoint, state, error }) =>
        el(
          'div',
          {},
          stateTag(state),
          ` ${destination}`,
          endpointLink({ destination, endpoint }),
          error && el('div', { class: 'minor error-text' }, error),
        ),
      ),
      event.deliveries.length === 0 && event.cancellation && el('div', {}, stateTag('canceled')),
      ...(event.consumers ?? []).filter(({ state }) => state !== 'processed').map(consumerLine),
    ),
  ]);
  return table(label, ['Emitted', 'Event', 'Aggregate', 'Destinations'], rows);
}

/** @param {Json<ConsumerOutcome>} outcome */
function consumerLine({ consumer, state, error }) {
  return el('div', {}, stateTag(state), ` consumer ${consumer}`, el('div', { class: 'minor error-text' }, error));
}

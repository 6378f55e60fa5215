// @ts-check
import { button, el } from './dom.js';
import { deliveryButtons, openCancel } from './event-actions.js';
import { aggregateLink, endpointLink, eventsLink, eventTable, notice, stateTag, time } from './event-parts.js';
import { hiddenPayload } from './payload.js';
import { state as page } from './state.js';
import { facts } from './table.js';

/** @typedef {import('./event-parts.js').Json<import('../../operations/search/event-views.js').EventTimeline>} Timeline */

/** @param {Timeline} event */
export function timeline(event) {
  const { id, correlationId = id, causationId, cancellation } = event;
  /** @type {[string, Node | string | undefined][]} */
  const entries = [
    ['Type', event.type],
    ['Event id', id],
    ['Aggregate', aggregateLink(event)],
    ['Sequence', event.sequence],
    ['Emitted', time(event.emittedAt)],
    ['Was due', cancellation?.dueAt && time(cancellation.dueAt)],
    ['Canceled', cancellation && el('span', {}, time(cancellation.at), ` by ${cancellation.by}`)],
    ['Reason', cancellation?.reason],
    ['Correlation id', eventsLink(correlationId, { correlationId })],
    ['Caused by', causationId && eventsLink(causationId, { show: causationId })],
  ];
  const section = (/** @type {Timeline['deliveries'][number]} */ delivery) => deliverySection(event, delivery);
  return [
    facts(entries),
    el(
      'div',
      { class: 'actions' },
      event.dueAt && button('Cancel event', { class: 'danger-quiet', onclick: () => openCancel(event) }),
    ),
    notice(event.notes),
    el(
      'div',
      {},
      ...event.deliveries.filter(({ state }) => state !== 'delivered').map(section),
      ...event.consumerSteps.filter(({ state }) => state !== 'processed').map(consumerSection),
      ...event.deliveries.filter(({ state }) => state === 'delivered').map(section),
      ...event.consumerSteps.filter(({ state }) => state === 'processed').map(consumerSection),
    ),
    el('h3', {}, 'Caused events'),
    event.caused.length === 0
      ? el('p', { class: 'minor' }, 'None found in this outbox.')
      : eventTable('Caused events', event.caused),
    el('h3', {}, 'Payload and headers'),
    cancellation
      ? el('p', { class: 'minor' }, 'They were deleted with the event.')
      : hiddenPayload(`events/${id}/payload`, 'It may be confidential'),
  ];
}

/**
 * @param {Timeline} event
 * @param {Timeline['deliveries'][number]} delivery
 */
function deliverySection(event, delivery) {
  const { destination, endpoint, state, waitsBehind } = delivery;
  const steps = event.steps.filter((step) => step.destination === destination).map(stepItem);
  return el(
    'section',
    { class: 'timeline', 'aria-label': `Delivery to ${destination}`, 'data-id': destination },
    el(
      'header',
      {},
      el('strong', {}, destination),
      endpointLink({ destination, endpoint }),
      stateTag(state),
      ...deliveryButtons(event, delivery),
      waitsBehind && eventsLink('Show the blocking event', { show: waitsBehind }),
    ),
    el('ol', {}, ...steps),
  );
}

/** @param {Timeline['consumerSteps'][number]} step */
function consumerSection(step) {
  const { consumer, state } = step;
  return el(
    'section',
    { class: 'timeline', 'aria-label': `Consumer ${consumer}` },
    el(
      'header',
      {},
      el('strong', {}, `Consumer ${consumer}`),
      stateTag(state),
      (state === 'parked' || state === 'waiting') &&
        page.hasInbox &&
        el('a', { href: '#inbox' }, 'Show parked messages'),
    ),
    el('ol', {}, stepItem(step)),
  );
}

/** @param {{ at?: string, text: string, error?: string }} step */
function stepItem({ at, text, error }) {
  return el(
    'li',
    {},
    el('span', { class: 'minor' }, at && time(at)),
    el('div', {}, text, error && el('p', { class: 'problem' }, error)),
  );
}

// @ts-check
import { openDeadLetterAction } from './dead-letter-action.js';
import { button, el } from './dom.js';
import { openCancel, openDiscard, openRetry } from './event-actions.js';
import { aggregateLink, endpointLink, eventsLink, eventTable, notice, stateTag, time } from './event-parts.js';
import { hiddenPayload } from './payload.js';
import { state as page } from './state.js';

/** @typedef {import('./event-parts.js').Json<import('../../operations/search/event-views.js').EventTimeline>} Timeline */

/**
 * @param {Timeline} event
 * @param {() => unknown} onDone
 * @returns {(Node | string)[]}
 */
export function timeline(event, onDone) {
  const { id, correlationId = id, causationId, cancellation } = event;
  /** @type {[string, Node | string | undefined][]} */
  const facts = [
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
  const section = (/** @type {Timeline['deliveries'][number]} */ delivery) => deliverySection(event, delivery, onDone);
  const cancel = () => openCancel(event, onDone);
  return [
    el(
      'dl',
      { class: 'facts' },
      ...facts.flatMap(([title, value]) => (value ? [el('dt', {}, title), el('dd', {}, value)] : [])),
    ),
    el(
      'div',
      { class: 'actions' },
      button('Refresh', { onclick: onDone }),
      event.dueAt && button('Cancel event', { class: 'danger-quiet', onclick: cancel }),
    ),
    notice(event.notes),
    ...event.deliveries.filter(({ state }) => state !== 'delivered').map(section),
    ...event.consumerSteps.filter(({ state }) => state !== 'processed').map(consumerSection),
    ...event.deliveries.filter(({ state }) => state === 'delivered').map(section),
    ...event.consumerSteps.filter(({ state }) => state === 'processed').map(consumerSection),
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
 * @param {() => unknown} onDone
 */
function deliverySection(event, { id, destination, endpoint, state, waitsBehind }, onDone) {
  const steps = event.steps.filter((step) => step.destination === destination).map(stepItem);
  return el(
    'section',
    { class: 'timeline', 'aria-label': `Delivery to ${destination}` },
    el(
      'header',
      {},
      el('strong', {}, destination),
      endpointLink({ destination, endpoint }),
      stateTag(state),
      state === 'retrying' &&
        button('Retry now', { onclick: () => openRetry({ eventId: event.id, destination }, onDone) }),
      state === 'dead' && button('Redrive', { onclick: () => openDeadLetterAction('redrive', { ids: [id] }, onDone) }),
      ['pending', 'waiting', 'retrying'].includes(state) &&
        button('Discard', { class: 'danger-quiet', onclick: () => openDiscard(event, destination, onDone) }),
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
      state === 'parked' && page.hasInbox && el('a', { href: '#inbox' }, 'Show parked messages'),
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

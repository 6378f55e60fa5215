// @ts-check
import { get } from './api.js';
import { openDeadLetterAction } from './dead-letter-action.js';
import { button, el } from './dom.js';
import { openParkedRedrive, openRetry } from './event-actions.js';
import { endpointLink, eventsLink, stateTag, time } from './event-parts.js';
import { count, several } from './format.js';
import { nothing, pager, table } from './table.js';

/** @import { ParkedGroup } from '../../brokers/shared/parking/failed-message-store.js' */
/** @import { FailureGroup, UngroupedFailures } from '../../operations/search/event-views.js' */
/** @typedef {import('./event-parts.js').Json<FailureGroup | ParkedGroup>} Group */

const COLUMNS = ['State', 'Destination', 'Cause', { title: 'Events', isNumber: true }, 'Oldest', 'Actions'];

/** Retrying events, dead letters and parked messages, grouped by cause. */
export const failures = {
  title: 'Failures',
  filter: { verb: 'Filter', isFolded: true, fields: ['endpoint'] },
  /** @param {Record<string, string>} query @param {AbortSignal} signal */
  load: (query, signal) => get('events/failures', query, signal),
  /** @param {{ groups: Group[], next?: number, ungrouped?: UngroupedFailures }} found @param {Record<string, string>} query */
  draw({ groups, next, ungrouped }, query) {
    const { endpoint, after } = query;
    const scope = endpoint === undefined ? '' : ' for this endpoint';
    const noGroups =
      ungrouped || after !== undefined ? '' : nothing('No failures', `Nothing is retrying, dead or parked${scope}.`);
    const { inFlight = 0, postponed = 0 } = ungrouped ?? {};
    return [
      groups.length === 0 ? noGroups : table('Failures by cause', COLUMNS, groups.map(row), groups.map(idOf)),
      pager('failures', query, next),
      inFlight > 0 && el('p', {}, `Failed events that are being retried now: ${count(inFlight)}`),
      postponed > 0 && el('p', {}, `Failed events that wait for a failing or busy endpoint: ${count(postponed)}`),
    ];
  },
};

/** @param {Group} group */
function idOf(group) {
  return JSON.stringify([group.state, group.cause, group.state === 'parked' ? group.consumer : filterOf(group)]);
}

/** @param {Group} group */
function row(group) {
  const { state, pattern, example } = group;
  return [
    stateTag(state),
    state === 'parked' ? `consumer ${group.consumer}` : el('div', {}, group.destination, endpointLink(group)),
    el(
      'div',
      {},
      el('div', { class: 'error-text' }, example || 'No error was kept.'),
      state !== 'parked' &&
        group.followers !== undefined &&
        el('div', { class: 'minor' }, `Held back: ${several(group.followers, 'later event')}`),
      group.count > 1 && example !== pattern && el('div', { class: 'minor error-text' }, `Grouped as: ${pattern}`),
    ),
    state === 'parked'
      ? el(
          'a',
          { href: `#inbox?${new URLSearchParams({ consumer: group.consumer, cause: group.cause })}` },
          count(group.count),
        )
      : eventsLink(count(group.count), { state, ...filterOf(group) }),
    time(group.oldest),
    button(state === 'retrying' ? 'Retry now' : 'Redrive', { onclick: () => act(group) }),
  ];
}

/** @param {Group} group */
function act(group) {
  if (group.state === 'parked') return openParkedRedrive(group);
  return group.state === 'dead' ? openDeadLetterAction('redrive', filterOf(group)) : openRetry(filterOf(group));
}

/** @param {{ destination: string, endpoint?: string, cause: string }} group */
function filterOf({ destination, endpoint, cause }) {
  return { destination, ...(endpoint !== undefined && { endpoint }), cause };
}

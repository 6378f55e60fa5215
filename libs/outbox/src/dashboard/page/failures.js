// @ts-check
import { get } from './api.js';
import { openDeadLetterAction } from './dead-letter-action.js';
import { button, el } from './dom.js';
import { openParkedRedrive, openRetry } from './event-actions.js';
import { endpointLink, eventsLink, stateTag, time } from './event-parts.js';
import { FilterForm } from './filter-form.js';
import { count } from './format.js';
import { nothing, table } from './table.js';

/** @import { ParkedGroup } from '../../brokers/shared/parking/failed-message-store.js' */
/** @import { FailureGroup, UngroupedFailures } from '../../operations/search/event-views.js' */
/** @typedef {import('./event-parts.js').Json<FailureGroup | ParkedGroup>} Group */

/** Retrying events, dead letters and parked messages, grouped by cause. */
export class Failures {
  title = 'Failures';
  #onDone;
  #list = el('div', {});
  #form = new FilterForm([['endpoint', 'Endpoint']], 'Filter', () => this.#onDone());

  /** @param {() => unknown} onDone */
  constructor(onDone) {
    this.#onDone = onDone;
    this.element = el(
      'div',
      {},
      this.#form.element,
      this.#list,
      el('div', { class: 'actions' }, button('Refresh', { onclick: onDone })),
    );
  }

  async refresh() {
    const filter = this.#form.read();
    /** @type {{ groups: Group[], hasMore: boolean, ungrouped?: UngroupedFailures }} */
    const { groups, hasMore, ungrouped } = await get('events/failures', filter);
    const scope = filter.endpoint === undefined ? '' : ' for this endpoint';
    const columns = ['State', 'Destination', 'Cause', { title: 'Events', isNumber: true }, 'Oldest', 'Actions'];
    const noGroups = ungrouped ? '' : nothing('No failures', `Nothing is retrying, dead or parked${scope}.`);
    this.#list.replaceChildren(
      groups.length === 0
        ? noGroups
        : table(
            'Failures by cause',
            columns,
            groups.map((group) => this.#row(group)),
          ),
      hasMore ? el('p', { class: 'minor' }, 'Only the largest groups are shown.') : '',
      ungrouped?.inFlight ? el('p', {}, `Failed events that are being retried now: ${count(ungrouped.inFlight)}`) : '',
      ungrouped?.postponed
        ? el('p', {}, `Failed events that wait for a failing or busy endpoint: ${count(ungrouped.postponed)}`)
        : '',
    );
  }

  /** @param {Group} group */
  #row(group) {
    const { state, pattern, example } = group;
    return {
      cells: [
        stateTag(state),
        state === 'parked' ? `consumer ${group.consumer}` : el('div', {}, group.destination, endpointLink(group)),
        el(
          'div',
          {},
          el('div', { class: 'error-text' }, example || 'No error was kept.'),
          group.count > 1 && example !== pattern && el('div', { class: 'minor error-text' }, `Grouped as: ${pattern}`),
        ),
        state === 'parked'
          ? el('a', { href: '#inbox' }, count(group.count))
          : eventsLink(count(group.count), { state, ...filterOf(group) }),
        time(group.oldest),
        button(state === 'retrying' ? 'Retry now' : 'Redrive', { onclick: () => this.#act(group) }),
      ],
    };
  }

  /** @param {Group} group */
  #act(group) {
    if (group.state === 'parked') return openParkedRedrive(group, this.#onDone);
    const filter = filterOf(group);
    return group.state === 'dead'
      ? openDeadLetterAction('redrive', filter, this.#onDone)
      : openRetry(filter, this.#onDone);
  }
}

/** @param {{ destination: string, endpoint?: string, cause: string }} group */
function filterOf({ destination, endpoint, cause }) {
  return { destination, ...(endpoint !== undefined && { endpoint }), cause };
}

// @ts-check
import { get } from './api.js';
import { el } from './dom.js';
import { eventsLink, eventTable, notice } from './event-parts.js';
import { timeline } from './event-timeline.js';
import { FilterForm } from './filter-form.js';
import { nothing } from './table.js';

/** Event search and timelines. The URL holds the whole state, so every view can be linked. */
export class Events {
  title = 'Events';
  #onDone;
  #request = 0;
  #found = el('div', {});
  #form = new FilterForm(
    [
      ['aggregateId', 'Aggregate id'],
      ['aggregateType', 'Aggregate type'],
      ['type', 'Event type'],
      ['state', 'State'],
      ['destination', 'Destination'],
      ['endpoint', 'Endpoint'],
      ['eventId', 'Event id'],
      ['correlationId', 'Correlation id'],
      ['causationId', 'Causation id'],
      ['emittedAfter', 'Emitted from'],
      ['emittedBefore', 'Emitted before'],
    ],
    'Search',
    () => this.#submit(),
  );

  /** @param {() => unknown} onDone */
  constructor(onDone) {
    this.#onDone = onDone;
    this.element = el('div', {}, this.#form.element, this.#found);
  }

  async refresh() {
    const { show, ...filter } = Object.fromEntries(new URLSearchParams(location.hash.replace(/^[^?]*/, '')));
    const request = ++this.#request;
    this.#form.element.hidden = Boolean(show);
    this.#form.write(filter);
    this.#found.replaceChildren(el('p', { class: 'minor', role: 'status' }, 'Loading …'));
    const loading = show
      ? get(`events/${encodeURIComponent(show)}`).then((event) => timeline(event, this.#onDone))
      : results(filter);
    const nodes = await loading.catch((error) => [el('p', { class: 'problem', role: 'alert' }, error.message)]);
    // A slow search must not replace a later one.
    if (request === this.#request) this.#found.replaceChildren(...nodes);
  }

  /** @returns {Promise<void>} */
  #submit() {
    const hash = `#events?${new URLSearchParams(this.#form.read())}`;
    if (hash !== location.hash) history.pushState(null, '', hash);
    return this.refresh();
  }
}

/** @param {Record<string, string>} filter */
async function results(filter) {
  /** @type {import('./event-parts.js').Json<import('../../../store/search/event-views.js').EventPage>} */
  const { events, next, notes } = await get('events', filter);
  return [
    notice(filter.cause ? [`Showing failures with cause ${filter.cause}.`, ...notes] : notes),
    events.length === 0
      ? nothing('No events match', 'Ids and types must match exactly. Retention may have removed older events.')
      : eventTable('Events', events),
    el('div', { class: 'pager' }, next && eventsLink('Older events', { ...filter, after: next })),
  ];
}

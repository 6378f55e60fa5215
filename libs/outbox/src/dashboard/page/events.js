// @ts-check
import { get } from './api.js';
import { el, setText } from './dom.js';
import { eventsLink, eventTable, notice } from './event-parts.js';
import { timeline } from './event-timeline.js';
import { FilterForm, inWords } from './filter-form.js';
import { moment } from './format.js';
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
  #summary = el('summary', {});
  #formBox = el('details', { class: 'filter-box' }, this.#summary, this.#form.element);

  /** @param {() => unknown} onDone */
  constructor(onDone) {
    this.#onDone = onDone;
    this.element = el('div', {}, this.#formBox, this.#found);
  }

  async refresh() {
    const { show, ...filter } = Object.fromEntries(new URLSearchParams(location.hash.replace(/^[^?]*/, '')));
    const request = ++this.#request;
    this.#form.write(filter);
    const conditions = inWords(this.#form.read());
    setText(this.#summary, `Filter${conditions}`);
    this.#formBox.hidden = Boolean(show);
    // On a phone, the form would push the results off the screen.
    this.#formBox.open = conditions === '' || !matchMedia('(max-width: 700px)').matches;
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
  /** @type {import('./event-parts.js').Json<import('../../operations/search/event-views.js').EventPage>} */
  const { events, next, searchedFrom, notes } = await get('events', filter);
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

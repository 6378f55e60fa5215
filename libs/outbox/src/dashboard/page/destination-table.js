// @ts-check
import { DestinationRow, NUMBER_COLUMNS } from './destination-row.js';
import { el, setText } from './dom.js';
import { count, several } from './format.js';
import { WORDS, WORST_FIRST } from './signs.js';
import { nothing } from './table.js';

/** @import { Figures, History } from './destination-row.js' */

const BY_NAME = new Intl.Collator('en', { numeric: true });

/** All destinations, the unhealthy ones first. Rows are made once and then only changed, so they stay open and keep the focus. */
export class DestinationTable {
  /** @type {Map<string, DestinationRow>} in the order of the table */
  #rows = new Map();
  /** @type {readonly Figures[]} */
  #destinations = [];
  #filter = el('input', {
    type: 'search',
    'aria-label': 'Filter destinations',
    placeholder: 'Name or status',
    autocomplete: 'off',
    oninput: () => this.#applyFilter(),
  });
  #total = el('h3', {}, 'Destinations');
  #head = el(
    'thead',
    { role: 'rowgroup' },
    el(
      'tr',
      { role: 'row' },
      header('Destination'),
      header('Status'),
      header('Details'),
      ...NUMBER_COLUMNS.map(({ title }) => header(title, 'number')),
    ),
  );
  #table = el('table', { role: 'table', class: 'destinations', 'aria-label': 'Destinations' }, this.#head);
  #empty = el('div', {});
  element = el('div', {}, el('div', { class: 'table-title' }, this.#total, this.#filter), this.#table, this.#empty);

  /**
   * @param {readonly Figures[]} destinations
   * @param {History} history
   */
  show(destinations, history) {
    this.#destinations = destinations;
    this.#arrange(destinations.toSorted(worstFirst).map(({ name }) => name));
    for (const figures of destinations) this.#rows.get(figures.name)?.show(figures, history);
    this.#applyFilter();
  }

  /** @param {readonly string[]} names */
  #arrange(names) {
    if (names.join('\n') === [...this.#rows.keys()].join('\n')) return;
    const focused = document.activeElement;
    this.#rows = new Map(names.map((name) => [name, this.#rows.get(name) ?? new DestinationRow(name)]));
    this.#table.replaceChildren(this.#head, ...[...this.#rows.values()].map(({ element }) => element));
    // A row that moves loses the focus.
    if (focused instanceof HTMLElement && this.#table.contains(focused)) focused.focus({ preventScroll: true });
  }

  #applyFilter() {
    const text = this.#filter.value.trim().toLowerCase();
    const matching = this.#destinations.filter(({ name, status }) => matches(text, name, WORDS[status]));
    const names = new Set(matching.map(({ name }) => name));
    for (const [name, { element }] of this.#rows) element.hidden = !names.has(name);
    const all = several(this.#rows.size, 'destination');
    setText(this.#total, text === '' ? all : `${count(names.size)} of ${all}`);
    this.#table.hidden = names.size === 0;
    this.#empty.replaceChildren(names.size === 0 ? this.#whyEmpty() : '');
  }

  #whyEmpty() {
    return this.#rows.size === 0
      ? nothing('No destination yet', 'Emit an event, or start a dispatcher.')
      : nothing('No destination matches', 'Type a part of a name, or a status such as "unhealthy" or "paused".');
  }
}

/**
 * @param {string} text in lower case
 * @param {string} name
 * @param {string} status
 */
function matches(text, name, status) {
  if (text === 'unhealthy' && status !== WORDS.healthy) return true;
  return name.toLowerCase().includes(text) || status.toLowerCase().startsWith(text);
}

/**
 * @param {Figures} one
 * @param {Figures} other
 */
function worstFirst(one, other) {
  return WORST_FIRST.indexOf(one.status) - WORST_FIRST.indexOf(other.status) || BY_NAME.compare(one.name, other.name);
}

/**
 * @param {string} title
 * @param {string} [className]
 */
function header(title, className) {
  return el('th', { role: 'columnheader', scope: 'col', class: className }, title);
}

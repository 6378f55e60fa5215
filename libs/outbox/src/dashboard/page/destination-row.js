// @ts-check
import { causeOf } from './cause.js';
import { destinationCard } from './destination-card.js';
import { button, el, setText, update } from './dom.js';
import { briefDuration, count } from './format.js';
import { drawSign, sign, WORDS } from './signs.js';

/** @typedef {import('./event-parts.js').Json<import('../dashboard-figures.js').DestinationFigures>} Figures */
/** @typedef {{ samples: readonly import('../dashboard-history.js').Sample[], nowMs: number }} History */

/** @type {{ title: string, text: (figures: Figures) => string, isDetail?: boolean }[]} */
export const NUMBER_COLUMNS = [
  // The API's `pending` includes `retrying`.
  { title: 'Pending', text: ({ pending, retrying }) => count(pending - retrying) },
  { title: 'Retrying', text: ({ retrying }) => count(retrying) },
  { title: 'Dead', text: ({ dead }) => count(dead) },
  {
    title: 'Oldest',
    text: ({ oldestUndeliveredMs }) => (oldestUndeliveredMs === undefined ? '–' : briefDuration(oldestUndeliveredMs)),
    isDetail: true,
  },
];

/** One line of the table, and below it the destination's card while it is open. A closed row draws no charts. */
export class DestinationRow {
  #shape = sign('unknown');
  #word = el('strong', {});
  #why = el('div', { class: 'why' });
  #numbers = NUMBER_COLUMNS.map((column) => ({
    column,
    cell: el('td', { role: 'cell', class: column.isDetail ? 'number detail' : 'number', 'data-label': column.title }),
  }));
  #details = el('td', { role: 'cell', colspan: 3 + NUMBER_COLUMNS.length });
  #detailsRow = el('tr', { role: 'row', class: 'opened', hidden: true }, this.#details);
  #opener;
  /** @type {{ figures: Figures, history: History } | undefined} */
  #last;

  /** @param {string} name */
  constructor(name) {
    // Its click reaches the row, so the keyboard works too.
    this.#opener = button(name, { class: 'opener', 'aria-expanded': 'false' });
    const line = el(
      'tr',
      { role: 'row', class: 'line', onclick: () => this.#toggle() },
      el('td', { role: 'cell' }, this.#opener),
      el('td', { role: 'cell' }, el('span', { class: 'status' }, this.#shape, this.#word)),
      el('td', { role: 'cell', class: 'reason' }, this.#why),
      ...this.#numbers.map(({ cell }) => cell),
    );
    this.element = el('tbody', { role: 'rowgroup' }, line, this.#detailsRow);
  }

  /**
   * @param {Figures} figures
   * @param {History} history
   */
  show(figures, history) {
    this.#last = { figures, history };
    if (this.element.dataset.status !== figures.status) {
      this.element.dataset.status = figures.status;
      drawSign(this.#shape, figures.status);
    }
    this.element.classList.toggle('calm', figures.status === 'healthy' && figures.retrying === 0);
    setText(this.#word, WORDS[figures.status]);
    update(this.#why, causeOf(figures));
    for (const { column, cell } of this.#numbers) {
      const text = column.text(figures);
      setText(cell, text);
      cell.classList.toggle('zero', text === '0' || text === '–');
    }
    update(this.#details, [!this.#detailsRow.hidden && destinationCard(figures, history)]);
  }

  #toggle() {
    this.#detailsRow.hidden = !this.#detailsRow.hidden;
    this.#opener.setAttribute('aria-expanded', String(!this.#detailsRow.hidden));
    if (this.#last !== undefined) this.show(this.#last.figures, this.#last.history);
  }
}

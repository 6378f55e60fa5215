// @ts-check
import { el, setText } from './dom.js';
import { count } from './format.js';

/** @import { OverviewData } from './overview.js' */

/** Where the server stops counting. */
const MOST_COUNTED = 10_000;

/** The totals of the overview. Each links to its list. */
export class CountLinks {
  #scheduled = new CountLink('Scheduled', 'unknown');
  #retrying = new CountLink('Retrying', 'lagging');
  #dead = new CountLink('Dead', 'failing');
  #parked = new CountLink('Parked', 'failing');
  element = el(
    'div',
    { class: 'counts', role: 'group', 'aria-label': 'Totals' },
    ...[this.#scheduled, this.#retrying, this.#dead, this.#parked].map(({ element }) => element),
  );

  /** @param {OverviewData} overview */
  show({ counts: { scheduled, retrying, dead, parked }, hasInbox }) {
    this.#scheduled.show(scheduled, '#events?state=scheduled', MOST_COUNTED);
    this.#retrying.show(retrying, '#events?state=retrying');
    this.#dead.show(dead, '#dead-letters');
    if (hasInbox) this.#parked.show(parked, '#inbox');
    else this.#parked.show(parked, '#events?state=parked', MOST_COUNTED);
    this.#parked.element.hidden = !hasInbox && parked === undefined;
  }
}

class CountLink {
  #number = el('span', { class: 'big' }, '–');
  #status;

  /**
   * @param {string} title
   * @param {string} status whose color a count above zero has
   */
  constructor(title, status) {
    this.#status = status;
    this.element = el('a', { class: 'count' }, this.#number, ' ', el('span', {}, title));
  }

  /**
   * @param {number | undefined} total
   * @param {string} href
   * @param {number} [most] a total that stands for that many or more
   */
  show(total, href, most) {
    setText(this.#number, total === undefined ? '?' : `${count(total)}${total === most ? '+' : ''}`);
    this.element.href = href;
    this.element.title = total === undefined ? 'This count could not be read.' : '';
    this.element.dataset.status = total ? this.#status : 'unknown';
  }
}

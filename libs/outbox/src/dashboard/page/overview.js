// @ts-check
import { get } from './api.js';
import { DestinationTable } from './destination-table.js';
import { el, setText } from './dom.js';
import { count, several } from './format.js';
import { countDead, headline, relayLine } from './sentences.js';
import { drawSign } from './signs.js';
import { state } from './state.js';

/** @import { RelayHealth } from '../../wal/relay-state.js' */
/** @import { DashboardCounts } from '../dashboard-figures.js' */
/** @import { Sample } from '../dashboard-history.js' */
/** @import { Figures } from './destination-row.js' */
/**
 * @typedef {object} OverviewData
 * @property {string} at
 * @property {boolean} hasInbox
 * @property {Figures[]} destinations
 * @property {DashboardCounts} counts
 * @property {RelayHealth} [relay]
 * @property {string} [database]
 */

const KEPT_MS = 3_600_000;

/** The first tab: the totals and the destinations. */
export class Overview {
  title = 'Overview';
  #counts = new CountLinks();
  #destinations;
  /** @type {Sample[]} */
  #samples = [];

  /** @param {() => unknown} onDone */
  constructor(onDone) {
    this.#destinations = new DestinationTable(onDone);
    this.element = el('div', {}, this.#counts.element, this.#destinations.element);
  }

  /** Runs whichever tab is open, because the headline and the other tabs depend on it. */
  async load() {
    /** @type {[OverviewData, { samples: Sample[] }]} */
    const [overview, { samples }] = await Promise.all([
      get('overview'),
      get('history', { after: this.#samples.at(-1)?.atMs ?? 0 }),
    ]);
    Object.assign(state, { operator: undefined, replay: undefined }, overview);
    const nowMs = new Date(overview.at).getTime();
    this.#samples = [...this.#samples, ...samples].filter(({ atMs }) => atMs > nowMs - KEPT_MS);
    showHeadline(overview);
    this.#counts.show(overview);
    this.#destinations.show(overview.destinations, { samples: this.#samples, nowMs });
  }
}

/**
 * Fills in the top of the page, which every tab has: the headline, the WAL relay and a problem with the database.
 * @param {OverviewData} overview
 */
function showHeadline(overview) {
  const { relay, database } = overview;
  const [status, title, summary] = overallStatus(overview);
  const verdict = part('verdict');
  if (verdict.dataset.status !== status) {
    verdict.dataset.status = status;
    drawSign(verdict.querySelector('.sign'), status);
  }
  setText(part('headline'), title);
  setText(part('summary'), summary);
  document.title = `${title} · Outbox`;
  showLine('relay', relay && relayLine(relay));
  showLine('database', database && `Database problem: ${database}`);
}

/**
 * Healthy destinations do not mean that all is well.
 * @param {OverviewData} overview
 * @returns {[status: string, title: string, summary: string]}
 */
function overallStatus({ destinations, relay, database, counts: { parked = 0 } }) {
  const [status = 'unknown', title = '', summary = ''] = headline(destinations, relay);
  const isCalm = status === 'healthy' || status === 'unknown';
  if (database !== undefined) return [isCalm ? 'degraded' : status, 'The database needs attention', summary];
  if (isCalm && parked > 0) return ['degraded', `${several(parked, 'message')} parked`, summary];
  return [status, title, summary];
}

/**
 * @param {string} id
 * @param {string | undefined} text
 */
function showLine(id, text) {
  part(id).hidden = text === undefined;
  setText(part(id), text ?? '');
}

/** @param {string} id */
function part(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id)); // index.html has each of them
}

/** Where the server stops counting. */
const MOST_COUNTED = 10_000;

/** The totals of the overview. Each links to its list. */
class CountLinks {
  #scheduled = new CountLink('Scheduled', 'unknown');
  #retrying = new CountLink('Retrying', 'lagging');
  #dead = new CountLink('Dead', 'failing');
  #kept = new CountLink('Kept for customers', 'unknown');
  #parked = new CountLink('Parked', 'failing');
  element = el(
    'div',
    { class: 'counts', role: 'group', 'aria-label': 'Totals' },
    ...[this.#scheduled, this.#retrying, this.#dead, this.#kept, this.#parked].map(({ element }) => element),
  );

  /** @param {OverviewData} overview */
  show({ counts: { scheduled, retrying, parked }, destinations, hasInbox }) {
    const { own, ofCustomers } = countDead(destinations);
    this.#scheduled.show(scheduled, '#events?state=scheduled', MOST_COUNTED);
    this.#retrying.show(retrying, '#events?state=retrying');
    this.#dead.show(own, '#dead-letters');
    this.#kept.show(ofCustomers, '#dead-letters');
    this.#kept.element.hidden = ofCustomers === 0;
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

// @ts-check
import { get } from './api.js';
import { CountLinks } from './count-links.js';
import { DestinationTable } from './destination-table.js';
import { el } from './dom.js';
import { state } from './state.js';
import { showVerdict } from './verdict.js';

/** @import { RelayHealth } from '../../wal/relay-health.js' */
/** @import { DashboardCounts } from '../dashboard-counts.js' */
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

  /** Runs whichever tab is open, because the verdict and the other tabs depend on it. */
  async load() {
    /** @type {[OverviewData, { samples: Sample[] }]} */
    const [overview, { samples }] = await Promise.all([
      get('overview'),
      get('history', { after: this.#samples.at(-1)?.atMs ?? 0 }),
    ]);
    Object.assign(state, { operator: undefined, replay: undefined }, overview);
    const nowMs = new Date(overview.at).getTime();
    this.#samples = [...this.#samples, ...samples].filter(({ atMs }) => atMs > nowMs - KEPT_MS);
    showVerdict(overview);
    this.#counts.show(overview);
    this.#destinations.show(overview.destinations, { samples: this.#samples, nowMs });
  }
}

// @ts-check
import { get } from './api.js';
import { DestinationTable } from './destination-table.js';
import { el, setText } from './dom.js';
import { count, moment, several } from './format.js';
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
 * @property {string} [inboxBlockage]
 */

const KEPT_MS = 3_600_000;

/** Where the server stops counting. */
const MOST_COUNTED = 10_000;

const table = new DestinationTable();
/** @type {Sample[]} */
let samples = [];

/** @param {AbortSignal} signal @returns {Promise<OverviewData>} */
export async function loadOverview(signal) {
  const after = samples.at(-1)?.atMs ?? 0;
  const [overview, history] = await Promise.all([get('overview', {}, signal), get('history', { after }, signal)]);
  samples = [...samples, ...history.samples].filter(({ atMs }) => atMs > Date.parse(overview.at) - KEPT_MS);
  return overview;
}

/**
 * Returns the first tab, and fills in the top of the page, which every tab has.
 * @param {OverviewData} overview
 */
export function drawOverview(overview) {
  const { at, destinations, relay, database } = overview;
  Object.assign(state, { operator: undefined, replay: undefined }, overview);
  showHeadline(...overallStatus(overview));
  showLine('relay', relay && relayLine(relay));
  showLine('database', database && `Database problem: ${database}`);
  showLine('freshness', `as of ${moment(at)}`);
  table.show(destinations, { samples, nowMs: Date.parse(at) });
  return [totals(overview), blockage(overview), table.element];
}

/** @param {string} why */
export function showUnknown(why) {
  showHeadline('unknown', 'Delivery status is unknown', why);
  for (const id of ['relay', 'database', 'freshness']) showLine(id, undefined);
}

/** @param {string} status @param {string} title @param {string} summary */
function showHeadline(status, title, summary) {
  part('verdict').dataset.status = status;
  drawSign(part('verdict').querySelector('.sign'), status);
  showLine('headline', title);
  showLine('summary', summary);
  document.title = `${title} · Outbox`;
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

/** @param {OverviewData} overview */
function blockage({ inboxBlockage }) {
  const link = el('a', { href: '#blocked-aggregates' }, 'Show blocked aggregates');
  return inboxBlockage === undefined ? '' : el('p', { class: 'notice' }, `${inboxBlockage} `, link);
}

/** Each total links to its list. @param {OverviewData} overview */
function totals({ counts: { scheduled, retrying, parked }, destinations, hasInbox }) {
  const { own, ofCustomers } = countDead(destinations);
  return el(
    'div',
    { class: 'counts', role: 'group', 'aria-label': 'Totals' },
    countLink('Scheduled', 'unknown', scheduled, '#events?state=scheduled', MOST_COUNTED),
    countLink('Retrying', 'lagging', retrying, '#events?state=retrying'),
    countLink('Dead', 'failing', own, '#dead-letters'),
    ofCustomers > 0 && countLink('Kept for customers', 'unknown', ofCustomers, '#dead-letters'),
    hasInbox
      ? countLink('Parked', 'failing', parked, '#inbox')
      : parked !== undefined && countLink('Parked', 'failing', parked, '#events?state=parked', MOST_COUNTED),
  );
}

/**
 * @param {string} title
 * @param {string} status whose color a count above zero has
 * @param {number | undefined} total
 * @param {string} href
 * @param {number} [most] a total that stands for that many or more
 */
function countLink(title, status, total, href, most) {
  const hint = total === undefined && 'This count could not be read.';
  return el(
    'a',
    { class: 'count', href, title: hint, 'data-status': total ? status : 'unknown' },
    el('span', { class: 'big' }, total === undefined ? '?' : `${count(total)}${total === most ? '+' : ''}`),
    ' ',
    el('span', {}, title),
  );
}

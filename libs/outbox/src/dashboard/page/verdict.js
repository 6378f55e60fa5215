// @ts-check
import { setText } from './dom.js';
import { several } from './format.js';
import { headline, relayLine } from './sentences.js';
import { drawSign } from './signs.js';

/** @import { OverviewData } from './overview.js' */

/**
 * Fills in the top of the page, which every tab has: the headline, the WAL relay and a problem with the database.
 * @param {OverviewData} overview
 */
export function showVerdict(overview) {
  const { relay, database } = overview;
  const [status, title, summary] = verdictOf(overview);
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
function verdictOf({ destinations, relay, database, counts: { parked = 0 } }) {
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

import { get } from './api.js';
import { el } from './dom.js';
import { aggregateLink, eventsLink, time } from './event-parts.js';
import { count } from './format.js';
import { nothing, pager, table } from './table.js';

const COLUMNS = ['Time', 'Operator', 'Action', 'Reason', 'Details', { title: 'Affected', isNumber: true }];

/** Who changed what by hand, and why. */
export const auditLog = {
  title: 'Audit log',
  load: (query, signal) => get('operations', query, signal),
  draw: ({ operations, next }, query) => [
    operations.length === 0
      ? nothing('The audit log is empty', 'Operator actions are recorded here with a name and a reason.')
      : table('Audit log', COLUMNS, operations.map(row)),
    pager('changes', query, next),
  ],
};

function row({ at, by, action, reason, deliveries = [], summary, affected }) {
  const details = el(
    'div',
    {},
    ...deliveries.map(deliveryLine),
    el('div', { class: 'minor error-text', title: summary }, summary),
  );
  return [time(at), by, action, reason, details, count(affected)];
}

function deliveryLine(delivery) {
  const { eventId, type, destination } = delivery;
  const event = type === undefined ? [eventId] : [eventsLink(type, { show: eventId }), ' of ', aggregateLink(delivery)];
  return el('div', {}, ...event, ` for ${destination}`);
}

import { openAction } from './action-dialog.js';
import { get, post } from './api.js';
import { button, el } from './dom.js';
import { deliveryButtons } from './event-actions.js';
import { aggregateLink, eventsLink } from './event-parts.js';
import { count, moment, several } from './format.js';
import { parkedTable } from './inbox.js';
import { nothing, table } from './table.js';

const COLUMNS = ['Aggregate', 'Destination', { title: 'Waiting', isNumber: true }, 'Blocked by', 'Error', 'Actions'];

/** Aggregates whose events wait for one of them. */
export const blockedKeys = {
  title: 'Blocked aggregates',
  load: (_query, signal) => get('blocked-keys', {}, signal),
  draw: ({ blockedKeys: keys, hasMore, blockedByParked }) => {
    const ofInbox = inboxSection(blockedByParked);
    if (keys.length + ofInbox.length === 0)
      return [
        nothing(
          'No aggregate is blocked',
          'An aggregate appears here when one of its events fails and blocks the later ones.',
        ),
      ];
    return [
      keys.length > 0 && table('Blocked aggregates', COLUMNS, keys.map(row), keys.map(idOf)),
      hasMore && el('p', { class: 'minor' }, 'The oldest 100 are shown.'),
      ...ofInbox,
    ];
  },
};

function inboxSection(found) {
  if (found === 'unknown')
    return [el('p', { class: 'notice' }, 'The inbox could not be read, so its blocked aggregates are not shown.')];
  if (!found?.total) return [];
  return [
    el('h3', {}, 'Blocked by a parked message'),
    parkedTable('Blocked by a parked message', found.holders),
    found.total > found.holders.length && el('p', { class: 'minor' }, 'The oldest 100 are shown.'),
  ];
}

const idOf = ({ heldBy }) => heldBy.id;

function row(key) {
  const { aggregateType, aggregateId, destination, followers, heldBy } = key;
  const { id, eventId, type = 'event' } = heldBy;
  const event = { id: eventId, type, aggregateType, aggregateId };
  const isDead = heldBy.state === 'dead';
  const canRelease = (isDead || heldBy.isDeferred) && aggregateId !== undefined;
  const label = `Release ${aggregateType} ${aggregateId}`;
  return [
    aggregateId === undefined ? 'Unknown' : aggregateLink(key),
    destination,
    count(followers),
    eventsLink(isDead ? `dead letter ${id}` : `retry at ${moment(heldBy.availableAt)}`, { show: eventId }),
    el('div', { class: 'error-text' }, heldBy.error ?? ''),
    el(
      'div',
      { class: 'row-acts' },
      ...deliveryButtons(event, { id, destination, state: isDead ? 'dead' : 'retrying' }),
      canRelease && button('Release', { class: 'danger-quiet', 'aria-label': label, onclick: () => openRelease(key) }),
    ),
  ];
}

function openRelease({ destination, aggregateType, aggregateId, followers, heldBy }) {
  openAction({
    title: 'Release a blocked aggregate',
    verb: 'Release',
    isDangerous: true,
    describe: async () => ({
      lines: [
        `${several(followers, 'event')} of ${aggregateType} ${aggregateId} will be delivered to ${destination}, in order.`,
        heldBy.isDeferred
          ? `The deferred event ${heldBy.eventId} is still retried, and arrives out of order.`
          : `Dead letter ${heldBy.id} is kept. If you redrive it later, it arrives out of order. To preserve the order, redrive or discard it instead.`,
      ],
    }),
    perform: async (change) => {
      await post('blocked-keys/release', { destination, aggregateType, aggregateId, ...change });
      return `${aggregateType} ${aggregateId} released.`;
    },
  });
}

import { openAction } from './action-dialog.js';
import { get, post } from './api.js';
import { button, el } from './dom.js';
import { deliveryButtons } from './event-actions.js';
import { aggregateLink, eventsLink } from './event-parts.js';
import { aggregateName, count, moment, several } from './format.js';
import { parkedTable } from './inbox.js';
import { emptyList, pager, table } from './table.js';

const COLUMNS = ['Aggregate', 'Destination', { title: 'Waiting', isNumber: true }, 'Blocked by', 'Error', 'Actions'];

/** Aggregates whose events wait for one of them. */
export const blockedKeys = {
  title: 'Blocked aggregates',
  filter: { verb: 'Filter', isFolded: true, fields: ['destination', 'aggregateType', 'aggregateId'] },
  load: (query, signal) => get('blocked-keys', query, signal),
  draw: ({ blockedKeys: keys, next, blockedByParked }, query) => {
    const ofInbox = inboxSection(blockedByParked);
    const explanation = 'An aggregate appears here when one of its events fails and blocks the later ones.';
    return [
      keys.length + ofInbox.length === 0 && emptyList(query, 'No aggregate is blocked', explanation),
      keys.length > 0 && table('Blocked aggregates', COLUMNS, keys.map(row), keys.map(idOf)),
      pager('blocked-aggregates', query, next),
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
    found.holders.length > 0 && parkedTable('Blocked by a parked message', found.holders),
    found.total > found.holders.length &&
      el(
        'p',
        { class: 'minor' },
        'Only the oldest 100 were read. ',
        el('a', { href: '#inbox' }, 'Show all parked messages'),
      ),
  ];
}

const idOf = ({ heldBy }) => heldBy.id;

function row(key) {
  const { aggregateType, aggregateId, destination, followers, heldBy } = key;
  const { id, eventId, type = 'event' } = heldBy;
  const event = { id: eventId, type, aggregateType, aggregateId };
  const isDead = heldBy.state === 'dead';
  const canRelease = (isDead || heldBy.isDeferred) && aggregateId !== undefined;
  const label = `Release ${aggregateName(key)}`;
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
  const name = aggregateName({ aggregateType, aggregateId });
  openAction({
    title: 'Release a blocked aggregate',
    verb: 'Release',
    isDangerous: true,
    describe: () => ({
      lines: [
        `${several(followers, 'event')} of ${name} will be delivered to ${destination}, in order.`,
        heldBy.isDeferred
          ? `The deferred event ${heldBy.eventId} is still retried, and arrives out of order.`
          : `Dead letter ${heldBy.id} is kept. If you redrive it later, it arrives out of order. To preserve the order, redrive it now instead.`,
      ],
    }),
    perform: async (change) => {
      await post('blocked-keys/release', { destination, aggregateType, aggregateId, heldBy: heldBy.id, ...change });
      return `${name} released.`;
    },
  });
}

import { get } from './api.js';
import { openDialog } from './dialog.js';
import { button, el } from './dom.js';
import { time } from './event-parts.js';
import { aggregateName, count, several } from './format.js';
import { openParkedAction } from './parked-action.js';
import { hiddenPayload } from './payload.js';
import { emptyList, facts, nothing, pager, table } from './table.js';

const number = (title) => ({ title, isNumber: true });
const CONSUMER_COLUMNS = ['Consumer', ...['Processed in 5 min', 'Failing', 'Parked', 'Waiting'].map(number)];
const PARKED_COLUMNS = ['Id', 'Consumer', 'Event', 'Aggregate', 'Error', number('Attempts'), 'Parked', 'Actions'];

/** What this application consumes. With `heldBy`, the messages that wait behind that one. */
export const inbox = {
  title: 'Inbox',
  filter: { verb: 'Filter', isFolded: true, fields: ['consumer'] },
  load: (query, signal) => get('inbox', query, signal),
  draw: ({ consumers, parked, next }, query) => [
    ...(query.heldBy === undefined ? everything(consumers, parked, query) : followersOf(query.heldBy, parked)),
    pager('inbox', query, next),
  ],
};

function everything(consumers, parked, query) {
  return [
    consumers.length === 0
      ? nothing(
          'No recent activity',
          'Consumers appear when they have processed an event within the last five minutes, or when a message has failed.',
        )
      : table(
          'Consumers',
          CONSUMER_COLUMNS,
          consumers.map((one) => [
            one.consumer,
            ...[one.processed, one.failing, one.parked, one.waiting].map((total) => count(total)),
          ]),
        ),
    el('h3', {}, 'Parked messages'),
    parked.length === 0
      ? emptyList(
          query,
          'No message is parked',
          'A broker message is parked when its handler has failed too many times.',
        )
      : parkedTable('Parked messages', parked),
  ];
}

function followersOf(id, messages) {
  return [
    el('p', {}, el('a', { href: '#inbox' }, 'Show parked messages')),
    el('h3', {}, `Waiting behind message ${id}`),
    messages.length === 0
      ? nothing('Nothing waits', 'The message may have been redriven, released or discarded.')
      : parkedTable('Waiting messages', messages),
  ];
}

export function parkedTable(label, messages) {
  return table(label, PARKED_COLUMNS, messages.map(row), messages.map(idOf));
}

const idOf = ({ id }) => id;

function row(message) {
  const { id, consumer, eventType, messageId, error, attempts, parkedAt, followers, heldBy } = message;
  const isFollower = heldBy !== undefined && attempts === 0;
  const action = (verb, style) =>
    button(verb, {
      class: style,
      'aria-label': `${verb} ${isFollower ? 'waiting' : 'parked'} message ${id}`,
      onclick: () => openParkedAction(verb, message),
    });
  return [
    button(id, { class: 'link', 'aria-label': `Show parked message ${id}`, onclick: () => show(message) }),
    consumer,
    el('div', {}, eventType ?? '?', el('div', { class: 'minor' }, messageId)),
    aggregateCell(message),
    isFollower
      ? el('span', { class: 'state', 'data-state': 'waiting' }, 'Waiting')
      : el('div', { class: 'error-text' }, error),
    count(attempts),
    time(parkedAt),
    el(
      'div',
      { class: 'row-acts' },
      !isFollower && action('Redrive'),
      followers !== undefined && action('Release', 'danger-quiet'),
      action('Discard', 'danger-quiet'),
    ),
  ];
}

function aggregateCell({ id, aggregateType, aggregateId, followers, heldBy }) {
  const waiting = `${count(followers ?? 0)} waiting`;
  return el(
    'div',
    {},
    aggregateId === undefined ? 'Unknown' : aggregateName({ aggregateType, aggregateId }),
    followers !== undefined &&
      el(
        'div',
        { class: 'minor' },
        'Blocked, ',
        followers === 0 ? waiting : el('a', { href: `#inbox?heldBy=${id}` }, waiting),
      ),
    heldBy !== undefined && el('div', { class: 'minor' }, `Blocked by message ${heldBy}`),
  );
}

function show({ id, source, contentType, error, bytes }) {
  const { body } = openDialog(`Parked message ${id}`, { wide: true });
  body.append(
    facts([
      ['From', source],
      ['Content type', contentType],
      ['Error', error],
    ]),
    hiddenPayload(`inbox/parked/${encodeURIComponent(id)}/body`, several(bytes, 'byte')),
  );
}

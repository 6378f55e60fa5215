import { openAction, outOfOrderChoice } from './action-dialog.js';
import { get, post } from './api.js';
import { openDialog } from './dialog.js';
import { button, el } from './dom.js';
import { count, moment, several } from './format.js';
import { hiddenPayload } from './payload.js';
import { facts, nothing, table } from './table.js';

const number = (title) => ({ title, isNumber: true });
const CONSUMER_COLUMNS = ['Consumer', ...['Processed in 5 min', 'Failing', 'Parked'].map(number)];
const PARKED_COLUMNS = ['Id', 'Consumer', 'Event', 'Error', number('Attempts'), 'Parked', 'Actions'];

/** What this application consumes. */
export const inbox = {
  title: 'Inbox',
  load: (_query, signal) => get('inbox', {}, signal),
  draw: ({ consumers, parked, hasMore }) => [
    consumers.length === 0
      ? nothing(
          'No recent activity',
          'Consumers appear when they have processed an event within the last five minutes, or when a message has failed.',
        )
      : table(
          'Consumers',
          CONSUMER_COLUMNS,
          consumers.map((one) => [one.consumer, count(one.processed), count(one.failing), count(one.parked)]),
        ),
    el('h3', {}, 'Parked messages'),
    parked.length === 0
      ? nothing('No message is parked', 'A broker message is parked when its handler has failed too many times.')
      : table('Parked messages', PARKED_COLUMNS, parked.map(row), parked.map(idOf)),
    hasMore && el('p', { class: 'minor' }, 'The oldest 100 are shown.'),
  ],
};

const idOf = ({ id }) => id;

function row(message) {
  const { id, consumer, eventType, messageId, error, attempts, parkedAt } = message;
  const action = (verb, style) =>
    button(verb, {
      class: style,
      'aria-label': `${verb} parked message ${id}`,
      onclick: () => act(verb.toLowerCase(), message),
    });
  return [
    button(id, { class: 'link', 'aria-label': `Show parked message ${id}`, onclick: () => show(message) }),
    consumer,
    el('div', {}, eventType ?? '?', el('div', { class: 'minor' }, messageId)),
    el('div', { class: 'error-text' }, error),
    count(attempts),
    moment(parkedAt),
    el('div', { class: 'row-acts' }, action('Redrive'), action('Discard', 'danger-quiet')),
  ];
}

function act(verb, { id, consumer, eventType }) {
  const isRedrive = verb === 'redrive';
  const outOfOrder = outOfOrderChoice();
  openAction({
    title: `${isRedrive ? 'Redrive' : 'Discard'} parked message ${id}`,
    verb: isRedrive ? 'Redrive' : 'Discard',
    isDangerous: !isRedrive,
    fields: isRedrive ? [outOfOrder.field] : [],
    describe: async () => ({
      lines: [
        isRedrive
          ? `Message ${id} (${eventType ?? '?'}) will be processed by "${consumer}" now, in this process.`
          : `Message ${id} (${eventType ?? '?'}) will be deleted permanently; "${consumer}" will never process it.`,
      ],
    }),
    perform: async (change) => {
      const done = await post(`inbox/${verb}`, { ids: [id], ...change, allowOutOfOrder: outOfOrder.value() });
      if (!isRedrive) return `Message ${id} was discarded.`;
      return done.count > 0 ? `Message ${id} was processed.` : `Message ${id} has failed again and stays parked.`;
    },
  });
}

function show({ id, source, contentType, error, bodyBytes }) {
  const { body } = openDialog(`Parked message ${id}`, { wide: true });
  body.append(
    facts([
      ['From', source],
      ['Content type', contentType],
      ['Error', error],
    ]),
    hiddenPayload(`inbox/parked/${encodeURIComponent(id)}/body`, several(bodyBytes, 'byte')),
  );
}

import { get } from './api.js';
import { openDeadLetterAction } from './dead-letter-action.js';
import { openDeadLetter } from './dead-letter-details.js';
import { button, el, update } from './dom.js';
import { aggregateLink, endpointLink, eventsLink, time } from './event-parts.js';
import { count } from './format.js';
import { emptyList, pager, table } from './table.js';

const COLUMNS = ['Id', 'Destination', 'Event', 'Aggregate', 'Error', { title: 'Attempts', isNumber: true }, 'Queued'];

const EXPLANATION = 'An event appears here when its last attempt fails or a destination rejects it permanently.';

/** The selected ids. They stay selected for as long as they are listed. */
let chosen = [];

/** What was given up: a page at a time, and what to do about it. */
export const deadLetters = {
  title: 'Dead letters',
  filter: {
    verb: 'Filter',
    isFolded: true,
    fields: ['destination', 'endpoint', 'type', 'aggregateType', 'aggregateId', 'createdAfter', 'createdBefore'],
  },
  load: (query, signal) => get('dead-letters', query, signal),
  draw: (found, query) => [el('div', { id: 'dead-letter-list' }, ...parts(found, query))],
};

function parts(found, query) {
  const { after: _after, ...filter } = query;
  const isFiltered = Object.keys(filter).length > 0;
  const ids = found.deadLetters.map(({ id }) => id);
  chosen = chosen.filter((id) => ids.includes(id));
  if (ids.length === 0) return [emptyList(query, 'No dead letters', EXPLANATION), pager('dead-letters', query)];
  const box = (label, some) =>
    el('input', {
      type: 'checkbox',
      'aria-label': label,
      checked: some.every((id) => chosen.includes(id)),
      onchange: ({ target }) => {
        chosen = ids.filter((id) => (some.includes(id) ? target.checked : chosen.includes(id)));
        update(document.getElementById('dead-letter-list'), parts(found, query));
      },
    });
  return [
    el(
      'div',
      { class: 'actions', role: 'group', 'aria-label': 'Dead letter actions' },
      ...actions(`selected (${count(chosen.length)})`, { ids: chosen }, { disabled: chosen.length === 0 }),
      ...actions('all that match', filter, !isFiltered && { disabled: true, title: 'Filter the list first.' }),
    ),
    table(
      'Dead letters',
      [{ title: 'Select', node: box('Select all on this page', ids) }, ...COLUMNS],
      found.deadLetters.map((letter) => [box(`Select dead letter ${letter.id}`, [letter.id]), ...cells(letter)]),
      ids,
    ),
    pager('dead-letters', query, found.next),
  ];
}

function actions(what, filter, attributes) {
  const open = (verb) => () => openDeadLetterAction(verb, filter);
  return [
    button(`Redrive ${what}`, { ...attributes, onclick: open('redrive') }),
    button(`Discard ${what}`, { ...attributes, class: 'danger-quiet', onclick: open('discard') }),
  ];
}

function cells(letter) {
  const { id, destination, type, eventId, aggregateId, blocksKey, error = '', attempts, createdAt } = letter;
  const aggregate = aggregateId === undefined ? 'Unknown' : aggregateLink(letter);
  return [
    button(id, { class: 'link', 'aria-label': `Show dead letter ${id}`, onclick: () => openDeadLetter(id) }),
    el('div', {}, destination, endpointLink(letter)),
    type === undefined ? 'No longer in the log' : eventsLink(type, { show: eventId }),
    el('div', {}, aggregate, ' ', blocksKey && el('span', { class: 'tag' }, 'blocked')),
    el('div', { class: 'error-text' }, error),
    count(attempts),
    time(createdAt),
  ];
}

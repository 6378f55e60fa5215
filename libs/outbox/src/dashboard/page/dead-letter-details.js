import { get } from './api.js';
import { openDeadLetterAction } from './dead-letter-action.js';
import { openDialog } from './dialog.js';
import { button, el } from './dom.js';
import { time } from './event-parts.js';
import { aggregateName, count, moment, several } from './format.js';
import { LiveView } from './live-view.js';
import { hiddenPayload } from './payload.js';
import { facts, table } from './table.js';

/** One dead letter with what was tried. */
export function openDeadLetter(id) {
  const { body, close } = openDialog(`Dead letter ${id}`, { wide: true });
  const view = new LiveView({
    load: (signal) => get(`dead-letters/${encodeURIComponent(id)}`, {}, signal),
    draw: (letter) => [el('div', { class: 'stack' }, ...parts(letter), decisions(id, close))],
  });
  body.append(view.element);
  view.refresh();
}

function parts(letter) {
  return [
    facts(factsOf(letter)),
    el('h3', {}, 'Attempts'),
    letter.history.length === 0
      ? el('p', { class: 'minor' }, 'No history was kept.')
      : table('History of attempts', ['Time', 'Result', 'Error'], letter.history.map(entry)),
    el('h3', {}, 'Payload and headers'),
    letter.payloadCharacters === undefined
      ? el('p', { class: 'minor' }, 'The event is no longer in the event log.')
      : hiddenPayload(
          `dead-letters/${encodeURIComponent(letter.id)}/payload`,
          `${several(letter.payloadCharacters, 'character')} of JSON`,
        ),
  ];
}

function factsOf(letter) {
  const { destination, type, eventId, sequence, emittedAt, attempts, error } = letter;
  return [
    ['Destination', destination],
    ['Endpoint', letter.endpoint],
    ['Tenant', letter.tenant],
    ['Event', `${type ?? '?'}  ${eventId}`],
    ['Aggregate', `${aggregateName(letter)}${sequence === undefined ? '' : `, sequence ${sequence}`}`],
    ['Emitted', emittedAt === undefined ? '?' : moment(emittedAt)],
    ['Attempts', count(attempts)],
    ['Blocks', letter.blocksKey ? `${several(letter.followers, 'event')} of the same aggregate` : 'nothing'],
    ['Last error', error ?? ''],
  ];
}

function entry({ at, attempt, error, redrivenBy }) {
  return [time(at), attempt === undefined ? `redriven by ${redrivenBy}` : `attempt ${attempt} failed`, error ?? ''];
}

function decisions(id, close) {
  const decide = (verb) => () => {
    close();
    openDeadLetterAction(verb, { ids: [id] });
  };
  return el(
    'footer',
    {},
    button('Discard …', { class: 'danger-quiet', onclick: decide('discard') }),
    button('Redrive …', { class: 'primary', onclick: decide('redrive') }),
  );
}

import { button, el, field } from './dom.js';
import { STATE_LABELS } from './event-parts.js';
import { state } from './state.js';

const TIME_FIELD = /(Before|After)$/;

/** Fields of a filter; what is empty does not count. */
export class FilterForm {
  #inputs = new Map();

  /**
   * @param {[name: string, label: string][]} fields `destination` becomes a list, names that end in Before or After a time
   * @param {string} verb the word on the button
   * @param {() => unknown} onSubmit
   */
  constructor(fields, verb, onSubmit) {
    for (const [name, label] of fields) this.#inputs.set(name, [label, inputFor(name)]);
    this.element = el(
      'form',
      {
        class: 'filter',
        onsubmit: (event) => {
          event.preventDefault();
          onSubmit();
        },
      },
      ...[...this.#inputs.values()].map(([label, input]) => field(label, input)),
      el(
        'div',
        { class: 'filter-buttons' },
        button(verb, { type: 'submit', class: 'primary' }),
        button('Clear', {
          class: 'quiet',
          onclick: () => {
            this.write({});
            onSubmit();
          },
        }),
      ),
    );
  }

  /** @param {Record<string, string>} filter as `read` returns it */
  write(filter) {
    for (const [name, [, input]] of this.#inputs) {
      const value = filter[name] ?? '';
      if (TIME_FIELD.test(name)) showTime(input, value);
      else input.value = value;
      // A link may name a destination that has been removed since.
      if (input.tagName === 'SELECT' && input.value !== value)
        input.append(el('option', { value, selected: true }, value));
    }
  }

  /** @returns {Record<string, string>} times in UTC */
  read() {
    const given = [...this.#inputs].flatMap(([name, [, input]]) => {
      const text = input.value.trim();
      if (text === '') return [];
      return [[name, input.type === 'datetime-local' ? new Date(text).toISOString() : text]];
    });
    return Object.fromEntries(given);
  }
}

/** A linked time that the picker would change, such as "2h ago", stays text for the server to parse. */
function showTime(input, text) {
  const local = localTime(text);
  const fits = text === '' || new Date(local).toJSON() === text.replace(/(:\d\d)Z$/, '$1.000Z');
  input.type = fits ? 'datetime-local' : 'text';
  input.value = fits ? local : text;
  input.setCustomValidity('');
}

function rejectSkippedTime(input) {
  const isSkipped = input.type === 'datetime-local' && !localTime(input.value).startsWith(input.value);
  input.setCustomValidity(isSkipped ? 'This local time does not exist. Check for a daylight saving change.' : '');
}

function localTime(text) {
  const date = new Date(text);
  return new Date(date - date.getTimezoneOffset() * 60_000).toJSON()?.slice(0, -1) ?? '';
}

function inputFor(name) {
  if (name === 'state') {
    const options = Object.entries(STATE_LABELS).map(([value, label]) => el('option', { value }, label));
    return el('select', { name }, el('option', { value: '' }, 'all'), ...options);
  }
  if (name === 'destination') {
    const options = state.destinations.map((one) => el('option', { value: one.name }, one.name));
    return el('select', { name }, el('option', { value: '' }, 'all'), ...options);
  }
  const isTime = TIME_FIELD.test(name);
  return el('input', {
    name,
    type: isTime ? 'datetime-local' : 'text',
    maxlength: isTime ? undefined : 255,
    step: isTime ? 'any' : undefined,
    ...(isTime && { oninput: ({ target }) => rejectSkippedTime(target) }),
    autocomplete: 'off',
  });
}

/** Words for a filter, for the sentence that says what a change would reach. */
export function inWords(filter) {
  const words = Object.entries(filter).map(([name, value]) => `${LABELS[name] ?? name} ${value}`);
  return words.length === 0 ? '' : ` with ${words.join(', ')}`;
}

const LABELS = {
  destination: 'destination',
  type: 'type',
  aggregateType: 'aggregate',
  aggregateId: 'aggregate id',
  createdAfter: 'queued from',
  createdBefore: 'queued before',
  emittedAfter: 'emitted from',
  emittedBefore: 'emitted before',
};

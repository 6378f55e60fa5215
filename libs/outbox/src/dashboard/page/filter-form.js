import { button, el, field } from './dom.js';
import { STATE_LABELS } from './event-parts.js';
import { exactly } from './format.js';
import { state } from './state.js';

const TIME_FIELD = /(Before|After)$/;

const LABELS = {
  destination: 'Destination',
  consumer: 'Consumer',
  endpoint: 'Endpoint',
  state: 'State',
  type: 'Event type',
  eventId: 'Event id',
  eventIds: 'Event ids',
  aggregateType: 'Aggregate type',
  aggregateId: 'Aggregate id',
  correlationId: 'Correlation id',
  causationId: 'Causation id',
  createdAfter: 'Queued from',
  createdBefore: 'Queued before',
  emittedAfter: 'Emitted from',
  emittedBefore: 'Emitted before',
  includeDiscarded: 'Discarded events',
};

const CHOICES = {
  state: { '': 'all', ...STATE_LABELS },
  destination: { '': 'all' },
  includeDiscarded: { '': 'only by event id', true: 'included' },
};

/** Fields of a filter; what is empty does not count. */
export class FilterForm {
  #inputs;
  #summary = el('summary', {});

  /** @param {{ fields: string[], verb: string, isFolded?: boolean }} filter `verb` is the word on the button */
  constructor({ fields, verb, isFolded = false }, query, { onEdit, onSubmit }) {
    this.#inputs = new Map(fields.map((name) => [name, inputFor(name)]));
    const apply = (filter) => {
      this.#write(filter);
      onSubmit(filter);
    };
    const form = el(
      'form',
      {
        class: 'filter',
        oninput: onEdit,
        onsubmit: (event) => {
          event.preventDefault();
          apply(this.#read());
        },
      },
      ...[...this.#inputs].map(([name, input]) => field(LABELS[name], input)),
      el(
        'div',
        { class: 'filter-buttons' },
        button(verb, { type: 'submit', class: 'primary' }),
        button('Clear', { class: 'quiet', onclick: () => apply({}) }),
      ),
    );
    this.offerDestinations();
    this.#write(query);
    // On a phone, the form would push the results off the screen.
    const open = inWords(this.#read()) === '' ? !isFolded : !matchMedia('(max-width: 700px)').matches;
    this.element = el('details', { class: 'filter-box', open }, this.#summary, form);
  }

  offerDestinations() {
    const select = this.#inputs.get('destination');
    if (select !== undefined) for (const { name } of state.destinations) offer(select, name);
  }

  #write(filter) {
    for (const [name, input] of this.#inputs) {
      const value = filter[name] ?? '';
      // A link may name a destination that has been removed since.
      if (name in CHOICES) offer(input, value);
      if (TIME_FIELD.test(name)) showTime(input, value);
      else input.value = value;
    }
    this.#summary.textContent = `Filter${inWords(this.#read())}`;
  }

  /** @returns {Record<string, string>} times in UTC */
  #read() {
    const given = [...this.#inputs].flatMap(([name, input]) => {
      // Whitespace can be part of an id.
      const text = input.value;
      if (text.trim() === '') return [];
      return [[name, input.type === 'datetime-local' ? new Date(text).toISOString() : text]];
    });
    return Object.fromEntries(given);
  }
}

function offer(select, value) {
  if (![...select.options].some((option) => option.value === value)) select.append(el('option', { value }, value));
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
  if (name in CHOICES)
    return el(
      'select',
      { name },
      ...Object.entries(CHOICES[name]).map(([value, label]) => el('option', { value }, label)),
    );
  const isTime = TIME_FIELD.test(name);
  return el('input', {
    name,
    type: isTime ? 'datetime-local' : 'text',
    maxlength: isTime || name === 'eventIds' ? undefined : 255,
    step: isTime ? 'any' : undefined,
    ...(isTime && { oninput: ({ target }) => rejectSkippedTime(target) }),
    autocomplete: 'off',
  });
}

/** Words for a filter, for the sentence that says what a change would reach. */
export function inWords(filter) {
  const words = Object.entries(filter).map(
    ([name, value]) =>
      `${LABELS[name]?.toLowerCase() ?? name} ${name === 'includeDiscarded' ? 'included' : exactly(String(value))}`,
  );
  return words.length === 0 ? '' : ` with ${words.join(', ')}`;
}

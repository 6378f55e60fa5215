import { openAction, repairChoices } from './action-dialog.js';
import { post } from './api.js';
import { el, field } from './dom.js';
import { inWords } from './filter-form.js';
import { several } from './format.js';

const RATES = [
  ['', 'all at once'],
  ['1', '1 per second'],
  ['10', '10 per second'],
  ['100', '100 per second'],
];

/** Says how many dead letters a change reaches, and makes it. @param {'redrive' | 'discard'} verb */
export function openDeadLetterAction(verb, filter, subject = '') {
  const isRedrive = verb === 'redrive';
  const pace = el('select', { name: 'perSecond' }, ...RATES.map(([value, words]) => el('option', { value }, words)));
  const choices = repairChoices();
  openAction({
    title: isRedrive ? 'Redrive dead letters' : 'Discard dead letters',
    verb: isRedrive ? 'Redrive' : 'Discard',
    isDangerous: !isRedrive,
    fields: isRedrive ? [field('Rate', pace), ...choices.fields] : [],
    preview: (signal) => post('dead-letters/count', filter, signal),
    describe: (preview) => {
      const reached = isRedrive ? choices.applyTo(preview) : discarding(preview);
      const what = filter.ids === undefined ? inWords(filter) : filter.ids.length === 1 ? ` (${filter.ids[0]})` : '';
      return {
        ...reached,
        lines: [
          el(
            'p',
            {},
            isRedrive ? 'This redrives ' : 'This permanently discards ',
            el('strong', {}, several(reached.count, 'dead letter')),
            `${what}${subject && `: ${subject}`}.`,
          ),
          isRedrive
            ? 'Event ids stay the same and attempts restart. A blocked aggregate resumes in order.'
            : 'The events stay in the log. Blocked aggregates resume without them.',
        ],
      };
    },
    perform: async (change, described) => {
      const perSecond = isRedrive && pace.value !== '' ? Number(pace.value) : undefined;
      const done = await post(`dead-letters/${verb}`, { ...filter, ...change, ...described.request, perSecond });
      return `${several(done.count, 'dead letter')} ${isRedrive ? 'redriven' : 'discarded'}. ${done.leftOut ?? ''}`.trim();
    },
  });
}

function discarding({ count, digest, discardWarning }) {
  return { count, isPossible: count > 0, warning: discardWarning, request: { atMost: count, digest } };
}

import { openAction, outOfOrderChoice, repeatsChoice } from './action-dialog.js';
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
  const outOfOrder = outOfOrderChoice();
  const repeats = repeatsChoice();
  openAction({
    title: isRedrive ? 'Redrive dead letters' : 'Discard dead letters',
    verb: isRedrive ? 'Redrive' : 'Discard',
    isDangerous: !isRedrive,
    fields: isRedrive ? [field('Rate', pace), outOfOrder.field, repeats.field] : [],
    describe: async (signal) => {
      const reached = await post('dead-letters/count', filter, signal);
      const what = filter.ids === undefined ? inWords(filter) : filter.ids.length === 1 ? ` (${filter.ids[0]})` : '';
      return {
        count: reached.count,
        digest: reached.digest,
        warning: isRedrive ? [reached.repeats, reached.leftOut].filter(Boolean).join(' ') : reached.discardWarning,
        isPossible: reached.count > 0,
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
      const done = await post(`dead-letters/${verb}`, {
        ...filter,
        ...change,
        atMost: described.count,
        digest: described.digest,
        perSecond,
        allowOutOfOrder: outOfOrder.value(),
        allowRepeats: repeats.value(),
      });
      return `${several(done.count, 'dead letter')} ${isRedrive ? 'redriven' : 'discarded'}. ${done.leftOut ?? ''}`.trim();
    },
  });
}

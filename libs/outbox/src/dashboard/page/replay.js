import { openAction, repairChoices } from './action-dialog.js';
import { announce, reportFailure } from './announce.js';
import { post } from './api.js';
import { button, el, field, update } from './dom.js';
import { inWords } from './filter-form.js';
import { count, moment, several } from './format.js';
import { state } from './state.js';
import { nothing, table } from './table.js';

const COLUMNS = ['Destination', { title: 'Events', isNumber: true }, 'Oldest', 'Newest', 'Actions'];
const LEAD =
  'Sends delivered events again with their original ids. A consumer with an inbox skips those that are still in its dedupe window.';

const progress = el('div', { role: 'status' });

/** Sends delivered events again: first what it would be, then why, then it. */
export const replay = {
  title: 'Replay',
  lead: el('div', {}, el('p', { class: 'lead' }, LEAD), progress),
  filter: {
    verb: 'Preview',
    fields: [
      'destination',
      'type',
      'aggregateType',
      'aggregateId',
      'eventIds',
      'emittedAfter',
      'emittedBefore',
      'includeDiscarded',
    ],
  },
  load: async (query, signal) =>
    Object.keys(query).some((name) => name !== 'includeDiscarded') && post('replay/count', filterOf(query), signal),
  draw(preview, query) {
    if (!preview)
      return [nothing('Specify at least one condition', 'An empty filter would select every delivered event.')];
    const { destinations, discarded, refusal, leftOut } = preview;
    if (destinations.length === 0) return [nothing('Nothing matches', whyEmpty(discarded))];
    const rows = destinations.map((one) => [
      one.destination,
      count(one.count),
      moment(one.oldest),
      moment(one.newest),
      button(`Replay ${several(one.count, 'event')} …`, {
        class: 'danger-quiet',
        'aria-label': `Replay ${several(one.count, 'event')} to ${one.destination}`,
        onclick: () => openReplay({ ...filterOf(query), destination: one.destination }),
      }),
    ]);
    return [
      refusal && el('p', { class: 'notice' }, `${refusal} Choose a destination.`),
      leftOut && el('p', { class: 'notice' }, leftOut),
      table('Replay preview', COLUMNS, rows),
    ];
  },
};

function filterOf({ includeDiscarded, ...filter }) {
  return { ...filter, ...(includeDiscarded === 'true' && { includeDiscarded: true }) };
}

function whyEmpty(discarded) {
  return discarded > 0
    ? `The filter matches only ${several(discarded, 'discarded event')}. To replay discarded events, include them in the filter.`
    : 'No delivered event matches the filter. Redrive a dead letter instead. To send a destination events that it never had, use a backfill.';
}

export function showReplayProgress() {
  if (state.replay === undefined) return update(progress, []);
  const { queued, total, by, reason, error, state: phase } = state.replay;
  const text = `Replay ${phase}: ${count(queued)} of ${count(total)} queued, by ${by}: ${reason}${error === undefined ? '' : `. ${error}`}`;
  const bar = el('progress', { max: total, value: queued, 'aria-label': 'Queued' });
  update(progress, [
    el('div', { class: 'notice' }, el('p', {}, text), bar, phase === 'running' && button('Stop', { onclick: stop })),
  ]);
}

function stop() {
  post('replay/stop', {}).then(
    () => announce('The replay will stop after the current batch.'),
    (error) => reportFailure('Stop the replay', error),
  );
}

function openReplay(filter) {
  const pace = el('input', { name: 'perSecond', type: 'number', min: 1, max: 10_000, value: 100, required: true });
  const choices = repairChoices();
  openAction({
    title: 'Replay delivered events',
    verb: 'Replay',
    isDangerous: true,
    fields: [field('Events per second', pace), ...choices.fields],
    preview: (signal) => post('replay/preview', filter, signal),
    describe: (preview) => {
      const { count: total, isPossible, warning, request } = choices.applyTo(preview);
      return {
        isPossible,
        request: { ...preview.selection, ...request },
        warning: [warning, preview.olderData, preview.warning].filter(Boolean).join(' '),
        lines: [
          el('p', {}, 'This sends ', el('strong', {}, several(total, 'event')), ` again${inWords(filter)}.`),
          preview.effect,
        ],
      };
    },
    perform: async (change, described) => {
      const { replay: run, leftOut = '' } = await post('replay', {
        ...described.request,
        ...change,
        perSecond: Number(pace.value),
      });
      // Clears the preview, which would offer the same events again.
      if (location.hash.startsWith('#replay')) location.hash = 'replay';
      const said =
        run.state === 'done'
          ? `${several(run.queued, 'event')} queued again.`
          : `The replay of ${several(run.total, 'event')} has started.`;
      return `${said} ${leftOut}`.trim();
    },
  });
}

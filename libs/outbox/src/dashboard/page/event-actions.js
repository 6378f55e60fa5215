// @ts-check
import { openAction } from './action-dialog.js';
import { post } from './api.js';
import { openDeadLetterAction } from './dead-letter-action.js';
import { button, el } from './dom.js';
import { aggregateName, count, several } from './format.js';
import { followersRun, followersToRun } from './sentences.js';

/**
 * What an operator can do with a delivery in its state.
 * @param {{ id: string, type: string, aggregateType?: string, aggregateId?: string }} event
 * @param {{ id?: string, destination: string, state: string }} delivery
 */
export function deliveryButtons(event, { id, destination, state }) {
  const discard = (/** @type {() => void} */ onclick) => button('Discard', { class: 'danger-quiet', onclick });
  // A refresh can move a row just before the click, so the dialog says which one it was.
  const subject = `${event.type} of ${aggregateName(event)} for ${destination}`;
  const replay = `#replay?${new URLSearchParams({ eventIds: event.id, destination })}`;
  return [
    state === 'retrying' && button('Retry now', { onclick: () => openRetry({ eventId: event.id, destination }) }),
    ['pending', 'waiting', 'retrying'].includes(state) && discard(() => openDiscard(event.id, destination, subject)),
    state === 'dead' && button('Redrive', { onclick: () => openDeadLetterAction('redrive', { ids: [id] }, subject) }),
    state === 'dead' && discard(() => openDeadLetterAction('discard', { ids: [id] }, subject)),
    ['delivered', 'discarded'].includes(state) && el('a', { href: replay }, 'Replay this event'),
  ];
}

/** @param {import('../../operations/search/event-views.js').RetryFilter} filter */
export function openRetry(filter) {
  /** @type {string[][]} */
  let batches = [];
  let retried = 0;
  openAction({
    title: 'Retry now',
    verb: 'Retry now',
    preview: (signal) => post('events/retry/count', filter, signal),
    describe: (preview) => {
      batches = preview.batches;
      return {
        isPossible: preview.count > 0,
        lines: [
          `This ends the backoff of ${several(preview.count, 'event')} for ${filter.endpoint ?? filter.destination}.`,
          'The retry counts as an attempt. An event that fails its last attempt becomes a dead letter.',
        ],
      };
    },
    perform: async (change) => {
      /** @type {{ destination: string, reason: string }[]} */
      let holds = [];
      // After an error, confirming again continues with the request that failed.
      for (; batches.length > 0; batches.shift()) {
        const done = await post('events/retry', { ...filter, confirmedIds: batches[0], ...change });
        retried += done.count;
        holds = done.holds ?? [];
      }
      if (retried === 0) return 'The events are no longer retrying, so none was changed.';
      const reasons = holds.map(({ destination, reason }) => ` Nothing is sent while ${destination} is ${reason}.`);
      return `${several(retried, 'event')} due now.${reasons.join('')}`;
    },
  });
}

/** @param {string} id @param {string} destination @param {string} subject */
function openDiscard(id, destination, subject) {
  openAction({
    title: 'Discard a pending event',
    verb: 'Discard',
    isDangerous: true,
    describe: () => ({
      lines: [
        `This discards ${subject} (${id}).`,
        'The event stays in the log. Later events of its aggregate continue without it.',
      ],
    }),
    perform: async (change) => {
      await post('events/discard', { eventId: id, destination, ...change });
      return 'Event discarded.';
    },
  });
}

/** @param {{ id: string, type: string }} event */
export function openCancel({ id, type }) {
  openAction({
    title: 'Cancel a scheduled event',
    verb: 'Cancel event',
    isDangerous: true,
    describe: () => ({
      lines: [`This deletes ${type} ${id}. No destination will receive it.`],
    }),
    perform: async (change) => {
      await post('events/cancel', { eventId: id, ...change });
      return 'Event canceled.';
    },
  });
}

/** @param {{ consumer: string, cause: string }} group */
export function openParkedRedrive({ consumer, cause }) {
  /** @type {string[][]} */
  let batches = [];
  let [processed, failed, leftOut] = [0, 0, 0];
  const followers = { processed: 0, failed: 0, waiting: 0 };
  openAction({
    title: 'Redrive parked messages',
    verb: 'Redrive',
    preview: (signal) => post('inbox/preview', { consumer, cause }, signal),
    describe: (selected) => {
      ({ batches, leftOut } = selected);
      const total = batches.flat().length;
      return {
        isPossible: total > 0,
        warning: leftOutText(leftOut),
        lines: [
          `"${consumer}" processes ${several(total, 'message')} now, in this process.`,
          ...followersToRun(selected.followers),
        ],
      };
    },
    perform: async (change) => {
      // After an error, confirming again continues with the request that failed.
      for (; batches.length > 0; batches.shift()) {
        const done = await post('inbox/redrive', { ids: batches[0], ...change });
        processed += done.count;
        failed += done.failed;
        leftOut += done.leftOut ?? 0;
        followers.processed += done.followers?.processed ?? 0;
        followers.failed += done.followers?.failed ?? 0;
        followers.waiting += done.followers?.waiting ?? 0;
      }
      return `${processed} processed, ${failed} failed again.${followersRun(followers)}${leftOutText(leftOut)}`;
    },
  });
}

/** @param {number} total */
function leftOutText(total) {
  return total === 0
    ? ''
    : ` ${count(total)} left out to keep the order. Redrive them one by one in the Inbox tab to see why.`;
}

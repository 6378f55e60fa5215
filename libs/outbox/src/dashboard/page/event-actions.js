// @ts-check
import { openAction } from './action-dialog.js';
import { post } from './api.js';
import { openDeadLetterAction } from './dead-letter-action.js';
import { button, el } from './dom.js';
import { count, several } from './format.js';
import { followersRun, followersToRun } from './sentences.js';

/**
 * What an operator can do with a delivery in its state.
 * @param {{ id: string, type: string, aggregateType?: string, aggregateId?: string }} event
 * @param {{ id?: string, destination: string, state: string }} delivery
 */
export function deliveryButtons(event, { id, destination, state }) {
  const discard = (/** @type {() => void} */ onclick) => button('Discard', { class: 'danger-quiet', onclick });
  // A refresh can move a row just before the click, so the dialog says which one it was.
  const { type, aggregateType = '?', aggregateId = '?' } = event;
  const subject = `${type} of ${aggregateType} ${aggregateId} for ${destination}`;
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
  openAction({
    title: 'Retry now',
    verb: 'Retry now',
    describe: async () => {
      const { count } = await post('events/retry/count', filter);
      return {
        isPossible: count > 0,
        lines: [
          `This ends the backoff of ${several(count, 'event')} for ${filter.endpoint ?? filter.destination}.`,
          'The retry counts as an attempt. An event that fails its last attempt becomes a dead letter.',
        ],
      };
    },
    perform: async (change) => {
      /** @type {{ count: number, holds?: { destination: string, reason: string }[] }} */
      const { count, holds = [] } = await post('events/retry', { ...filter, ...change });
      const reasons = holds.map(({ destination, reason }) => ` Nothing is sent while ${destination} is ${reason}.`);
      return `${several(count, 'event')} due now.${reasons.join('')}`;
    },
  });
}

/** @param {string} id @param {string} destination @param {string} subject */
function openDiscard(id, destination, subject) {
  openAction({
    title: 'Discard a pending event',
    verb: 'Discard',
    isDangerous: true,
    describe: async () => ({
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
    describe: async () => ({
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
  /** @type {string[]} */
  let ids = [];
  let idsPerRequest = 0;
  let [processed, failed, leftOut] = [0, 0, 0];
  const followers = { processed: 0, failed: 0, waiting: 0 };
  openAction({
    title: 'Redrive parked messages',
    verb: 'Redrive',
    describe: async () => {
      const selected = await post('inbox/preview', { consumer, cause });
      ids = [...selected.ids, ...selected.laterIds];
      idsPerRequest = selected.ids.length;
      return {
        isPossible: ids.length > 0,
        lines: [
          `"${consumer}" processes ${several(ids.length, 'message')} now, in this process.`,
          ...followersToRun(selected.followers),
        ],
      };
    },
    perform: async (change) => {
      // After an error, confirming again continues with the request that failed.
      for (; ids.length > 0; ids = ids.slice(idsPerRequest)) {
        const done = await post('inbox/redrive', { ids: ids.slice(0, idsPerRequest), ...change });
        processed += done.count;
        failed += done.failed;
        leftOut += done.leftOut ?? 0;
        followers.processed += done.followers?.processed ?? 0;
        followers.failed += done.followers?.failed ?? 0;
        followers.waiting += done.followers?.waiting ?? 0;
      }
      const notRun =
        leftOut === 0
          ? ''
          : ` ${count(leftOut)} left out to keep the order. Redrive them one by one in the Inbox tab to see why.`;
      return `${processed} processed, ${failed} failed again.${followersRun(followers)}${notRun}`;
    },
  });
}

import { openAction, outOfOrderChoice } from './action-dialog.js';
import { post } from './api.js';
import { followersRun, followersToRun } from './sentences.js';

/** Says what a change of one parked message does, and makes it. @param {'Redrive' | 'Release' | 'Discard'} verb */
export function openParkedAction(verb, message) {
  const { id, consumer, eventType } = message;
  const isRedrive = verb === 'Redrive';
  const outOfOrder = outOfOrderChoice();
  const effect = {
    Redrive: `will be processed by "${consumer}" now, in this process.`,
    Release:
      'is kept, and later events of its aggregate pass it. If you redrive it later, it is out of order. To preserve the order, redrive or discard it instead.',
    Discard: `will be deleted permanently; "${consumer}" will never process it.`,
  }[verb];
  openAction({
    title: `${verb} parked message ${id}`,
    verb,
    isDangerous: !isRedrive,
    fields: isRedrive ? [outOfOrder.field] : [],
    preview: (signal) => post('inbox/preview', { ids: [id] }, signal),
    describe: ({ batches, leftOut, followers }) => {
      const subject = `Message ${id} (${eventType ?? '?'})`;
      if (batches.length + leftOut === 0) return { isPossible: false, lines: [`${subject} is no longer parked.`] };
      outOfOrder.offerIf(leftOut > 0);
      if (isRedrive && leftOut > 0 && !outOfOrder.value())
        return { isPossible: false, lines: [`${subject} will be left out, because ${whyLeftOut(message)}`] };
      return { lines: [`${subject} ${effect}`, ...followersToRun(followers)] };
    },
    perform: async (change) => {
      const done = await post(`inbox/${verb.toLowerCase()}`, {
        ids: [id],
        ...change,
        allowOutOfOrder: outOfOrder.value(),
      });
      const outcome = isRedrive
        ? redriveOutcome(done, message)
        : `was ${verb === 'Release' ? 'released' : 'discarded'}.`;
      return `Message ${id} ${outcome}${followersRun(done.followers)}`;
    },
  });
}

function redriveOutcome({ count, leftOut }, message) {
  if (count > 0) return 'was processed.';
  return leftOut === undefined ? 'has failed again and stays parked.' : `was left out, because ${whyLeftOut(message)}`;
}

function whyLeftOut({ heldBy }) {
  return heldBy === undefined
    ? 'later events of its aggregate may have been applied. Compare it with their data first. To apply it over newer data, redrive it with "Allow out of order".'
    : `it waits behind message ${heldBy}. Redrive that one.`;
}

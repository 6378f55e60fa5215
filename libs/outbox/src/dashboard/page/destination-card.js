import { openAction } from './action-dialog.js';
import { post } from './api.js';
import { causeOf } from './cause.js';
import { chart } from './chart.js';
import { button, el } from './dom.js';
import { briefDuration, count, rate, several } from './format.js';
import { age } from './sentences.js';

/** The details of one destination. */
export function destinationCard(figures, { samples, nowMs }) {
  const { name, pause, pending, retrying, processing, expiredLeases, dead, isExternal } = figures;
  const series = (index) => samples.map(({ atMs, destinations }) => [atMs, destinations[name]?.[index] ?? null]);
  const perSecond = series(0).findLast(([, value]) => value !== null)?.[1];
  const flow = perSecond === undefined ? '–' : `${rate(perSecond)}/s`;
  const oldest = age(figures.oldestUndeliveredMs);
  const verb = pause === undefined ? 'Pause' : 'Resume';
  const toggle = button(verb, { class: 'quiet', 'aria-label': `${verb} ${name}`, onclick: () => openToggle(figures) });
  const big = (title, text) => el('div', {}, el('dt', {}, title), el('dd', { class: 'big' }, text));
  const number = (title, value, style) =>
    el('div', { class: value === 0 ? 'zero' : style }, el('dt', {}, title), el('dd', {}, count(value)));
  return el(
    'article',
    { class: 'card', 'aria-label': `Destination ${name}` },
    el('header', {}, el('p', {}, ...causeOf(figures)), toggle),
    el('dl', { class: 'headline-figures' }, big('Oldest undelivered', oldest), big('Delivered', flow)),
    el(
      'div',
      { class: 'charts' },
      chart('Oldest event age', briefDuration, series(1), oldest, nowMs),
      chart('Delivered', (value) => `${rate(value)}/s`, series(0), flow, nowMs),
    ),
    el(
      'dl',
      { class: 'figures' },
      number('Pending', pending - retrying),
      number('Retrying', retrying),
      number('In flight', processing),
      number('Expired leases', expiredLeases, 'alarming'),
      number('Dead', dead, !isExternal && 'alarming'),
    ),
  );
}

function openToggle({ name, pending, processing, pause }) {
  const isPaused = pause !== undefined;
  const waiting = `${several(pending, 'event')} ${pending === 1 ? 'is' : 'are'} pending or retrying.`;
  openAction({
    title: `${isPaused ? 'Resume' : 'Pause'} ${name}`,
    verb: isPaused ? 'Resume' : 'Pause',
    describe: () => ({
      lines: isPaused
        ? [`Delivery resumes within a second. ${waiting}`, `Paused by ${pause.by}: ${pause.reason}`]
        : [
            `Delivery stops in all processes until it is resumed. ${waiting}`,
            `Deliveries in flight (${count(processing)}) finish. New events are still stored.`,
          ],
    }),
    perform: async (change) => {
      await post(`destinations/${isPaused ? 'resume' : 'pause'}`, { destination: name, ...change });
      return `${name} is ${isPaused ? 'resumed' : 'paused'}.`;
    },
  });
}

import { button, el } from './dom.js';

const SHOWN_MS = 8000;
let timer = 0;

/** Says once what was done, to eyes and to screen readers. */
export function announce(text) {
  const said = document.getElementById('said');
  said?.replaceChildren(el('p', {}, text));
  clearTimeout(timer);
  timer = setTimeout(() => said?.replaceChildren(), SHOWN_MS);
}

/** Shows that a change has failed, on every tab, until the operator dismisses it. */
export function reportFailure(title, error) {
  const dismiss = button('Dismiss', { onclick: () => report.remove() });
  const report = el('div', { class: 'trouble', role: 'alert' }, el('p', {}, `${title}: ${error.message}`), dismiss);
  document.querySelector('main').before(report);
  report.scrollIntoView({ block: 'nearest' });
}

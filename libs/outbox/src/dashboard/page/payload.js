import { get } from './api.js';
import { button, el } from './dom.js';

/** A button; the payload is not even fetched before it is asked for, because it may be about people. */
export function hiddenPayload(path, size) {
  const place = el('div', { class: 'payload' });
  const show = button('Show payload', {
    onclick: async () => {
      try {
        const { payload, headers } = await get(path);
        place.replaceChildren(
          el('pre', { tabindex: 0, 'aria-label': 'Payload' }, pretty(payload)),
          el('pre', { tabindex: 0, 'aria-label': 'Headers' }, JSON.stringify(headers ?? {}, undefined, 2)),
        );
        place.firstElementChild?.focus();
      } catch (error) {
        place.append(el('p', { class: 'problem', role: 'alert' }, error.message));
      }
    },
  });
  place.append(show, el('span', { class: 'minor' }, `Hidden. ${size}.`));
  return place;
}

function pretty(text) {
  try {
    // Keeps the digits of numbers that a double cannot hold.
    const exact = (_key, value, context) => (typeof value === 'number' ? JSON.rawJSON(context.source) : value);
    return JSON.stringify(JSON.parse(text, exact), undefined, 2);
  } catch {
    // No JSON, or a browser without rawJSON: shown as it came.
    return String(text);
  }
}

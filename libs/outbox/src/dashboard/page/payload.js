import { get } from './api.js';
import { button, el } from './dom.js';
import { LiveView } from './live-view.js';

/** A button; the payload is not even fetched before it is asked for, because it may be about people. */
export function hiddenPayload(path, size) {
  const view = new LiveView({
    load: (signal) => get(path, {}, signal),
    draw: ({ payload, headers }) => [
      el('pre', { tabindex: 0, 'aria-label': 'Payload' }, pretty(payload)),
      el('pre', { tabindex: 0, 'aria-label': 'Headers' }, JSON.stringify(headers ?? {}, undefined, 2)),
    ],
  });
  const show = button('Show payload', {
    onclick: async () => {
      place.replaceChildren(view.element);
      await view.refresh();
      place.querySelector('pre, button')?.focus();
    },
  });
  const place = el(
    'div',
    { class: 'payload', 'data-key': path },
    show,
    el('span', { class: 'minor' }, `Hidden. ${size}.`),
  );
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

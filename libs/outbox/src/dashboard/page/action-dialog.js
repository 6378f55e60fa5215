import { announce, reportFailure } from './announce.js';
import { openDialog } from './dialog.js';
import { button, el, field } from './dom.js';
import { LiveView } from './live-view.js';
import { state } from './state.js';

/**
 * Shows what a change would reach, asks why, and does it only then.
 *
 * @param {object} action
 * @param {string} action.title
 * @param {string} action.verb the word on the button
 * @param {boolean} [action.isDangerous] it cannot be taken back
 * @param {(signal: AbortSignal) => Promise<{ lines: (Node | string)[], isPossible?: boolean, [more: string]: unknown }>} action.describe
 * @param {Node[]} [action.fields] beside name and reason
 * @param {(change: { by?: string, reason: string }, described: object) => Promise<string>} action.perform resolves with what was done
 */
export function openAction({ title, verb, isDangerous = false, describe, fields = [], perform }) {
  const { dialog, body, close } = openDialog(title);
  const reach = new LiveView({ load: describe, draw });
  const name =
    state.operator === undefined
      ? el('input', { name: 'by', required: true, maxlength: 200, autocomplete: 'name' })
      : undefined;
  if (name !== undefined) name.value = state.askedName;
  const reason = el('textarea', { name: 'reason', required: true, maxlength: 1000, rows: 3 });
  const problem = el('p', { class: 'problem', role: 'alert' });
  const confirm = button(verb, { type: 'submit', class: isDangerous ? 'danger' : 'primary', disabled: true });
  const cancel = button('Cancel', { onclick: close });
  let described;

  const form = el(
    'form',
    { onsubmit: submit },
    reach.element,
    ...fields,
    name && field('Your name', name, 'Recorded in the audit log.'),
    field(
      'Reason',
      reason,
      state.operator === undefined ? undefined : `Recorded in the audit log as ${state.operator}.`,
    ),
    problem,
    el('footer', {}, cancel, confirm),
  );
  body.append(form);
  (name === undefined || name.value !== '' ? reason : name).focus();
  reach.refresh();

  function draw(found) {
    described = found;
    confirm.disabled = found.isPossible === false;
    const lines = found.lines.map((line) => (typeof line === 'string' ? el('p', {}, line) : line));
    const warning = found.warning && el('p', { class: 'warning', role: 'alert' }, found.warning);
    return [el('div', { class: 'reach', role: 'status' }, ...lines, warning)];
  }

  async function submit(event) {
    event.preventDefault();
    if (confirm.disabled) return;
    if (reason.value.trim() === '') {
      problem.textContent = 'Enter a reason for the audit log.';
      reason.focus();
      return;
    }
    confirm.disabled = true;
    problem.textContent = '';
    // Closing the dialog cannot take the request back.
    cancel.textContent = 'Continue in the background';
    if (name !== undefined) state.askedName = name.value;
    try {
      const said = await perform({ by: name?.value, reason: reason.value }, described);
      dialog.close();
      announce(said);
    } catch (error) {
      if (!error.isRefusal) error.message += ' The change may have been made; check the audit log.';
      if (!dialog.open) reportFailure(title, error);
      problem.textContent = error.message;
      cancel.textContent = 'Cancel';
      confirm.disabled = false;
    }
    dispatchEvent(new Event('outbox-change'));
  }
}

/** An operator's permission: a `field` for the dialog, and the `value()` for the request. */
function permission(name, label, hint) {
  const box = el('input', { name, type: 'checkbox' });
  return { field: field(label, box, hint), value: () => box.checked || undefined };
}

export function outOfOrderChoice() {
  const hint = 'An event that newer ones have passed is then applied, and can overwrite their data.';
  return permission('allowOutOfOrder', 'Allow out of order', hint);
}

export function repeatsChoice() {
  const hint =
    'A delivered event that is older than the dedupe window is then sent. It can be applied twice, and over newer data.';
  return permission('allowRepeats', 'Allow repeats', hint);
}

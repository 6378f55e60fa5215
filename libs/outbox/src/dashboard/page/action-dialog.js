import { announce, reportFailure } from './announce.js';
import { openDialog } from './dialog.js';
import { button, el, field } from './dom.js';
import { several } from './format.js';
import { LiveView } from './live-view.js';
import { state } from './state.js';

/**
 * Shows what a change would reach, asks why, and does it only then.
 *
 * @param {object} action
 * @param {string} action.title
 * @param {string} action.verb the word on the button
 * @param {boolean} [action.isDangerous] it cannot be taken back
 * @param {(signal: AbortSignal) => Promise<any>} [action.preview] asks what the change would reach
 * @param {(previewed: any) => { lines: (Node | string)[], isPossible?: boolean, [more: string]: unknown }} action.describe
 *   is called again when a box is ticked
 * @param {Node[]} [action.fields] beside name and reason
 * @param {(change: { by?: string, reason: string }, described: object) => Promise<string>} action.perform resolves with what was done
 */
export function openAction({ title, verb, isDangerous = false, preview, describe, fields = [], perform }) {
  const { dialog, body, close } = openDialog(title);
  const reach = new LiveView({ load: async (signal) => preview?.(signal), draw });
  const name =
    state.operator === undefined
      ? el('input', { name: 'by', required: true, maxlength: 200, autocomplete: 'name' })
      : undefined;
  if (name !== undefined) name.value = state.askedName;
  const reason = el('textarea', { name: 'reason', required: true, maxlength: 1000, rows: 3 });
  const problem = el('p', { class: 'problem', role: 'alert' });
  const confirm = button(verb, { type: 'submit', class: isDangerous ? 'danger' : 'primary', disabled: true });
  const cancel = button('Cancel', { onclick: close });
  let isRunning = false;
  let previewed;
  let described;

  const form = el(
    'form',
    { onsubmit: submit, onchange: ({ target }) => target.type === 'checkbox' && reach.show(previewed) },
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

  function draw(data) {
    previewed = data;
    const found = describe(data);
    described = found;
    confirm.disabled = isRunning || found.isPossible === false;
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
    isRunning = true;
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
      isRunning = false;
      confirm.disabled = described.isPossible === false;
    }
    dispatchEvent(new Event('outbox-change'));
  }
}

/** An operator's permission: a `field` for the dialog, and the `value()` for the request. It is hidden until it has an effect. */
function permission(name, label, hint) {
  const box = el('input', { name, type: 'checkbox' });
  const element = field(label, box, hint);
  element.hidden = true;
  return {
    field: element,
    value: () => box.checked || undefined,
    offerIf(hasEffect) {
      element.hidden = !hasEffect;
    },
  };
}

export function outOfOrderChoice() {
  const hint = 'An event that newer ones have passed is then applied, and can overwrite their data.';
  return permission('allowOutOfOrder', 'Allow out of order', hint);
}

/** The permissions of a redrive or a replay. */
export function repairChoices() {
  const outOfOrder = outOfOrderChoice();
  const repeats = permission(
    'allowRepeats',
    'Allow repeats',
    'A delivered event that is older than the dedupe window is then sent. It can be applied twice, and over newer data.',
  );
  return {
    fields: [outOfOrder.field, repeats.field],
    /** What a preview means with the boxes as they are now. `request` has the fields that confirm it. */
    applyTo(preview) {
      outOfOrder.offerIf(preview.mayBeStale);
      repeats.offerIf(preview.repeats);
      const [allowOutOfOrder, allowRepeats] = [outOfOrder.value(), repeats.value()];
      const { count, digest } = allowOutOfOrder ? preview : (preview.inOrder ?? preview);
      const isRefused = preview.repeats !== undefined && !allowRepeats;
      const passed = preview.count - (preview.inOrder ?? preview).count;
      const order =
        allowOutOfOrder && passed > 0
          ? `${several(passed, 'event')} will follow a newer one of the same aggregate, and can overwrite its data.`
          : preview.leftOut;
      return {
        count,
        isPossible: count > 0 && !isRefused,
        warning: [preview.repeats, isRefused && 'Nothing is sent unless you allow repeats.', order]
          .filter(Boolean)
          .join(' '),
        request: { atMost: count, digest, allowOutOfOrder, allowRepeats },
      };
    },
  };
}

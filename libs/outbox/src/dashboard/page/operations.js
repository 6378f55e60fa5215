import { get } from './api.js';
import { el } from './dom.js';
import { time } from './event-parts.js';
import { count } from './format.js';
import { nothing, table } from './table.js';

/** Who changed what by hand, and why. */
export class Operations {
  title = 'Audit log';

  constructor() {
    this.element = el('div', {});
  }

  async refresh() {
    const { operations } = await get('operations');
    this.element.replaceChildren(
      operations.length === 0
        ? nothing('The audit log is empty', 'Operator actions are recorded here with a name and a reason.')
        : table(
            'Audit log',
            ['Time', 'Operator', 'Action', 'Reason', 'Details', { title: 'Affected', isNumber: true }],
            operations.map(row),
          ),
    );
  }
}

function row({ at, by, action, reason, details, affected }) {
  const asked = Object.entries(details).map(
    ([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`,
  );
  return {
    cells: [
      time(at),
      by,
      action,
      reason,
      el('div', { class: 'minor error-text', title: asked.join(', ') }, asked.join(', ')),
      count(affected),
    ],
  };
}

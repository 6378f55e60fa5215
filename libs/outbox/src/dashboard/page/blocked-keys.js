import { openAction } from './action-dialog.js';
import { get, post } from './api.js';
import { button, el } from './dom.js';
import { count, moment, several } from './format.js';
import { nothing, table } from './table.js';

/** Aggregates whose events wait for one of them. */
export class BlockedKeys {
  title = 'Blocked aggregates';
  #onDone;

  constructor(onDone) {
    this.#onDone = onDone;
    this.element = el('div', {});
  }

  async refresh() {
    const { blockedKeys, hasMore } = await get('blocked-keys');
    if (blockedKeys.length === 0) {
      this.element.replaceChildren(
        nothing(
          'No aggregate is blocked',
          'An aggregate appears here when one of its events fails and blocks the later ones.',
        ),
      );
      return;
    }
    const columns = [
      'Aggregate',
      'Destination',
      { title: 'Waiting', isNumber: true },
      'Blocked by',
      'Error',
      'Actions',
    ];
    this.element.replaceChildren(
      table(
        'Blocked aggregates',
        columns,
        blockedKeys.map((key) => this.#row(key)),
      ),
      hasMore ? el('p', { class: 'minor' }, 'The oldest 100 are shown.') : '',
    );
  }

  #row(key) {
    const { aggregateType = '?', aggregateId = '?', destination, followers, heldBy } = key;
    const isDead = heldBy.state === 'dead';
    return {
      cells: [
        el('div', {}, aggregateType, el('div', { class: 'minor' }, aggregateId)),
        destination,
        count(followers),
        isDead ? `dead letter ${heldBy.id}` : `retry at ${moment(heldBy.availableAt)}`,
        el('div', { class: 'error-text' }, heldBy.error ?? ''),
        (isDead || heldBy.isDeferred) && key.aggregateId !== undefined
          ? button('Release', {
              'aria-label': `Release ${aggregateType} ${aggregateId}`,
              onclick: () => this.#release(key),
            })
          : '',
      ],
    };
  }

  #release({ destination, aggregateType, aggregateId, followers, heldBy }) {
    openAction({
      title: 'Release a blocked aggregate',
      verb: 'Release',
      isDangerous: true,
      describe: async () => ({
        isPossible: true,
        lines: [
          el(
            'p',
            {},
            el('strong', {}, several(followers, 'event')),
            ` of ${aggregateType} ${aggregateId} will be delivered to ${destination}, in order.`,
          ),
          heldBy.isDeferred
            ? `The deferred event ${heldBy.eventId} is still retried, and arrives out of order.`
            : `Dead letter ${heldBy.id} is kept. If you redrive it later, it arrives out of order. To preserve the order, redrive or discard it instead.`,
        ],
      }),
      perform: async (change) => {
        await post('blocked-keys/release', { destination, aggregateType, aggregateId, ...change });
        return `${aggregateType} ${aggregateId} released.`;
      },
      onDone: this.#onDone,
    });
  }
}

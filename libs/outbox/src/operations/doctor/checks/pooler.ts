import { type Check, ok, warning } from '../finding.js';

/** At start the dispatcher finds out by itself, by a probe. */
export const poolerCheck: Check = {
  name: 'pooler',
  isAtStart: false,
  async look({ database, outbox }) {
    if (!(await database.isPooled())) return ok('connections reach PostgreSQL directly');
    if (outbox?.options?.dispatcher.wakeUp !== true) {
      return ok('connections go through a pooler, and no wake-ups are expected through it');
    }
    return warning(
      'connections go through a pooler: transaction mode blocks wake-ups, so events wait for the next poll',
      'Set "dispatcher.wakeUp" to false, or run the pooler in session mode.',
    );
  },
};

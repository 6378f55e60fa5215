import { type Check, ok, problem } from '../../operations/doctor/finding.js';

/** At start the reader finds out by itself. */
export const relayConnectionCheck: Check = {
  name: 'relay connection',
  isAtStart: false,
  async look({ database, outbox }) {
    const options = outbox?.options;
    if (options === undefined || options.relay === 'poll') return undefined;
    if (options.wal.connection !== undefined) return ok('the WAL is read through "wal.connection"');
    if (!(await database.isPooled())) return ok('connections reach PostgreSQL directly');
    return problem(
      'connections go through a pooler, and the WAL cannot be read through it',
      'Set "wal.connection" to a direct PostgreSQL URL. Other connections can use the pooler.',
    );
  },
};

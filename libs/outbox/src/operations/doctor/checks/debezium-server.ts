import { type Check, ok, problem } from '../finding.js';

/** What only a restart of the server changes, so it is better known before the day of the cut-over. */
export const debeziumServerCheck: Check = {
  name: 'debezium server',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const { walLevel, slotsAllowed, slotsUsed, sendersAllowed, sendersUsed } = await debezium.replication.settings();
    const slot = await debezium.replication.slot(debezium.slot);
    if (walLevel !== 'logical') {
      return problem(
        `"wal_level" is ${walLevel}, which does not support logical decoding`,
        'Set "wal_level" to logical and restart the server. On a managed server, use the provider\'s setting for logical replication.',
      );
    }
    if (slot === undefined && slotsUsed >= slotsAllowed) {
      return problem(
        `all ${slotsAllowed} replication slots of the server are taken`,
        'Raise "max_replication_slots" and restart the server, or drop an unused slot (see pg_replication_slots).',
      );
    }
    if (slot?.isActive !== true && sendersUsed >= sendersAllowed) {
      return problem(
        `all ${sendersAllowed} WAL senders of the server are taken`,
        'Raise "max_wal_senders" and restart the server, or terminate an unused sender (see pg_stat_replication).',
      );
    }
    return ok(
      `"wal_level" is logical; ${slotsUsed} of ${slotsAllowed} replication slots and ${sendersUsed} of ${sendersAllowed} WAL senders are taken`,
    );
  },
};

import { type Check, ok, warning } from '../finding.js';

/** A standby that takes over has no slot of its own accord: Debezium would go on with what comes after. */
export const debeziumFailoverCheck: Check = {
  name: 'debezium failover',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const slot = await debezium.replication.slot(debezium.slot);
    const { physicalSlots } = await debezium.replication.settings();
    if (slot === undefined || physicalSlots === 0) return undefined;
    if (slot.isKeptInFailover === true) return ok('standbys that synchronize slots keep a copy of the slot');
    return warning(
      `there are standbys, and the slot "${debezium.slot}" is not copied to them: a failover would skip events`,
      slot.isKeptInFailover === undefined
        ? 'Slot synchronization requires PostgreSQL 17. On older versions, take a connector snapshot after a failover, which sends the whole event log again.'
        : 'Create it with `failover => true`, set "slot.failover" in the connector, and "sync_replication_slots" on the standbys.',
    );
  },
};

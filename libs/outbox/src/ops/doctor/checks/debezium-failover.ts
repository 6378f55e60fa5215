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
    if (slot.isKeptInFailover === true) return ok('standbys that synchronise slots keep a copy of it');
    return warning(
      `there are standbys, and the slot "${debezium.slot}" is not copied to them: after a failover events are missing`,
      slot.isKeptInFailover === undefined
        ? 'PostgreSQL 17 can copy it; until then, let the connector take a snapshot after a failover: the whole event log is sent again.'
        : 'Create it with `failover => true`, set "slot.failover" in the connector, and "sync_replication_slots" on the standbys.',
    );
  },
};

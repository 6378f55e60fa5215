import { type Check, ok, warning } from '../../operations/doctor/finding.js';

/** Not asked at start: another process may be in the middle of a switch. */
export const relaySlotCheck: Check = {
  name: 'relay slot',
  isAtStart: false,
  needsPrimary: true,
  async look({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { slot, isLeftOver } = await database.replication(outbox.names);
    if (isLeftOver) {
      return warning(
        `an interrupted switch or a reset of the tables left the replication slot ${slot}, which has no reader and retains WAL`,
        `Unless a switch is in progress, run: select pg_drop_replication_slot('${slot}'). The next switch to "wal" also removes it.`,
      );
    }
    const { relay, slot: known } = await outbox.relay.read();
    return relay === 'poll' && known === undefined ? undefined : ok('no slot is left over');
  },
};

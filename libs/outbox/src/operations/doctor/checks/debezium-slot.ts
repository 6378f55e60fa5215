import { type Check, ok, problem, warning } from '../finding.js';
import { bytesInWords, durationInWords } from '../in-words.js';

/** Debezium gets what is committed while there is a slot, and nothing else. */
export const debeziumSlotCheck: Check = {
  name: 'debezium slot',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const { slot: name } = debezium;
    const slot = await debezium.replication.slot(name);
    const again = `drop it, and \`select pg_create_logical_replication_slot('${name}', 'pgoutput')\` in this database`;
    if (slot === undefined) {
      return problem(
        `there is no slot "${name}": events committed before it is created are not streamed to Debezium`,
        `Before dispatching stops: \`select pg_create_logical_replication_slot('${name}', 'pgoutput')\`.`,
      );
    }
    if (slot.plugin !== 'pgoutput') {
      return problem(
        `the slot "${name}" is ${slot.plugin === undefined ? 'a physical one' : `read with ${slot.plugin}`}, not with pgoutput`,
        `Choose another slot ("slot.name"), or ${again}.`,
      );
    }
    if (!slot.isOfThisDatabase) {
      return problem(
        `the slot "${name}" belongs to the database ${slot.database}`,
        'Slot names are unique per server: choose another ("slot.name").',
      );
    }
    if (slot.walStatus === 'lost' || slot.invalidated !== undefined) {
      return problem(
        `the slot "${name}" is lost (${slot.invalidated ?? 'reason unknown'}): events committed since its reader stopped cannot be streamed`,
        `Stop the connector, ${again}, and let it take a snapshot ("snapshot.mode" initial, no offsets): the whole event log is sent again.`,
      );
    }
    if (slot.isTemporary) {
      return problem(`the slot "${name}" is temporary`, `Replace it with a permanent slot.`);
    }
    if (!slot.isActive) {
      const since = slot.inactiveMs === undefined ? '' : ` (inactive for ${durationInWords(slot.inactiveMs)})`;
      return warning(
        `the slot "${name}" has no reader${since}; ${bytesInWords(slot.behindBytes ?? 0)} of WAL are unread`,
        'Start the connector. If it is no longer needed, drop the slot, which otherwise retains WAL until the disk is full.',
      );
    }
    return ok(`"${name}" is active; its reader is ${bytesInWords(slot.behindBytes ?? 0)} of WAL behind`);
  },
};

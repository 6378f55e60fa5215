import { type Check, ok, problem, warning } from '../finding.js';
import { bytesInWords } from '../in-words.js';

/** More than a reader that keeps pace leaves. */
const LARGE_BYTES = 1024 ** 3;

/** A slot keeps WAL for a reader that is slow or away, to the end of the disk or to a limit at which events are lost. */
export const debeziumGrowthCheck: Check = {
  name: 'debezium growth',
  isAtStart: false,
  async look({ debezium, outbox }) {
    if (debezium === undefined || outbox === undefined) return undefined;
    const slot = await debezium.replication.slot(debezium.slot);
    if (slot?.keptBytes === undefined) return undefined;
    const { slotLimitMb } = await debezium.replication.settings();
    const kept = `${bytesInWords(slot.keptBytes)} of WAL are kept for the slot "${debezium.slot}"`;
    const limit = slotLimitMb === undefined ? 'without a limit' : `of ${bytesInWords(slotLimitMb * 1024 ** 2)} at most`;
    if (slot.walStatus === 'unreserved') {
      return problem(
        `${kept}, ${limit}: the next checkpoint may remove unread WAL`,
        'Start the connector or make it faster now, or raise "max_slot_wal_keep_size".',
      );
    }
    if (slot.walStatus === 'extended' || slot.keptBytes > LARGE_BYTES) {
      return warning(
        `${kept}, ${limit}`,
        'Check whether the connector keeps up. If this database is idle while others on the server are busy, enable heartbeats.',
      );
    }
    return ok(`${kept}, ${limit}`);
  },
};

import { type Check, ok, problem, warning } from '../../operations/doctor/finding.js';
import { bytesInWords, durationInWords } from '../../operations/doctor/in-words.js';
import { replicationObstacles } from '../control/replication-obstacles.js';

const DAY_MS = 86_400_000;
const GIB = 1_073_741_824;

/** What the server lets be read, and when it stops keeping it. */
export const relayServerCheck: Check = {
  name: 'relay server',
  isAtStart: true,
  needsPrimary: true,
  async look({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { slot } = await outbox.relay.read();
    if (slot === undefined && (outbox.options?.relay ?? 'poll') === 'poll') return undefined;
    const replication = await database.replication(outbox.names);
    const { keptBytes, idleTimeoutMs, maxSlots } = replication;
    // One of the slots is ours already; rights are those of who reads.
    const obstacles = replicationObstacles({
      ...replication,
      slots: slot === undefined ? replication.slots : 0,
      mayReplicate: replication.mayReplicate || (outbox.options?.relay ?? 'poll') === 'poll',
    });
    if (obstacles.length > 0) {
      return problem(
        `the WAL cannot be read: ${obstacles.join('; ')}`,
        slot === undefined ? 'Events are polled until this is fixed.' : 'Events are not delivered until this is fixed.',
      );
    }
    if (idleTimeoutMs !== undefined && idleTimeoutMs < DAY_MS) {
      return warning(
        `"idle_replication_slot_timeout" is ${durationInWords(idleTimeoutMs)}: PostgreSQL invalidates the slot after that much idle time`,
        'Set it to 0, or to longer than your longest downtime. Replacing a lost slot briefly locks the event log.',
      );
    }
    const leastKept = Math.max(GIB, outbox.options?.wal.warnRetainedBytes ?? 0);
    if (keptBytes !== undefined && keptBytes < leastKept) {
      return warning(
        `"max_slot_wal_keep_size" is ${bytesInWords(keptBytes)}: PostgreSQL invalidates the slot when the reader is that far behind`,
        `Set it to more than ${bytesInWords(leastKept)}, the warning threshold, or to -1.`,
      );
    }
    return ok(
      `the server supports logical replication; ${replication.slots} of ${maxSlots} replication slots are taken`,
    );
  },
};

import { DAY_MS } from '../../core/support/timing.js';
import type { Replication } from '../../operations/doctor/database-inspection.js';
import { type Check, ok, problem, warning } from '../../operations/doctor/finding.js';
import { bytesInWords, durationInWords } from '../../operations/doctor/in-words.js';
import { replicationObstacles } from '../control/relay-slots.js';
import { dropSlotAdvice, foreignSlotAdvice } from '../control/slot-identity.sql.js';

const GIB = 1_073_741_824;

/** Checks that the server allows logical replication, and does not invalidate the slot too early. */
export const relayServerCheck: Check = {
  name: 'relay server',
  runsAtStartup: true,
  needsPrimary: true,
  async inspect({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { slot } = await outbox.relay.read();
    if (slot === undefined && (outbox.options?.relay ?? 'poll') === 'poll') return undefined;
    const replication = await database.replication(outbox.names);
    const { keptBytes, idleTimeoutMs, maxSlots } = replication;
    // A free slot is needed only if the outbox has no slot yet, and only a reader needs the replication privilege.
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

/** Not run at startup, where the WAL reader reports a failed connection itself. */
export const relayConnectionCheck: Check = {
  name: 'relay connection',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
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

/** Not run at startup, when the reader may not have started yet. */
export const relayReaderCheck: Check = {
  name: 'relay reader',
  runsAtStartup: false,
  async inspect({ outbox }) {
    if (outbox === undefined) return undefined;
    const { relay, slot, slotState, lost, reader, error, retainedBytes = 0, unreadBytes } = await outbox.relay.read();
    const options = outbox.options;
    if (slot === undefined && relay === 'poll') {
      return options !== undefined && options.relay !== 'poll'
        ? warning(
            `the configuration has \`relay: '${options.relay}'\`, but the active mode is "poll"`,
            'Run `outbox relay switch wal --reason configured` while the application is running. The application log shows why it did not switch automatically.',
          )
        : undefined;
    }
    if (slotState === 'lost') {
      return problem(
        `the replication slot ${slot ?? 'of the relay'} is lost: ${lost}; ${relay === 'wal-only' ? 'its unread WAL messages are lost' : 'unread events remain in the event log'}`,
        "Start an application with `relay: 'wal'`, which replaces the slot. If that fails, check the application log. Events that may be unread are queued from the event log, which can cause duplicates.",
      );
    }
    if (reader === undefined) {
      const unread = unreadBytes === undefined ? '' : `; ${bytesInWords(unreadBytes)} are unread`;
      return problem(
        `the WAL relay has no active reader${error === undefined ? '' : ` (${error})`}${unread}`,
        `Start an application with \`relay: 'wal'\`${relay === 'wal-only' ? ', and see docs/guides/upgrading.md#leaving-wal-only' : ', or switch to polling: `outbox relay switch poll --reason no-reader`'}.`,
      );
    }
    if (error !== undefined) {
      return problem(
        `${reader} cannot read the WAL (${error})`,
        'Check its replication connection and its application log.',
      );
    }
    if (options !== undefined && retainedBytes >= options.wal.warnRetainedBytes) {
      return warning(
        `the slot ${slot} retains ${bytesInWords(retainedBytes)} of WAL`,
        'Check whether the reader advances (`outbox relay status`), and look for long-running transactions.',
      );
    }
    const hint =
      options?.relay === 'poll' ? "; the reader uses another configuration, because this one has `relay: 'poll'`" : '';
    return ok(`${reader} reads the WAL${hint}`);
  },
};

/** PostgreSQL silently skips the changes that a publication does not include. */
export const relayPublicationCheck: Check = {
  name: 'relay publication',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { relay, slot, lost } = await outbox.relay.read();
    if (slot === undefined) return undefined;
    const wrong = wrongWith(await database.replication(outbox.names));
    if (wrong === undefined && lost === undefined) return ok(`the publication ${slot} includes every event`);
    return problem(
      wrong === undefined
        ? `the publication ${slot} cannot be read, because its slot is lost: ${lost}`
        : `the publication ${slot} is misconfigured: ${wrong}`,
      relay === 'wal-only'
        ? 'See docs/guides/upgrading.md#leaving-wal-only.'
        : 'The reader recreates it and queues skipped events, if its role owns the event log and has CREATE on the database.',
    );
  },
};

function wrongWith({ publication, isLogPartitioned }: Replication): string | undefined {
  if (publication === undefined) return 'it does not exist';
  if (!publication.hasLog) return 'it does not include the event log';
  if (publication.hasFilter) return 'it has a row filter';
  if (publication.hasColumns) return 'it has a column list';
  if (!publication.inserts) return 'it does not publish inserts';
  if (isLogPartitioned && !publication.byRoot)
    return 'it publishes under partition names, because it lacks publish_via_partition_root';
  return undefined;
}

/** Not run at startup: another process may be in the middle of a switch. */
export const relaySlotCheck: Check = {
  name: 'relay slot',
  runsAtStartup: false,
  needsPrimary: true,
  async inspect({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { slot, isLeftOver } = await database.replication(outbox.names);
    if (isLeftOver) {
      return warning(
        `an interrupted switch or a reset of the tables left the replication slot ${slot}, which has no reader and retains WAL`,
        `Unless a switch is in progress, run: ${dropSlotAdvice(slot)}. The next switch to "wal" also removes it.`,
      );
    }
    const { relay, slot: known, foreignSlot } = await outbox.relay.read();
    if (foreignSlot !== undefined) {
      return warning(
        `the replication slot ${foreignSlot.name} has this outbox's usual slot name, but belongs to the database ${foreignSlot.database}`,
        foreignSlotAdvice(outbox.names.schema),
      );
    }
    return relay === 'poll' && known === undefined ? undefined : ok('no slot is left over');
  },
};

import { type Check, ok, problem, warning } from '../../operations/doctor/finding.js';
import { bytesInWords } from '../../operations/doctor/in-words.js';

/** Not asked at start: then the reader may be about to begin. */
export const relayReaderCheck: Check = {
  name: 'relay reader',
  isAtStart: false,
  async look({ outbox }) {
    if (outbox === undefined) return undefined;
    const { relay, slot, slotState, lost, reader, error, retainedBytes = 0, unreadBytes } = await outbox.relay.read();
    const options = outbox.options;
    if (slot === undefined && relay === 'poll') {
      return options !== undefined && options.relay !== 'poll'
        ? warning(
            `the configuration has \`relay: '${options.relay}'\`, but the active mode is "poll"`,
            options.relay === 'wal-only'
              ? 'Remove the option: "wal-only" is deprecated.'
              : 'Run `outbox relay switch wal` while the application is running. The application log shows why it did not switch automatically.',
          )
        : undefined;
    }
    if (slotState === 'lost') {
      return problem(
        `the replication slot ${slot ?? 'of the relay'} is lost: ${lost}; ${relay === 'wal-only' ? 'its unread events are lost' : 'unread events remain in the event log'}`,
        "Start an application with `relay: 'wal'`, which replaces the slot. If that fails, check the application log.",
      );
    }
    if (reader === undefined) {
      const unread = unreadBytes === undefined ? '' : `; ${bytesInWords(unreadBytes)} are unread`;
      return problem(
        `the WAL relay has no active reader${error === undefined ? '' : ` (${error})`}${unread}`,
        `Start an application with \`relay: 'wal'\`${relay === 'wal-only' ? '' : ', or switch to polling: `outbox relay switch poll`'}.`,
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

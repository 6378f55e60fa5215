import { type Check, ok, problem, warning } from '../finding.js';
import { bytesInWords } from '../in-words.js';

/** Not asked at start: then the reader may be about to begin. */
export const relayReaderCheck: Check = {
  name: 'relay reader',
  isAtStart: false,
  async look({ outbox }) {
    if (outbox === undefined) return undefined;
    const {
      relay,
      slot,
      slotState,
      lost,
      reader,
      error,
      retainedBytes = 0,
      unreadBytes = 0,
    } = await outbox.relay.read();
    const options = outbox.options;
    if (slot === undefined && relay === 'poll') {
      return options !== undefined && options.relay !== 'poll'
        ? warning(
            `the configuration says \`relay: '${options.relay}'\`, and the tables are polled`,
            `Run \`outbox relay switch ${options.relay}\`, when the application runs; its log says why it did not switch automatically.`,
          )
        : undefined;
    }
    const needed = relay === 'wal-only' ? relay : 'wal';
    if (slotState === 'lost') {
      return problem(
        `the replication slot ${slot} is lost: ${lost}; ${relay === 'wal-only' ? 'what was unread in it is lost' : 'events wait in the log'}`,
        `Start an application with \`relay: '${needed}'\`, which replaces it; its log says what keeps it from that.`,
      );
    }
    if (reader === undefined) {
      return problem(
        `events are read from the WAL, and nobody reads${error === undefined ? '' : ` (${error})`}; ${bytesInWords(unreadBytes)} are unread`,
        `Start an application with \`relay: '${needed}'\`${relay === 'wal-only' ? '' : ', or let the events be polled: `outbox relay switch poll`'}.`,
      );
    }
    if (error !== undefined) {
      return problem(`${reader} cannot read the WAL (${error})`, 'Check its replication connection and its log.');
    }
    if (options !== undefined && retainedBytes >= options.wal.warnRetainedBytes) {
      return warning(
        `the slot ${slot} holds ${bytesInWords(retainedBytes)} of WAL back`,
        'Check whether the reader advances (`outbox relay status`), and whether a transaction has been open for long.',
      );
    }
    const hint =
      options?.relay === 'poll' ? "; not by an application of this configuration, which says `relay: 'poll'`" : '';
    return ok(`${reader} reads the WAL${hint}`);
  },
};

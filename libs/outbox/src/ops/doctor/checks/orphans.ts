import { type Check, ok, problem } from '../finding.js';
import { namesInWords } from '../in-words.js';

/** Dispatchers serve what their configuration names, and nothing else. */
export const orphansCheck: Check = {
  name: 'orphans',
  isAtStart: true,
  async look({ database, outbox }) {
    // A process that only emits need not be allowed to read the queue, and would not serve it.
    if (outbox?.options === undefined || !outbox.options.dispatcher.enabled) return undefined;
    const destinations = new Set(outbox.options.destinations.keys());
    if (outbox.options.hasUnknownListeners) {
      for (const { destination } of await outbox.destinations.list()) destinations.add(destination);
    }
    const unknown = (await database.queuedDestinations(outbox.names)).filter((name) => !destinations.has(name));
    if (unknown.length === 0) return ok('every queued event has a configured destination');
    return problem(
      `events are queued for ${namesInWords(unknown)}, which this configuration does not define`,
      'Restore the destination under its old name until its queue is empty, or serve it from another process. Dead letters can be discarded.',
    );
  },
};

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
      const unconfigured = await database.unconfiguredDestinations(outbox.names);
      for (const { destination } of await outbox.destinations.list()) {
        if (!unconfigured.includes(destination)) destinations.add(destination);
      }
    }
    const unknown = (await database.queuedDestinations(outbox.names)).filter((name) => !destinations.has(name));
    if (unknown.length === 0) return ok('every queued or scheduled event has a configured destination');
    return problem(
      `events are queued or scheduled for ${namesInWords(unknown)}, which this configuration does not define`,
      'Restore the destination or listener under its old name until its queued and scheduled events are delivered, or serve it from another process. Dead letters can be discarded, and scheduled events canceled.',
    );
  },
};

import { type Check, ok, problem, warning } from '../finding.js';
import { namesInWords } from '../in-words.js';

/** Dispatchers serve what their configuration names, and nothing else. */
export const orphansCheck: Check = {
  name: 'orphans',
  isAtStart: true,
  async look({ database, outbox }) {
    // A process that only emits need not be allowed to read the queue, and would not serve it.
    if (outbox === undefined || outbox.options?.dispatcher.enabled === false) return undefined;
    const { options } = outbox;
    const { unconfigured, servedElsewhere } = await database.destinationMarks(outbox.names);
    // Without a configuration, only the dispatchers' marks say which destinations exist.
    if (options === undefined && unconfigured.length === 0) return undefined;
    const destinations = new Set(options?.destinations.keys());
    if (options?.hasUnknownListeners) {
      for (const { destination } of await outbox.destinations.list()) {
        if (!unconfigured.includes(destination)) destinations.add(destination);
      }
    }
    const isUnknown = (name: string): boolean =>
      options === undefined ? unconfigured.includes(name) : !destinations.has(name) && !servedElsewhere.includes(name);
    const queued = (await database.queuedDestinations(outbox.names)).filter(isUnknown);
    const scheduled = (await database.scheduledDestinations(outbox.names)).filter(isUnknown);
    const unknown = [...new Set([...queued, ...scheduled])];
    if (unknown.length === 0) return ok('every queued or scheduled event has a configured destination');
    // A problem can prevent the start, and scheduled events may wait for another application that is idle.
    const verdict = queued.length > 0 && options !== undefined ? problem : warning;
    const owner = options === undefined ? 'no running dispatcher has' : 'this configuration does not define';
    return verdict(
      `events are queued or scheduled for ${namesInWords(unknown)}, which ${owner}`,
      'Restore the destination or listener under its old name until its queued and scheduled events are delivered, or serve it from another process. Dead letters can be discarded, and scheduled events canceled.',
    );
  },
};

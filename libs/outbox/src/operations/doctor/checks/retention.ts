import { type Check, ok, problem, warning } from '../finding.js';
import { durationInWords as words } from '../in-words.js';
import { longestRedeliveryMs } from '../longest-redelivery.js';

/** Events of the log that are older are not there by intent any more. */
const LONG_MS = 90 * 86_400_000;

/** Undelivered events and dead letters are never removed by age; what a person could still want to look at or replay may be. */
export const retentionCheck: Check = {
  name: 'retention',
  isAtStart: false,
  async look({ database, outbox, applicationPoolSize }) {
    if (outbox === undefined) return undefined;
    const { names, options, retainForMs } = outbox;
    const { oldestEventMs = 0 } = await database.ages(names);
    const oldest = oldestEventMs === 0 ? 'the event log is empty' : `the oldest event is ${words(oldestEventMs)} old`;
    if (retainForMs === undefined && applicationPoolSize === undefined) {
      return warning(
        `the retention settings are unknown without --config; ${oldest}`,
        'Unless "retention" is set in OutboxModule, set it, or run `outbox retention run --older-than 30d` regularly.',
      );
    }
    if (retainForMs === undefined) {
      return warning(
        `no retention is configured; ${oldest}`,
        'Set "retention" in OutboxModule, or run `outbox retention run --older-than 30d` regularly.',
      );
    }
    const neededMs = Math.max(0, ...[...(options?.destinations.values() ?? [])].map(longestRedeliveryMs));
    if (retainForMs < neededMs) {
      return problem(
        `events are removed after ${words(retainForMs)}, but delivery to another destination can take up to ${words(neededMs)}`,
        `Keep them for longer than ${words(neededMs)}.`,
      );
    }
    if (oldestEventMs > Math.max(LONG_MS, 2 * retainForMs)) {
      return warning(
        `the retention period is ${words(retainForMs)}, but ${oldest}`,
        'Check that retention runs, and whether that event has an unfinished delivery or a dead letter.',
      );
    }
    return ok(`delivered events are kept for ${words(retainForMs)}; ${oldest}`);
  },
};

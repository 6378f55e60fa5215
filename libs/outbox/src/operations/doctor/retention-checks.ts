import { type ResolvedDestination, retryScheduleMs } from '../../core/config/resolve-destination.js';
import { DAY_MS, wallClockMs } from '../../core/support/timing.js';
import { coversDay, startOfDay } from '../partitions/log-layout.js';
import type { Examined, ExaminedInbox, ExaminedOutbox } from './examined.js';
import { type Check, type CheckResult, ok, problem, warning } from './finding.js';
import { namesInWords, durationInWords as words } from './in-words.js';

/** An event that is redelivered after its inbox record was pruned is applied twice. */
export const dedupeWindowCheck: Check = {
  name: 'dedupe window',
  runsAtStartup: false,
  async inspect({ database, outbox, inbox }) {
    const deadMs = outbox && (await database.ages(outbox.names)).oldestDeadMs;
    if (inbox !== undefined) return checkInboxWindow(inbox, outbox, deadMs);
    return outbox && checkRemoteWindow(outbox, deadMs);
  },
};

async function checkInboxWindow(
  inbox: ExaminedInbox,
  outbox: Examined['outbox'],
  deadMs: number | undefined,
): Promise<CheckResult> {
  const { dedupeWindowMs } = inbox;
  const sentMs = Math.max(0, ...destinationsOf(outbox).map(longestRedeliveryMs));
  const redeliveryMs = Math.max(inbox.longestRedeliveryMs, sentMs);
  if (redeliveryMs >= dedupeWindowMs) {
    return problem(
      `an event may be redelivered after ${words(redeliveryMs)}, but the dedupe window is ${words(dedupeWindowMs)}`,
      'Raise "dedupeWindowMs" of the inbox.',
    );
  }
  const parkedMs = await oldestParkedMs(inbox);
  const oldestMs = Math.max(deadMs ?? 0, parkedMs ?? 0);
  if (oldestMs >= dedupeWindowMs) {
    return problem(
      `a failed event has waited for ${words(oldestMs)}, and the dedupe window is ${words(dedupeWindowMs)}: a redrive may apply it twice`,
      'Make sure that it was not applied before you redrive it, or discard it; then raise "dedupeWindowMs" of the inbox.',
    );
  }
  return ok(`the dedupe window is ${words(dedupeWindowMs)}; the longest redelivery is ${words(redeliveryMs)}`);
}

/** The consumers' settings are unknown here, so this reports the dedupe window that they need. */
function checkRemoteWindow(outbox: ExaminedOutbox, deadMs: number | undefined): CheckResult | undefined {
  if (outbox.options === undefined) return undefined;
  const sentMs = Math.max(0, ...destinationsOf(outbox).map(longestRedeliveryMs));
  if (deadMs !== undefined && deadMs > sentMs) {
    return warning(
      `a dead letter has waited for ${words(deadMs)}; a redrive may apply it twice at a consumer with a shorter dedupe window`,
      'Check whether the consumer has applied an old dead letter before you redrive or discard it, and set "dedupeWindowMs" of the consumers accordingly.',
    );
  }
  return ok(`the longest redelivery is ${words(sentMs)}: "dedupeWindowMs" of every consumer must be longer`);
}

function destinationsOf(outbox: Examined['outbox']): ResolvedDestination[] {
  return [...(outbox?.options?.destinations.values() ?? [])];
}

async function oldestParkedMs({ failed }: ExaminedInbox): Promise<number | undefined> {
  const [oldest] = await failed.list({}, 1);
  return oldest && wallClockMs() - oldest.parkedAt.getTime();
}

/** An event older than this suggests that retention does not run. */
const SUSPICIOUS_AGE_MS = 90 * 86_400_000;

/** Checks the retention period. A short period removes delivered events that an operator may inspect or replay. */
export const retentionCheck: Check = {
  name: 'retention',
  runsAtStartup: false,
  async inspect({ database, outbox, applicationPoolSize }) {
    if (outbox === undefined) return undefined;
    const { names, retainForMs } = outbox;
    const { oldestEventMs = 0 } = await database.ages(names);
    const oldest = oldestEventMs === 0 ? 'the event log is empty' : `the oldest event is ${words(oldestEventMs)} old`;
    if (retainForMs === undefined && applicationPoolSize === undefined) {
      return warning(
        `the retention settings are unknown without --config; ${oldest}`,
        'Unless "retention" is set in OutboxModule, set it, or run `outbox retention run --older-than 30d` regularly. Both delete old delivered events, which then cannot be replayed or backfilled.',
      );
    }
    if (retainForMs === undefined && outbox.options?.retention !== undefined) {
      return ok(`delivered events are kept forever, except those of "retention.aggregateTypes"; ${oldest}`);
    }
    if (retainForMs === undefined) {
      return warning(
        `no retention is configured; ${oldest}`,
        'Set "retention" in OutboxModule, or run `outbox retention run --older-than 30d` regularly. Both delete old delivered events, which then cannot be replayed or backfilled.',
      );
    }
    const neededMs = Math.max(0, ...destinationsOf(outbox).map(longestRedeliveryMs));
    if (retainForMs < neededMs) {
      return problem(
        `events are removed after ${words(retainForMs)}, but delivery to another destination can take up to ${words(neededMs)}`,
        `Keep them for longer than ${words(neededMs)}.`,
      );
    }
    if (oldestEventMs > Math.max(SUSPICIOUS_AGE_MS, 2 * retainForMs)) {
      return warning(
        `the retention period is ${words(retainForMs)}, but ${oldest}`,
        'Check that retention runs, and whether that event has an unfinished delivery or a dead letter.',
      );
    }
    return ok(`delivered events are kept for ${words(retainForMs)}; ${oldest}`);
  },
};

/** The period that `retentionCheck` suggests for `outbox retention run`. */
const SUGGESTED_RETENTION_MS = 30 * DAY_MS;

/** Retention keeps the event of a dead letter. Health does not show the dead letters of external endpoints. */
export const oldDeadLettersCheck: Check = {
  name: 'old dead letters',
  runsAtStartup: false,
  async inspect({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { names, retainForMs = SUGGESTED_RETENTION_MS } = outbox;
    const groups = await database.oldDeadLetters(names, retainForMs);
    if (groups.length === 0) return undefined;
    const places = groups.map(
      ({ destination, endpoint, count }) => `${count} at ${destination}${endpoint ? ` (endpoint ${endpoint})` : ''}`,
    );
    return warning(
      `dead letters keep retention from removing events older than ${words(retainForMs)}: ${namesInWords(places)}`,
      '`outbox dead-letters list` shows them, and selects by --destination and --endpoint. Fix their cause and redrive them. Discard only those that are no longer needed.',
    );
  },
};

const AHEAD_DAYS = 2;

/** Events without a daily partition go to the default partition, which retention cannot drop. */
export const partitionsCheck: Check = {
  name: 'partitions',
  runsAtStartup: true,
  async inspect({ database, outbox }) {
    if (outbox === undefined) return undefined;
    const { isPartitioned, nowMs, partitions } = await database.logLayout(outbox.names);
    if (!isPartitioned) return undefined;
    const fallback = partitions.find(({ kind }) => kind === 'default');
    if (fallback !== undefined && !(await database.isEmpty(outbox.names, fallback.name))) {
      return warning(
        `the default partition ${fallback.name} holds events: their daily partition was not created in time`,
        'Create partitions in advance regularly; retention deletes from the default partition row by row.',
      );
    }
    const then = startOfDay(nowMs) + AHEAD_DAYS * DAY_MS;
    if (!partitions.some((partition) => coversDay(partition, then))) {
      return warning(
        `there is no partition for the day after tomorrow${fallback === undefined ? ', and no default one: emit() will fail' : ''}`,
        'Create partitions in advance regularly, at least once a day.',
      );
    }
    return ok(`${partitions.length} partitions, covering at least the next ${AHEAD_DAYS} days`);
  },
};

/**
 * The longest time until a reachable destination receives an event: all attempts with maximum timeouts and backoff, or
 * the limit for deferrals. A redrive can come later still.
 */
function longestRedeliveryMs(destination: ResolvedDestination): number {
  const { maxAttempts, publishTimeoutMs, timeoutMs = publishTimeoutMs, maxDeferAgeMs } = destination;
  const retriesMs = maxAttempts * timeoutMs + retryScheduleMs(destination, 1);
  return Math.max(retriesMs, maxDeferAgeMs);
}

import { Logger, type OnApplicationBootstrap } from '@nestjs/common';
import type { ResolvedRetention } from '../../core/config/resolve-retention.js';
import type { ResolvedInboxRetention } from '../../core/inbox/inbox-options.js';
import { Recurrence } from '../../core/support/background.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import type { ShutdownOrder } from '../../core/support/shutdown.js';
import { systemRandom } from '../../core/support/timing.js';
import type { InboxRetentionService } from './inbox-retention.service.js';
import type { RetentionService } from './retention.service.js';

interface Schedule {
  readonly everyMs: number;
  /** Logged at startup. */
  readonly warnings?: readonly string[];
}

export class RetentionLoop<Policy extends Schedule> implements OnApplicationBootstrap {
  private readonly recurrence: Recurrence | undefined;

  /** @param policy undefined if this process does not run retention. */
  constructor(
    private readonly logger: Logger,
    private readonly policy: Policy | undefined,
    shutdown: ShutdownOrder,
    prune: (policy: Policy, signal: AbortSignal) => Promise<void>,
  ) {
    if (policy === undefined) return;
    const events = {
      onFailed: (error: unknown) =>
        logger.error(logLine('retention failed, trying again', { error: describeError(error) })),
      onRecovered: () => logger.log('retention recovered'),
    };
    this.recurrence = new Recurrence(policy.everyMs, (signal) => prune(policy, signal), events, systemRandom);
    shutdown.stopFirst(async () => this.recurrence?.stop());
  }

  onApplicationBootstrap(): void {
    for (const warning of this.policy?.warnings ?? []) this.logger.warn(warning);
    this.recurrence?.start();
  }
}

export function outboxRetentionLoop(
  retention: RetentionService,
  options: ResolvedRetention | undefined,
  shutdown: ShutdownOrder,
): RetentionLoop<ResolvedRetention> {
  const logger = new Logger('OutboxRetention');
  // A kept partition is logged again only when its reason changes.
  let loggedReasons = new Map<string, string>();
  return new RetentionLoop(logger, options, shutdown, async ({ warnings, periodWarnings, ...policy }, signal) => {
    const { partitions, yielded, deliveries, events } = await retention.enforce(policy, signal);
    const { made, dropped, moved } = partitions;
    if (deliveries + events + made.length + dropped.length > 0) {
      const names = { made: made.join() || undefined, dropped: dropped.join() || undefined };
      logger.log(logLine('retention', { deliveries, events, ...names, moved }));
    }
    // An interrupted run has not seen every partition.
    if (yielded || signal.aborted) return;
    const kept = [...partitions.kept, ...partitions.postponed];
    for (const { name, reason } of kept) {
      if (loggedReasons.get(name) !== reason) logger.warn(logLine('partition kept', { partition: name, reason }));
    }
    loggedReasons = new Map(kept.map(({ name, reason }) => [name, reason]));
  });
}

export function inboxRetentionLoop(
  retention: InboxRetentionService,
  options: ResolvedInboxRetention | undefined,
  shutdown: ShutdownOrder,
): RetentionLoop<ResolvedInboxRetention> {
  const logger = new Logger('InboxRetention');
  return new RetentionLoop(logger, options, shutdown, async (policy, signal) => {
    const { records, failures } = await retention.prune(policy, signal);
    if (records + failures > 0) logger.log(logLine('retention', { records, failures }));
  });
}

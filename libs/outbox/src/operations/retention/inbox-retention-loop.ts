import { Logger, type OnApplicationBootstrap } from '@nestjs/common';
import type { ResolvedInboxRetention } from '../../core/inbox/resolve-inbox-options.js';
import { describeError } from '../../core/support/errors/describe-error.js';
import { logLine } from '../../core/support/runtime/log-line.js';
import { systemRandom } from '../../core/support/runtime/random.js';
import { Recurrence } from '../../core/support/runtime/recurrence.js';
import type { ShutdownOrder } from '../../core/support/runtime/shutdown-order.js';
import type { InboxRetentionService } from './inbox-retention.service.js';

/** Prunes the inbox by itself, from the start of the application to its end. */
export class InboxRetentionLoop implements OnApplicationBootstrap {
  private readonly logger = new Logger('InboxRetention');
  private readonly recurrence: Recurrence | undefined;

  /** @param options undefined where somebody else prunes. */
  constructor(
    private readonly retention: InboxRetentionService,
    options: ResolvedInboxRetention | undefined,
    shutdown: ShutdownOrder,
  ) {
    if (options === undefined) return;
    const events = {
      onFailed: (error: unknown) =>
        this.logger.error(logLine('retention failed, trying again', { error: describeError(error) })),
      onRecovered: () => this.logger.log('retention recovered'),
    };
    this.recurrence = new Recurrence(options.everyMs, (signal) => this.prune(options, signal), events, systemRandom);
    shutdown.stopFirst(async () => this.recurrence?.stop());
  }

  onApplicationBootstrap(): void {
    this.recurrence?.start();
  }

  private async prune(options: ResolvedInboxRetention, signal: AbortSignal): Promise<void> {
    const { records, failures } = await this.retention.prune(options, signal);
    if (records + failures > 0) this.logger.log(logLine('retention', { records, failures }));
  }
}

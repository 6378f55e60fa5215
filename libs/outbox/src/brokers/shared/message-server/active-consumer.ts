import type { LoggerService } from '@nestjs/common';
import { ConfigurationError } from '../../../core/support/errors.js';
import { logLine } from '../../../core/support/log-text.js';
import { untilAborted, waitFor } from '../../../core/support/timing.js';

const STANDBY_POLL_MS = 500;

/** No default is right for everyone: one reader limits the throughput, and several reorder an aggregate's events. */
export function requireActiveConsumer(server: string, activeConsumer: boolean | undefined): boolean {
  if (activeConsumer !== undefined) return activeConsumer;
  throw new ConfigurationError(
    `${server}: "activeConsumer" is required. Set it to true to keep the order of each aggregate's events, or to false to let all processes receive at once, in any order.`,
  );
}

/** A lease in the broker that expires unless it is renewed. */
export interface ConsumerLease {
  /** Acquires or renews the lease. Returns false if another process holds the lease. */
  hold(): Promise<boolean>;
  release(): Promise<void>;
}

/**
 * Elects the one process that receives. A paused process can outlive its lease, so order must not depend on it: each
 * server also makes sure that it has every earlier unacknowledged message before it starts a later one.
 */
export class ActiveConsumer {
  private isActive: boolean | undefined;

  constructor(
    readonly source: string,
    private readonly lease: ConsumerLease,
    private readonly logger: LoggerService,
  ) {}

  get isOnStandby(): boolean {
    return this.isActive === false;
  }

  /** Whether this process may receive. In standby it resolves with false after a pause. */
  async elect(signal: AbortSignal): Promise<boolean> {
    if (this.isActive || (await untilAborted(this.hold(), signal, () => false))) return true;
    await waitFor(STANDBY_POLL_MS, signal);
    return false;
  }

  async renew(): Promise<void> {
    if (this.isActive) await this.hold();
  }

  async resign(): Promise<void> {
    if (this.isActive) await this.lease.release().catch(() => undefined); // It expires instead.
  }

  private async hold(): Promise<boolean> {
    const isActive = await this.lease.hold();
    if (isActive !== this.isActive) {
      this.logger.log(logLine(isActive ? 'consumer is active' : 'consumer is on standby', { source: this.source }));
    }
    this.isActive = isActive;
    return isActive;
  }
}

import { Logger, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import type { DeadLetterService, EventLogService } from '../index.js';
import { DESTINATION } from './webhook-events.js';

/** Most scripts and tests that start the application have ended by then. */
const START_DELAY_MS = 10_000;
const EXPIRY_INTERVAL_MS = 3_600_000;
const EXPIRED_AT_ONCE = 10_000;

/** Builds the index of the messages if it is missing, and discards expired messages. Any number of processes can do both. */
export class WebhookUpkeep implements OnApplicationBootstrap, OnModuleDestroy {
  private readonly logger = new Logger('Webhooks');
  private indexTimer: NodeJS.Timeout | undefined;
  private expiryTimer: NodeJS.Timeout | undefined;
  private isStopped = false;

  constructor(
    private readonly events: EventLogService,
    private readonly deadLetters: DeadLetterService,
    private readonly expireFailedAfterMs: number | undefined,
  ) {}

  onApplicationBootstrap(): void {
    this.indexTimer = setTimeout(() => this.buildIndex(), START_DELAY_MS).unref();
    if (this.expireFailedAfterMs !== undefined) this.scheduleExpiry(this.expireFailedAfterMs, START_DELAY_MS);
  }

  onModuleDestroy(): void {
    this.isStopped = true;
    clearTimeout(this.indexTimer);
    clearTimeout(this.expiryTimer);
  }

  private async buildIndex(): Promise<void> {
    try {
      if (await this.events.createIndex({ destination: DESTINATION }))
        this.logger.log('built the index of the messages.');
    } catch (error) {
      if (this.isStopped) return;
      this.logger.warn(
        `could not build the index that keeps deliveries() fast (${error}). The owner of the tables can run: outbox events index --destination ${DESTINATION}`,
      );
    }
  }

  private scheduleExpiry(ageMs: number, delayMs: number): void {
    const expireAndRepeat = async (): Promise<void> => {
      await this.expire(ageMs).catch((error: unknown) => {
        if (!this.isStopped) this.logger.error(`could not discard expired messages: ${error}`);
      });
      if (!this.isStopped) this.scheduleExpiry(ageMs, EXPIRY_INTERVAL_MS);
    };
    this.expiryTimer = setTimeout(expireAndRepeat, Math.min(delayMs, ageMs)).unref();
  }

  private async expire(ageMs: number): Promise<void> {
    const expired = { destination: DESTINATION, createdBefore: new Date(Math.max(0, Date.now() - ageMs)) };
    const record = { by: 'WebhooksModule', reason: 'the failed messages expired' };
    while (!this.isStopped) {
      if ((await this.deadLetters.discard(expired, record, { limit: EXPIRED_AT_ONCE })) < EXPIRED_AT_ONCE) return;
    }
  }
}

import { Injectable, Logger } from '@nestjs/common';

const REMEMBERED_KEYS = 10_000;

export interface Mail {
  readonly subject: string;
  readonly idempotencyKey: string;
  readonly signal: AbortSignal;
}

/**
 * Stands in for the client of a mail service, and only logs. Like such a service, it drops a mail whose key it has seen.
 * Unlike one, it forgets the keys when the process ends.
 */
@Injectable()
export class StandInMailer {
  private readonly logger = new Logger(StandInMailer.name);
  private readonly keys = new Set<string>();

  async send({ subject, idempotencyKey, signal }: Mail): Promise<void> {
    signal.throwIfAborted();
    if (this.keys.has(idempotencyKey)) return;
    if (this.keys.size >= REMEMBERED_KEYS) this.keys.clear();
    this.keys.add(idempotencyKey);
    this.logger.log(`would send "${subject}"`);
  }
}

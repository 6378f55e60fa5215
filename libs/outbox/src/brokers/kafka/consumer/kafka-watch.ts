import { Logger } from '@nestjs/common';
import type { ServerState } from '../../../core/inbox/consumer-health.js';
import { describeError } from '../../../core/support/errors/describe-error.js';
import { logLine } from '../../../core/support/runtime/log-line.js';
import { waitFor } from '../../../core/support/runtime/wait.js';
import type { KafkaConsumer, KafkaCrash, KafkaServer } from './kafka-server.js';

const RESTART_DELAY_MS = 2000;

/** Logs and reports a crashed or stalled consumer of Nest's Kafka server, and restarts one that KafkaJS leaves stopped. */
export class ConsumerWatch {
  state: ServerState = { state: 'down', reason: 'has not joined its group yet' };
  private readonly logger = new Logger('Inbox');
  private readonly stopping = new AbortController();
  private readonly silence: NodeJS.Timeout;
  private hasReported = false;

  constructor(
    private readonly server: KafkaServer,
    private readonly consumer: KafkaConsumer,
    private readonly consume: () => Promise<void>,
  ) {
    // KafkaJS's defaults. It sends no heartbeat during a fetch or a rebalance.
    const {
      sessionTimeout = 30_000,
      rebalanceTimeout = 60_000,
      maxWaitTimeInMs = 5000,
    } = server.options.consumer ?? {};
    const limitMs = Math.max(sessionTimeout, rebalanceTimeout) + maxWaitTimeInMs;
    this.silence = setTimeout(() => this.reportDown('stalled', `no heartbeat for ${limitMs} ms`), limitMs).unref();
    consumer.on('consumer.group_join', () => this.reportUp());
    consumer.on('consumer.heartbeat', () => this.reportUp());
    consumer.on('consumer.crash', ({ payload }) => this.recover(payload));
  }

  stop(): void {
    this.stopping.abort();
    clearTimeout(this.silence);
  }

  private reportUp(): void {
    if (this.stopping.signal.aborted) return;
    if (this.hasReported) this.logger.log(logLine('Kafka consumer recovered', { group: this.server.groupId }));
    this.hasReported = false;
    this.state = { state: 'up' };
    this.silence.refresh();
  }

  private reportDown(what: 'crashed' | 'stalled', reason: string): void {
    this.hasReported = true;
    this.state = { state: 'down', reason: `${what}: ${reason}` };
    this.logger.error(logLine(`Kafka consumer ${what}`, { group: this.server.groupId, reason }));
  }

  private async recover({ error, restart }: KafkaCrash): Promise<void> {
    const { signal } = this.stopping;
    // Cancels the restart that KafkaJS schedules after this event, even if the server has closed.
    if (signal.aborted) return Promise.resolve().then(() => this.consumer.disconnect());
    this.reportDown('crashed', describeError(error));
    // With `restartOnFailure`, the application decides.
    if (restart || this.server.options.consumer?.retry?.restartOnFailure !== undefined) return;
    for (let isRunning = false; !isRunning && !signal.aborted; ) {
      await waitFor(RESTART_DELAY_MS, signal);
      isRunning = !signal.aborted && (await this.restart());
    }
    if (signal.aborted) await this.consumer.disconnect();
  }

  private async restart(): Promise<boolean> {
    try {
      await this.consumer.connect();
      await this.consume();
      return true;
    } catch (error) {
      this.reportDown('crashed', describeError(error));
      return false;
    }
  }
}

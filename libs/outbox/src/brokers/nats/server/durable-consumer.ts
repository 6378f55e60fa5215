import {
  AckPolicy,
  type Consumer,
  type ConsumerConfig,
  type ConsumerInfo,
  DeliverPolicy,
  JetStreamApiCodes,
  JetStreamApiError,
  type JetStreamManager,
} from '@nats-io/jetstream';
import { millis, nanos } from '@nats-io/transport-node';
import type { LoggerService } from '@nestjs/common';
import { ConfigurationError } from '../../../core/support/errors.js';
import { logLine } from '../../../core/support/log-text.js';
import { requireWhole } from '../../../core/support/options.js';
import type { JetStreamServerOptions } from './jetstream-server-options.js';

const PULL_MS = 5000;
/** Policies whose starting point depends on when the consumer is created. */
const RELATIVE_POLICIES: readonly DeliverPolicy[] = [
  DeliverPolicy.New,
  DeliverPolicy.Last,
  DeliverPolicy.LastPerSubject,
];

/** Finds or creates a durable consumer. An existing one keeps its configuration, even if it is deleted and recreated. */
export class DurableConsumer {
  private readonly initialAckWait: number;
  private known: ConsumerInfo | undefined;

  /** @throws ConfigurationError */
  constructor(
    private readonly options: JetStreamServerOptions,
    private readonly logger: LoggerService,
  ) {
    const { stream, durable, ackWaitMs = 30_000 } = options;
    if (!stream || !durable)
      throw new ConfigurationError('JetStreamServer: "stream" and "durable" must be non-empty strings.');
    this.initialAckWait = nanos(requireWhole('JetStreamServer', 'ackWaitMs', ackWaitMs, { min: 100 }));
  }

  get name(): string {
    return `${this.options.stream}/${this.options.durable}`;
  }

  /** The shortest time after which NATS redelivers a message. */
  get ackWaitMs(): number {
    const config = this.known?.config;
    return millis(Math.min(config?.ack_wait ?? this.initialAckWait, ...(config?.backoff ?? [])));
  }

  /** Whether this delivery is the last that `max_deliver` allows, or in the last quarter of them. */
  isNearDeliveryLimit(deliveryCount: number): boolean {
    const limit = this.known?.config.max_deliver ?? -1;
    return limit > 0 && limit - deliveryCount < Math.max(1, Math.floor(limit / 4));
  }

  /** A pull request for up to `count` messages, within the consumer's limits. */
  pullRequest(count: number, waitMs: number = PULL_MS): { max_messages: number; expires: number } {
    const config = this.known?.config;
    return {
      max_messages: Math.min(count, config?.max_batch || count),
      expires: Math.min(waitMs, millis(config?.max_expires ?? 0) || waitMs),
    };
  }

  async bind(manager: JetStreamManager): Promise<Consumer> {
    const { stream, durable } = this.options;
    const info = await manager.consumers.info(stream, durable).catch((error: unknown) => {
      if (error instanceof JetStreamApiError && error.code === JetStreamApiCodes.ConsumerNotFound) {
        return this.create(manager);
      }
      throw error;
    });
    if (info.config.ack_policy !== AckPolicy.Explicit) {
      throw new ConfigurationError(
        `JetStreamServer: the durable consumer ${this.name} has the ack policy "${info.config.ack_policy}", which would lose messages whose handler fails. Use one with the policy "explicit".`,
      );
    }
    if (info.config.headers_only) {
      this.logger.warn(logLine('turning off headers_only, because handlers need the payload', { durable: this.name }));
      await manager.consumers.update(stream, durable, { headers_only: false });
    }
    if (this.known === undefined) this.warnOfUnusedOptions(info.config);
    this.known = info;
    return manager.jetstream().consumers.get(stream, durable);
  }

  private async create(manager: JetStreamManager): Promise<ConsumerInfo> {
    const { stream, durable, filterSubject } = this.options;
    if (this.known === undefined) {
      return manager.consumers.add(stream, {
        durable_name: durable,
        ack_policy: AckPolicy.Explicit,
        ack_wait: this.initialAckWait,
        ...(filterSubject === undefined ? {} : { filter_subject: filterSubject }),
      });
    }
    const { config, created } = this.known;
    // Starting from now would skip the messages that the deleted consumer had not delivered.
    const start = RELATIVE_POLICIES.includes(config.deliver_policy)
      ? { deliver_policy: DeliverPolicy.StartTime, opt_start_time: created }
      : {};
    const info = await manager.consumers.add(stream, { ...config, ...start });
    this.logger.warn(logLine('durable consumer was missing and has been recreated', { durable: this.name }));
    return info;
  }

  private warnOfUnusedOptions(config: ConsumerConfig): void {
    const actual = { filterSubject: config.filter_subject ?? '', ackWaitMs: millis(config.ack_wait ?? 0) };
    for (const option of ['filterSubject', 'ackWaitMs'] as const) {
      if (this.options[option] === undefined || this.options[option] === actual[option]) continue;
      const fields = { durable: this.name, option, actual: actual[option] };
      this.logger.warn(
        logLine('option not applied to the existing durable consumer; edit the consumer in NATS', fields),
      );
    }
  }
}

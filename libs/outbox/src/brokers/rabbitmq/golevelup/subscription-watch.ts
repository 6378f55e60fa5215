import { type EventEmitter, errorMonitor } from 'node:events';
import { Logger } from '@nestjs/common';
import type { ConsumerHealth, ServerState } from '../../../core/inbox/consumer-health.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import type { AmqpMessage } from '../../../formats/message.js';
import { deferCancel } from '../consumer/defer-cancel.js';
import { InboxChannel, type Channel as SettlingChannel } from '../consumer/inbox-channel.js';

/** An amqplib channel. `consumers` has the tags of its active consumers. */
type Channel = EventEmitter & SettlingChannel & { readonly consumers?: { has?(tag: string): boolean } };

/** golevelup's record of a consumer, which remains when RabbitMQ cancels that consumer. */
interface Consumer {
  readonly consumerTag: string;
  readonly channel: Channel;
  readonly handler: unknown;
  readonly msgOptions: { readonly queue?: string };
}

/** The members of golevelup's `AmqpConnection` that are used here. A test's stand-in may lack them. */
export interface ConsumingConnection {
  readonly configuration: {
    readonly name: string;
    readonly prefetchCount?: number;
    readonly channels?: Readonly<Record<string, { readonly prefetchCount?: number }>>;
  };
  readonly managedChannels?: Readonly<Record<string, { addSetup(setUp: (channel: Channel) => void): Promise<void> }>>;
  readonly consumerTags?: readonly string[];
  getConsumer?(tag: string): Consumer | undefined;
}

/**
 * Reports the inbox's consumers that RabbitMQ has ended, which golevelup neither logs nor restores by default.
 *
 * A consumer is lost when RabbitMQ cancels it or closes its channel. It is restored when its handler has an active consumer
 * on the same queue again. One that the application cancels is not lost.
 */
export class SubscriptionWatch {
  /** With the `prefetchCount` of each. */
  private readonly openChannels = new Map<Channel, number | undefined>();
  /** The reason for each lost consumer. */
  private readonly lost = new Map<Consumer, string>();

  /**
   * @param handlers the functions that the inbox has given to golevelup.
   * @param defersCancel whether a cancel of the queue's consumer is left to the close of its channel.
   */
  constructor(
    private readonly connection: ConsumingConnection,
    private readonly handlers: ReadonlySet<unknown>,
    private readonly defersCancel: (queue: string) => boolean,
  ) {
    const { channels, prefetchCount } = connection.configuration;
    for (const [name, managed] of Object.entries(connection.managedChannels ?? {})) {
      // It fails only together with golevelup's own setup, which is logged.
      managed
        .addSetup((channel) => this.watch(channel, channels?.[name]?.prefetchCount || prefetchCount))
        .catch(() => undefined);
    }
  }

  get state(): ServerState {
    this.forgetRestored();
    const reasons = [...this.lost].map(([{ msgOptions }, reason]) => `queue "${msgOptions.queue ?? ''}": ${reason}`);
    return reasons.length === 0 ? { state: 'up' } : { state: 'down', reason: reasons.join('; ') };
  }

  /**
   * The channels that can have delivered the message. There are several if the application reuses a consumer tag. Each is
   * wrapped here, so a reservation on one of them also holds on the others.
   */
  channelsOf({ fields: { consumerTag = '' } }: AmqpMessage, health: ConsumerHealth): InboxChannel[] {
    return [...this.openChannels]
      .filter(([channel]) => channel.consumers?.has?.(consumerTag))
      .map(([channel, prefetchCount]) => InboxChannel.of(channel, health, prefetchCount));
  }

  private watch(channel: Channel, prefetchCount: number | undefined): void {
    this.openChannels.set(channel, prefetchCount);
    channel.once('close', () => this.openChannels.delete(channel));
    deferCancel(channel, this.defersCancel);
    // Runs before amqplib's listener, which forgets the tag.
    channel.prependListener('cancel', ({ consumerTag }: Pick<Consumer, 'consumerTag'>) =>
      this.lose(
        'the broker cancelled the consumer',
        (one) => one.channel === channel && one.consumerTag === consumerTag,
      ),
    );
    // A listener for 'error' would change how amqplib treats the error.
    channel.on(errorMonitor, (error: unknown) => this.lose(describeError(error), (one) => one.channel === channel));
  }

  private lose(reason: string, isAffected: (consumer: Consumer) => boolean): void {
    this.forgetRestored();
    for (const consumer of this.activeConsumers().filter(isAffected)) {
      this.lost.set(consumer, reason);
      const phrase = 'RabbitMQ subscription lost; restart the application unless golevelup restores it';
      new Logger('Inbox').error(logLine(phrase, { queue: consumer.msgOptions.queue, reason }));
    }
  }

  private forgetRestored(): void {
    for (const lost of this.lost.keys()) {
      const isSuccessor = ({ handler, msgOptions }: Consumer): boolean =>
        handler === lost.handler && msgOptions.queue === lost.msgOptions.queue;
      if (this.activeConsumers().some(isSuccessor)) this.lost.delete(lost);
    }
  }

  private activeConsumers(): Consumer[] {
    return (this.connection.consumerTags ?? [])
      .flatMap((tag) => this.connection.getConsumer?.(tag) ?? [])
      .filter(({ handler, channel }) => this.handlers.has(handler) && this.openChannels.has(channel))
      .filter(({ channel, consumerTag }) => channel.consumers?.has?.(consumerTag));
  }
}

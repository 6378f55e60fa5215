import type { KafkaParser } from './kafka-record.js';

export interface KafkaPosition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: string;
}

export interface KafkaCrash {
  readonly error: unknown;
  /** Whether KafkaJS restarts the consumer. */
  readonly restart: boolean;
}

/** What is used of a KafkaJS consumer. */
export interface KafkaConsumer {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  subscribe(subscription: { topics: (string | RegExp)[]; fromBeginning?: boolean }): Promise<void>;
  commitOffsets(offsets: KafkaPosition[]): Promise<void>;
  seek(position: KafkaPosition): void;
  pause(partitions: { topic: string; partitions: number[] }[]): void;
  resume(partitions: { topic: string; partitions: number[] }[]): void;
  on(event: 'consumer.crash', listener: (event: { payload: KafkaCrash }) => void): unknown;
  on(event: 'consumer.heartbeat' | 'consumer.group_join', listener: () => void): unknown;
}

/** What is used of the argument of KafkaJS's `eachMessage`. */
export interface KafkaDelivery {
  readonly topic: string;
  readonly partition: number;
  readonly message: { readonly offset: string };
  /** Does nothing unless `heartbeatInterval` has passed since the last heartbeat. */
  heartbeat(): Promise<void>;
}

/** What is used of Nest's `ServerKafka`. */
export interface KafkaServer {
  readonly groupId: string;
  readonly parser?: KafkaParser | null;
  readonly consumer: KafkaConsumer | null;
  readonly options: {
    readonly run?: { readonly autoCommit?: boolean };
    readonly subscribe?: { readonly fromBeginning?: boolean };
    readonly consumer?: {
      readonly heartbeatInterval?: number;
      readonly sessionTimeout?: number;
      readonly rebalanceTimeout?: number;
      readonly maxWaitTimeInMs?: number;
      readonly retry?: { restartOnFailure?(error: unknown): Promise<boolean> };
    };
  };
  /** Subscribes to the topics of all handlers and starts consuming. */
  bindEvents(consumer: KafkaConsumer): Promise<void>;
  handleMessage(delivery: KafkaDelivery): Promise<unknown>;
  close(): Promise<void>;
}

/** What the transport uses of a KafkaJS producer, or of any client with its shape. */
export interface KafkaProducer {
  /**
   * Set to true if `sendBatch` resolves only after every record was acknowledged, keeps the order of each key, and may be
   * called concurrently. Otherwise the transport checks each result, because KafkaJS's retries do not guarantee this.
   */
  readonly acknowledgesEveryRecord?: boolean;
  /** Resolves when a broker answers. */
  connect(): Promise<void>;
  /** Resolves when the connections are closed. */
  disconnect(): Promise<void>;
  /** Resolves when the brokers have acknowledged all messages. */
  sendBatch(batch: {
    readonly topicMessages: { topic: string; messages: KafkaMessage[] }[];
    /** -1: all replicas in sync have it. */
    readonly acks: number;
    /** Milliseconds that the broker may take. */
    readonly timeout: number;
  }): Promise<unknown>;
}

/** One event as a message of Kafka. */
export interface KafkaMessage {
  readonly key: string;
  readonly value: Buffer;
  readonly headers: Record<string, string>;
  /** Time of publishing, in milliseconds since 1970. */
  readonly timestamp: string;
}

export type KafkaBatch = Parameters<KafkaProducer['sendBatch']>[0];

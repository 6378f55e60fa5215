import { Logger } from '@nestjs/common';

interface KafkaClientOptions {
  readonly producer?: { readonly idempotent?: boolean };
  readonly send?: { readonly acks?: number };
  readonly producerOnlyMode?: boolean;
}

/** What is used of Nest's `ClientKafka`. */
export interface KafkaClient {
  readonly options?: KafkaClientOptions;
  close(): Promise<void>;
}

/** False for subclasses, which may have another constructor and may map patterns to topics. */
export function isKafkaClient(client: object): client is KafkaClient {
  return client.constructor?.name === 'ClientKafka';
}

/** Whether an error of a `ClientKafka` or a subclass comes from Kafka. With `send`, it can also be a handler's reply. */
export function isKafkaError(client: object, method: 'emit' | 'send', error: unknown): boolean {
  if (!('subscribeToResponseOf' in client)) return false;
  return method === 'emit' || (error instanceof Error && error.name.startsWith('KafkaJS'));
}

/**
 * Returns a copy of a `ClientKafka` whose settings let `emit` complete for a record that is not stored: `acks` of 0 or 1,
 * or KafkaJS's idempotent producer, which reuses sequence numbers after an error. The caller closes the copy.
 */
export function replaceUnsafeKafkaClient<Client extends object>(client: Client): (Client & KafkaClient) | undefined {
  if (!('subscribeToResponseOf' in client)) return undefined;
  const { options = {} } = client as Partial<KafkaClient>; // only ClientKafka and its subclasses have that method
  if (!options.producer?.idempotent && (options.send?.acks ?? -1) === -1) return undefined;
  if (!isKafkaClient(client)) {
    new Logger('Outbox').warn(
      'ClientProxyTransport: this Kafka client can lose events. Remove "producer.idempotent" and "send.acks" from its options, or use KafkaTransport.',
    );
    return undefined;
  }
  // Taken from the instance, because @nestjs/microservices is an optional peer.
  const ClientKafka = client.constructor as new (options: KafkaClientOptions) => Client & KafkaClient;
  return new ClientKafka({
    ...options,
    producer: { ...options.producer, idempotent: false },
    send: { ...options.send, acks: -1 },
    producerOnlyMode: true,
  });
}

import 'reflect-metadata';
import { DeliveryError } from '../../support/errors/runtime-errors.js';

/** What `@RabbitSubscribe` and `@RabbitRPC` of `@golevelup/nestjs-rabbitmq` say, as far as it is looked at. */
export interface GolevelupHandler {
  readonly type?: 'subscribe' | 'rpc';
  /** Key of the settings for it in the options of the module. */
  readonly name?: string;
  /** Name of the connection that it is limited to. */
  readonly connection?: string;
  readonly errorBehavior?: string;
  readonly errorHandler?: unknown;
  readonly batchOptions?: unknown;
  readonly allowNonJsonMessages?: boolean;
  readonly deserializer?: (body: Buffer, message?: unknown) => unknown;
  readonly queueOptions?: { readonly consumerOptions?: { readonly noAck?: boolean } };
}

/** The package has a symbol of its own for it, which cannot be had without importing the package. */
const HANDLER_METADATA = 'Symbol(RABBIT_HANDLER)';

/** Undefined when the method carries none of these decorators. */
export function findGolevelupHandler(method: object): GolevelupHandler | undefined {
  const key: unknown = Reflect.getMetadataKeys(method).find((one) => String(one) === HANDLER_METADATA);
  return key === undefined ? undefined : (Reflect.getMetadata(key, method) as GolevelupHandler);
}

/** Rolls back the transaction of a handler that returned golevelup's `Nack`. */
export class NackError extends DeliveryError {
  constructor(readonly nack: { readonly requeue: unknown }) {
    super('the handler returned a Nack');
  }
}

export function throwIfNack(result: unknown): void {
  if (typeof result === 'object' && result?.constructor?.name === 'Nack' && 'requeue' in result) {
    throw new NackError(result);
  }
}
